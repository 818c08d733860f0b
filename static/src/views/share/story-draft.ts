// The story that an author is editing: the run's turning points, and what the author has changed about them.

import type { Past } from "../../run/past";
import { chaptersOf } from "../../run/story/chapters";
import type { Micros } from "../../wire/protocol";
import {
  type Chapter,
  type Language,
  limits,
  type Part,
  type StoryFile,
  type Switch,
  type Text,
  textIn,
} from "../../wire/story";
import { captionOf, captionText } from "../../words/caption";
import type { Translator } from "../../words/i18n";

/** A chapter, which ends at a stop. */
export type Row = { readonly from: Micros; readonly until: Micros };

type Edit = Omit<Chapter, "until">;

/** What an author has changed about one recording's stops. It is keyed by time, so it survives when the run goes on. */
type Changes = {
  /** The stops that the author has added or edited. */
  own: Record<Micros, Edit>;
  removed: Micros[];
  /** A story that was opened again has chosen its stops up to here. */
  settledUntil: Micros;
};

const noChanges = (): Changes => ({ own: {}, removed: [], settledUntil: -1 });

/** Everything that an author has chosen, as plain data. */
export type Choices = {
  title?: Text | undefined;
  from?: Micros | undefined;
  hide: readonly Part[];
  switch?: Omit<Switch, "chapters"> | undefined;
  sides: [first: Changes, flipped: Changes];
};

/** A cluster may have idled for minutes since its last turning point, which would only fill the recording. */
const longestEnding: Micros = 3_000_000;

/** Long enough for two more elections. */
const extraTime: Micros = 600_000;

/** A stop comes this long after its turning point, when the messages that it causes have left the disk and are in flight. */
const lag: Micros = 5_000;

/** The stops that a run offers. An action is a stop only if it leads to nothing, and the end only if it says something new. */
export function offeredStops(past: Past, end: Micros, words: Translator): readonly Micros[] {
  const chapters = chaptersOf(past);
  const turns = chapters.flatMap(({ from, lines }, i) => {
    const last = Math.min(end, (chapters[i + 1]?.from ?? Infinity) - 1);
    const outcomes = lines.filter(({ isDeed }) => !isDeed).map(({ event }) => event.at);
    const times = (outcomes.length > 0 ? outcomes : [from]).filter((at) => at <= last).sort((a, b) => a - b);
    return times.filter((at, n) => (times[n + 1] ?? Infinity) > at + lag).map((at) => Math.min(at + lag, last));
  });
  const last = turns.at(-1);
  const ending = Math.min(end, (last ?? past.first) + longestEnding);
  const headlineAt = (at: Micros): string => captionOf(past, at, at, words).headline;
  return last !== undefined && headlineAt(last) === headlineAt(ending) ? turns : [...turns, ending];
}

/** One recording of a draft. */
export class DraftSide {
  readonly #changes: () => Changes;
  #offered: readonly Micros[] = [];
  #actions: readonly Micros[] = [];
  #end: Micros = 0;
  #cardText: (row: Row) => string = () => "";

  constructor(changes: () => Changes) {
    this.#changes = changes;
  }

  /** `past` must reach `end`. */
  follow(past: Past, end: Micros, words: Translator): void {
    [this.#offered, this.#end] = [offeredStops(past, end, words), end];
    this.#actions = [past.first, ...chaptersOf(past).map(({ from }) => from)];
    const texts = new Map<string, string>();
    this.#cardText = ({ from, until }) => {
      const key = `${from} ${until}`;
      if (!texts.has(key)) texts.set(key, captionText(captionOf(past, from, until, words)));
      return texts.get(key) ?? "";
    };
  }

