// A solved break-it puzzle in practice. The learner picks a step that the original code would have stopped, and then watches
// their moves on that code. The pick is neither marked nor saved.

import { html, nothing } from "lit-html";

import { toneMark } from "../../../views/card";
import { press } from "../../press";
import type { Parts, Turn } from "../../view";
import { Board } from "./board";
import { Game, type Moves, type Progress } from "./game";
import { reveal } from "./play";
import { Replay } from "./replay";

/** The positions before and after the learner's moves, on the original code. */
type Original = { readonly start: Progress; readonly end: Progress };

export class Explain {
  readonly #turn: Turn;
  readonly #step: (moves: Moves) => Promise<Progress>;
  readonly #solved: Progress;
  readonly #moves: Moves;
  #stage = (): Parts => this.#verdict(false);

  /** `step` plays moves on the original code. */
  constructor(turn: Turn, step: (moves: Moves) => Promise<Progress>) {
    this.#turn = turn;
    this.#step = step;
    this.#solved = turn.mark?.detail as Progress;
    this.#moves = (turn.draft as { readonly moves: Moves }).moves;
  }

  parts(): Parts {
    return this.#stage();
  }

  #verdict(hasFailed: boolean): Parts {
    const { t } = this.#turn.words;
    return {
      figure: new Board(() => undefined).view(this.#solved, this.#turn),
      tone: "right",
      status: hasFailed ? html`<p class="problem" role="alert">${t("ui.practice.failed")}</p>` : nothing,
      actions: press(t("ui.practice.break.why.open"), () => void this.#ask(), hasFailed ? "" : "main"),
      holdsOn: !hasFailed,
    };
  }

  async #ask(): Promise<void> {
    const replies = await Promise.all([this.#step([]), this.#step(this.#moves)]).catch(() => undefined);
    this.#show(() => (replies ? this.#question({ start: replies[0], end: replies[1] }) : this.#verdict(true)));
  }

  #question(original: Original): Parts {
    const { t } = this.#turn.words;
    const option = (label: string, step: number): unknown => press(label, () => this.#watch(original, step));
    return {
      title: t("ui.practice.break.why.title"),
      body: html`<p class="aside">${t("ui.practice.break.why.prompt")}</p>`,
      figure: html`<div class="step-choices">
        ${original.end.differs?.includes(0) ? option(t("ui.practice.break.why.setup"), 0) : nothing}
        ${this.#solved.steps.map((text, i) => option(`${i + 1}. ${text}`, i + 1))}
      </div>`,
      prompt: "",
      actions: press(t("ui.practice.skip"), () => this.#watch(original), "plain"),
      hidesVerdict: true,
      holdsOn: true,
    };
  }

  #watch({ start, end: { steps, differs = [] } }: Original, picked?: number): void {
    const { t } = this.#turn.words;
    const replay = new Replay(new Game(start, this.#step), this.#turn, {
      moves: this.#moves,
      steps,
      changed: this.#solved.steps,
    });
    const [first = 0] = differs;
    const tone = picked !== undefined && differs.includes(picked) ? "right" : "wrong";
    const earliest =
      first === 0 ? t("ui.practice.break.why.setup.differs") : t("ui.practice.break.why.first", { i: first });
    const body =
      picked === undefined
        ? html`<p class="aside">${earliest}</p>`
        : html`<p class="aside picked">${toneMark(tone)}<span>${t(`ui.practice.break.why.${tone}`, { i: picked })} ${picked === first ? nothing : earliest}</span></p>`;
    this.#show(() => ({
      ...replay.parts(),
      title: t("ui.practice.break.why.replay"),
      prompt: "",
      tone: undefined,
      body,
      hidesVerdict: true,
    }));
  }

  #show(stage: () => Parts): void {
    this.#stage = stage;
    this.#turn.setDraft(this.#turn.draft);
    document.querySelector<HTMLElement>('[data-kind="break-it"] h2')?.focus({ preventScroll: true });
    reveal("footer", "h2");
  }
}
