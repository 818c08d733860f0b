// A few exercises in a row. After every second miss, it teaches again with a hint and a worked example.

import type { TemplateResult } from "lit-html";
import { html, nothing, render } from "lit-html";

import type { Of } from "../wire/json";
import { flag, record, text } from "../wire/json";
import type { Translator } from "../words/i18n";
import type { Exercise, Fresh, Wanted } from "./api";
import { bankVersion, familyOf, fetchSolution, randomSeed } from "./api";
import type { Journal } from "./journal";
import { attemptOf } from "./journal";
import { teachesItself } from "./kinds";
import { cardLink, press, steps } from "./press";
import { sheet } from "./sheet";
import { isFinished, Sitting } from "./sitting";

export const result = record({ idea: text, right: flag, template: text });
export type Result = Of<typeof result>;

/** What makes a round one of practice or the end of a lesson. */
export type Plan = {
  readonly words: Translator;
  readonly journal: Journal;
  /** The most exercises that the round can have. */
  readonly length: number;
  /** The exercise that follows the results, or undefined if the round is over. */
  readonly next: (results: readonly Result[]) => Wanted | undefined;
  /** Says what the round is about, before the count. */
  readonly label: (exercise: Exercise | undefined) => unknown;
  /** Appears at the end of the header. */
  readonly exit?: () => unknown;
  /** Appears with the last verdict. */
  readonly closing?: (results: readonly Result[]) => unknown;
  readonly finishLabel: string;
  readonly finish: (results: readonly Result[]) => void;
  /** Called whenever there is progress to remember. */
  readonly changed?: (results: readonly Result[], exercise: Exercise, answers: readonly unknown[]) => void;
};

const missesToTeach = 2;

/** Asks the server for one question that doesn't repeat the round so far. */
export function fresh(
  about: { readonly kind: string } | { readonly idea: string },
  level: number,
  results: readonly Result[],
  misconception?: string,
): Fresh & { readonly version: number } {
  const after = results.map(({ template }) => template);
  return { ...about, level, after, misconception, seed: randomSeed(), single: true, version: bankVersion };
}

export class Round {
  readonly #element: HTMLElement;
  readonly #plan: Plan;
  readonly #sitting: Sitting;
  #results: readonly Result[];
  /** The exercise on the screen, counted from 0, and how it was asked for. */
  #position = 0;
  #wanted: Wanted | undefined;
  #showsHint = false;
  #isSaved = true;
  #isBusy = false;

  constructor(element: HTMLElement, plan: Plan, results: readonly Result[] = []) {
    const { t } = plan.words;
    this.#element = element;
    this.#plan = plan;
    this.#results = results;
    this.#sitting = new Sitting(element, {
      words: plan.words,
      header: (exercise) => this.#header(exercise),
      hint: ({ hint }) => (this.#showsHint ? html`<p class="callout" role="status">${hint}</p>` : nothing),
      onward: () => this.#onward(),
      opened: (exercise, answers) => plan.changed?.(this.#results, exercise, answers),
      answered: (exercise, answers) => this.#answered(exercise, answers),
      notice: () => [
        this.#isOver ? plan.closing?.(this.#results) : nothing,
        this.#isSaved ? nothing : html`<p class="aside">${t("ui.practice.unsaved")}</p>`,
      ],
    });
  }

  /** Opens an exercise, by default the next one, or finishes the round. */
  open(wanted = this.#plan.next(this.#results), answers: readonly unknown[] = [], takesFocus = true): void {
    this.#position = this.#results.length;
    this.#wanted = wanted;
    if (wanted !== undefined) this.#sitting.open(wanted, answers, takesFocus);
    else {
      this.close();
      this.#plan.finish(this.#results);
    }
  }

  close(): void {
    this.#sitting.close();
    this.#element.removeAttribute("data-busy");
  }