  /** Without a start, the story begins with the action that leads to its first stop. There is always a chapter. */
  rows(start: Micros | undefined): readonly Row[] {
    const { own, removed, settledUntil } = this.#changes();
    const offered = this.#offered.filter((at) => at > settledUntil && !removed.includes(at));
    const all = [...new Set([...offered, ...Object.keys(own).map(Number)])]
      .filter((at) => at > (start ?? this.#actions[0] ?? 0) && at <= this.#end)
      .sort((a, b) => a - b);
    const kept = start === undefined ? all.slice(-limits.chapters) : all.slice(0, limits.chapters);
    const stops = kept.length > 0 ? kept : [this.#end];
    const from = start ?? this.#actions.filter((at) => at < (stops[0] ?? 0)).at(-1) ?? 0;
    return stops.map((until, i) => ({ from: (stops[i - 1] ?? from - 1) + 1, until }));
  }

  cardText(row: Row): string {
    return this.#cardText(row);
  }

  editOf({ until }: Row): Edit {
    return this.#changes().own[until] ?? {};
  }

  /** This also adds the stop if there is none. */
  edit(until: Micros, change: Edit = {}): void {
    const { own } = this.#changes();
    own[until] = { ...own[until], ...change };
  }

  remove(until: Micros): void {
    const { own, removed } = this.#changes();
    delete own[until];
    removed.push(until);
  }

  /** With a language, every caption is written out, because the server can't run the card. */
  chapters(start: Micros | undefined, lang?: Language): readonly Chapter[] {
    return this.rows(start).map((row) => {
      const { caption, show } = this.editOf(row);
      return { until: row.until, show, caption: lang ? textIn(caption, lang) || this.cardText(row) : written(caption) };
    });
  }
}

export class StoryDraft {
  choices: Choices = { hide: [], sides: [noChanges(), noChanges()] };
  readonly first = new DraftSide(() => this.choices.sides[0]);
  readonly flipped = new DraftSide(() => this.choices.sides[1]);
  /** The stop that the preview opens at. */
  lastEdited: { readonly side: DraftSide; readonly until: Micros } | undefined;
  #scenario: StoryFile["scenario"] = { until: 0 };

  open({ title, from = 0, hide = [], chapters, switch: given, scenario }: StoryFile): void {
    const changesOf = (all: readonly Chapter[], settledUntil: Micros): Changes => ({
      own: Object.fromEntries(all.map(({ until, ...edit }) => [until, edit])),
      removed: [],
      settledUntil,
    });
    const { chapters: others = [], ...change } = given ?? {};
    const sides: Choices["sides"] = [changesOf(chapters, scenario.until), changesOf(others, Number.MAX_SAFE_INTEGER)];
    this.choices = { title, from, hide, switch: given && change, sides };
  }

  /** `past` must reach the end of the scenario. */
  follow(scenario: StoryFile["scenario"], past: Past, words: Translator): void {
    this.#scenario = scenario;
    this.first.follow(past, scenario.until, words);
    // The author may have undone the part of the run in which the story started.
    if ((this.choices.from ?? -1) >= scenario.until) this.choices.from = undefined;
  }

  get from(): Micros {
    return this.first.rows(this.choices.from)[0]?.from ?? 0;
  }

  rows(side: DraftSide): readonly Row[] {
    return side.rows(side === this.first ? this.choices.from : this.from);
  }

  /** A stop before the story's start moves the start. */
  add(side: DraftSide, at: Micros): void {
    side.edit(at);
    if (side === this.first && at <= (this.choices.from ?? -1)) this.choices.from = undefined;
  }

  startAfter(stop: Micros): void {
    this.choices.from = stop + 1;
  }

  /** Offers every turning point again, and keeps the author's own stops. */
  restore(): void {
    this.choices.from = undefined;
    for (const side of this.choices.sides) Object.assign(side, { removed: [], settledUntil: -1 });
  }

  /** Another switch gives another run, so the stops and captions of the second recording start over. */
  setSwitch(change: Choices["switch"]): void {
    this.choices.switch = change;
    this.choices.sides[1] = noChanges();
  }

  /** A story whose second recording has every stop that the author can choose from. `flipped.follow` needs its events. */
  probe(): StoryFile | undefined {
    const { switch: change, sides } = this.choices;
    const { from } = this;
    const ending = Math.min(this.#scenario.until, (this.rows(this.first).at(-1)?.until ?? 0) + longestEnding);
    const own = Object.keys(sides[1].own).map(Number);
    // The second run may take longer to reach its outcome.
    const until = Math.max(ending + extraTime, ...own);
    const probed = { rule: change?.rule, setting: change?.setting, chapters: [{ until }] };
    return change && { story: 2, from, chapters: [{ until: from + 1 }], switch: probed, scenario: this.#scenario };
  }

  file(lang?: Language): StoryFile {
    const { title, hide, switch: change } = this.choices;
    const { from } = this;
    return {
      story: 2,
      title: written(title),
      from,
      hide: hide.length > 0 ? hide : undefined,
      chapters: this.first.chapters(this.choices.from, lang),
      switch: change && { ...change, label: written(change.label), chapters: this.flipped.chapters(from, lang) },
      scenario: this.#scenario,
    };
  }
}

/** A field that was emptied leaves no text. */
function written(text: Text | undefined): Text | undefined {
  if (typeof text !== "object") return text;
  const filled = Object.entries(text).filter(([, one]) => one.trim() !== "");
  return filled.length > 0 ? Object.fromEntries(filled) : undefined;
}

/** Replaces a text in the page's language, and keeps its translation. A text for all readers is in one of the two. */
export function retyped(old: Text | undefined, typed: string, lang: Language): Text {
  const known = typeof old === "string" ? { [/\p{Script=Han}/u.test(old) ? "zh" : "en"]: old } : old;
  return { ...known, [lang]: typed };
}

/** What the author sees in a field: what they typed, even if that is nothing, or else what a reader would get. */
export function typedText(text: Text | undefined, lang: Language, usual = ""): string {
  return (typeof text === "object" ? text[lang] : undefined) ?? (textIn(text, lang) || usual);
}
