// The story that an author is editing: the run's chapters, and what the author has changed about them.

import type { Past } from "../../run/past";
import { chaptersOf, turnsOf } from "../../run/story/chapters";
import type { Micros } from "../../wire/protocol";
import { type Chapter, type Language, limits, type StoryFile, type Text, textIn } from "../../wire/story";
import { captionOf, captionText } from "../../words/caption";
import type { Translator } from "../../words/i18n";

export type Row = { readonly from: Micros; readonly until: Micros };

type Edit = Omit<Chapter, "until">;

/** A cluster may have idled for minutes since its last turning point, which would only fill the recording. */
const longestEnding: Micros = 3_000_000;

export class StoryDraft {
  title: Text | undefined;
  /** The times that the author chose as the start and the end. */
  from: Micros | undefined;
  until: Micros | undefined;
  rows: readonly Row[] = [];
  lastEdited: Row | undefined;
  /** Keyed by a chapter's start, so that edits survive when the run goes on. */
  readonly #edits = new Map<Micros, Edit>();
  /** The chapters of a story that was opened again. A handwritten one can divide the run anywhere. */
  #opened: readonly Row[] = [];
  #scenario: StoryFile["scenario"] = { until: 0 };
  #cardText: (row: Row) => string = () => "";

  open({ title, from = 0, chapters, scenario }: StoryFile): void {
    this.#opened = chapters.map(({ until, ...edit }, i) => {
      const start = (chapters[i - 1]?.until ?? from - 1) + 1;
      this.#edits.set(start, edit);
      return { from: start, until };
    });
    const end = chapters.at(-1)?.until;
    [this.title, this.from, this.until] = [title, from, end === scenario.until ? undefined : end];
  }

  /** `past` must reach the end of the scenario. */
  follow(scenario: StoryFile["scenario"], past: Past, words: Translator): void {
    const [first, last] = [this.#opened[0]?.from ?? Infinity, this.#opened.at(-1)?.until ?? Infinity];
    const others = chaptersOf(past).filter(({ from }) => from < first || from > last);
    const all = [...others, ...this.#opened].map(({ from }) => from).sort((a, b) => a - b);
    // A chapter has to last, and an action at the very end hasn't led to anything yet.
    const lasting = all.filter((from, i) => from + 1 < Math.min(all[i + 1] ?? Infinity, scenario.until));
    const starts = lasting.length > 0 ? lasting : [past.first];
    const lastTurn = Math.max(turnsOf(chaptersOf(past)).at(-1) ?? past.first, this.#opened.at(-1)?.until ?? 0);
    const end = Math.min(scenario.until, lastTurn + longestEnding);
    this.rows = starts.map((from, i) => ({ from, until: (starts[i + 1] ?? end + 1) - 1 }));
    this.#scenario = scenario;
    const texts = new Map<Row, string>();
    this.#cardText = (row) => {
      if (!texts.has(row)) texts.set(row, captionText(captionOf(past, row.from, row.until, words)));
      return texts.get(row) ?? "";
    };
  }

  get chosen(): readonly Row[] {
    const { from = 0, until = Infinity } = this;
    const within = this.rows.filter((row) => row.until >= from && row.from <= until);
    const rows = within.length > 0 ? within : this.rows;
    return this.from === undefined ? rows.slice(-limits.chapters) : rows.slice(0, limits.chapters);
  }

  cardText(row: Row): string {
    return this.#cardText(row);
  }

  editOf(row: Row): Edit {
    return this.#edits.get(row.from) ?? {};
  }

  edit(row: Row, change: Edit): void {
    this.lastEdited = row;
    this.#edits.set(row.from, { ...this.editOf(row), ...change });
  }

  /** With a language, every caption is written out, because the server can't run the card. */
  file(lang?: Language): StoryFile {
    const chapters = this.chosen.map((row) => {
      const { caption, show } = this.editOf(row);
      const isCut = this.until !== undefined && row.from < this.until && this.until < row.until;
      const shown = isCut ? { ...row, until: this.until ?? row.until } : row;
      return { until: shown.until, show, caption: lang ? textIn(caption, lang) || this.cardText(shown) : caption };
    });
    return { story: 1, title: this.title, from: this.chosen[0]?.from ?? 0, chapters, scenario: this.#scenario };
  }
}

/** Replaces a text, but keeps its translation. */
export function retyped(old: Text | undefined, typed: string, lang: Language): Text | undefined {
  if (typeof old === "object") return { ...old, [lang]: typed };
  return typed.trim() === "" ? undefined : typed;
}

/** What the author sees in a field. Unlike a reader, they get no fallback to the other language. */
export function typedText(text: Text | undefined, lang: Language): string {
  return (typeof text === "object" ? text[lang] : text) ?? "";
}