  get #isOver(): boolean {
    return this.#plan.next(this.#results) === undefined;
  }

  #answered(exercise: Exercise, answers: readonly unknown[]): void {
    if (isFinished(exercise)) {
      // A review counts for its misconception, even if the bank no longer has an exercise that aims at it.
      const reviewed = this.#wanted !== undefined && "after" in this.#wanted && this.#wanted.misconception;
      const attempt = { ...attemptOf(exercise), ...(reviewed && { misconception: reviewed }) };
      this.#results = [
        ...this.#results,
        { idea: attempt.idea, right: attempt.right, template: exercise.template ?? "" },
      ];
      this.#showsHint = false;
      void this.#plan.journal.add({ attempts: [attempt] }).then((isSaved) => {
        if (isSaved === this.#isSaved) return;
        this.#isSaved = isSaved;
        if (this.#sitting.exercise !== undefined) this.#sitting.draw();
      });
    }
    this.#plan.changed?.(this.#results, exercise, answers);
  }

  #onward(): TemplateResult {
    const { t } = this.#plan.words;
    const { exercise } = this.#sitting;
    if (exercise === undefined) return this.#skipRefused();
    const misses = this.#results.filter(({ right }) => !right).length;
    const teaches = this.#results[this.#position]?.right === false && misses % missesToTeach === 0;
    return teaches
      ? press(t("ui.practice.example.open"), () => void this.#teach(exercise), "main")
      : this.#nextButton();
  }

  /** The exercise that follows a worked example must not be the one that it has just solved. */
  #nextButton(example?: Exercise): TemplateResult {
    const { words, finishLabel, next } = this.#plan;
    const open = (): void => {
      const wanted = next(this.#results);
      const solved = example?.template;
      this.open(wanted && "after" in wanted && solved ? { ...wanted, after: [...wanted.after, solved] } : wanted);
    };
    return press(this.#isOver ? finishLabel : words.t("ui.practice.next"), open, "main");
  }

  /** An exercise that the server refuses counts as a miss in the round, so that the round still ends, but isn't saved. */
  #skipRefused(): TemplateResult {
    const skip = (): void => {
      this.#results = [...this.#results, { idea: "", right: false, template: "" }];
      this.open();
    };
    return press(this.#plan.words.t("ui.practice.next"), skip, "main");
  }

  /** Shows an exercise like the missed one: first with the hint, and then with its answer. */
  async #teach(missed: Exercise): Promise<void> {
    if (this.#isBusy) return;
    const { id, idea, misconception } = missed;
    const kind = familyOf(id.kind);
    // Two exercises with the same case of safe-change would have the same text.
    const wanted =
      kind === "safe-change" ? fresh({ idea }, id.level, this.#results) : fresh({ kind }, id.level, [], misconception);
    this.#isBusy = true;
    const example = await fetchSolution(wanted).catch(() => undefined);
    this.#isBusy = false;
    if (this.#sitting.exercise !== missed) return;
    this.#showsHint = true;
    if (example === undefined) return this.open();
    this.close();
    this.#drawExample(example, false);
  }

  #drawExample(example: Exercise, isSolved: boolean): void {
    const { words, exit, length } = this.#plan;
    const { t } = words;
    const [turn] = example.turns;
    if (turn === undefined) return;
    const solved = isSolved ? { draft: turn.given, mark: turn.mark } : { draft: undefined, mark: undefined };
    const view = sheet(
      example.id,
      { question: turn.question, ...solved, editable: false, setDraft: () => undefined, words },
      {
        header: html`${steps(this.#rights, length)}<p class="where"><b>${t("ui.practice.example")}</b></p>${exit?.()}`,
        hint: isSolved ? nothing : html`<p class="callout">${example.hint}</p>`,
        notice: isSolved ? cardLink(example.card, words) : nothing,
        actions: isSolved
          ? this.#nextButton(example)
          : press(t("ui.practice.example.solve"), () => this.#drawExample(example, true), "main"),
        isKey: true,
      },
    );
    render(html`<div class="sitting example" ?data-solved=${isSolved}>${view}</div>`, this.#element);
    this.#element.querySelector<HTMLElement>(isSolved ? ".marking" : "h2")?.focus();
  }

  get #rights(): readonly boolean[] {
    return this.#results.map(({ right }) => right);
  }

  #header(exercise: Exercise | undefined): TemplateResult {
    const { words, label, exit, length } = this.#plan;
    const { t } = words;
    const showHint = (): void => {
      this.#showsHint = true;
      this.#sitting.draw();
    };
    const offersHint =
      exercise !== undefined && !isFinished(exercise) && !this.#showsHint && !teachesItself(exercise.id.kind);
    return html`${steps(this.#rights, length, this.#position)}
      <p class="where">${label(exercise)} · ${t("ui.practice.count", { i: this.#position + 1, n: length })}</p>
      ${offersHint ? press(t("ui.practice.hint"), showHint, "plain") : nothing}${exit?.()}`;
  }
}
