// Playing break-it. In practice it gives hints and ends by itself. An exam or a graded attempt has to be submitted.

import { html, nothing } from "lit-html";

import { button, toneMark } from "../../../views/card";
import { request } from "../../api";
import { press } from "../../press";
import type { Parts, Turn } from "../../view";
import { Board } from "./board";
import type { Game, Hint } from "./game";
import { lastSteps } from "./replay";

export class Play {
  readonly #game: Game;
  readonly #maxMoves: number;
  readonly #board = new Board(() => this.#draw());
  #turn: Turn;
  /** A learner's first puzzle gives a hint before every move. */
  #isGuided: boolean;
  #isGivingUp = false;

  constructor(game: Game, maxMoves: number, turn: Turn) {
    this.#game = game;
    this.#maxMoves = maxMoves;
    this.#turn = turn;
    this.#isGuided = turn.ungraded?.isGuided === true;
    if (turn.ungraded?.id.rung === "help") void this.#advise().then(() => reveal(".handler-diff"));
    else queueMicrotask(() => reveal("footer", ".handler-diff"));
  }

  parts(turn: Turn): Parts {
    this.#turn = turn;
    const { moves, progress, hint, plan } = this.#game;
    const isSolved = progress.violation !== undefined;
    const canMove = !isSolved && progress.over !== true && moves.length < this.#maxMoves;
    const play = (move: string): void => void this.#after(this.#game.play(move));
    const other = (move: string): unknown =>
      press(progress.labels[`move.${move}`] ?? move, () => play(move), move === hint?.move ? "hinted" : "");
    const others = canMove ? (progress.position.moves ?? []) : [];
    return {
      figure: this.#board.view(progress, turn, canMove ? { play, hinted: hint?.move } : undefined),
      body: plan && html`<p class="aside">${plan}</p>`,
      status: html`<div class="play-status" aria-live="polite">${lastSteps(progress)}${this.#advice()}</div>
        ${others.length === 0 ? nothing : html`<div class="choices">${others.map(other)}</div>`}`,
      // If the solved puzzle couldn't be submitted, Check tries again.
      actions: isSolved && turn.ungraded ? nothing : this.#actions(),
      check: isSolved ? undefined : turn.ungraded ? "none" : "quiet",
      tone: isSolved ? "right" : undefined,
      ready: moves.length > 0,
    };
  }

  #advice(): unknown {
    const {
      words: { t },
      ungraded,
    } = this.#turn;
    const { moves, progress, hint, hasFailed } = this.#game;
    const aside = (text: string): unknown => html`<p class="aside">${text}</p>`;
    if (this.#isGivingUp) return html`<p class="callout warning">${t("ui.practice.break.giveUp.sure")}</p>`;
    if (hasFailed) return html`<p class="problem">${t("ui.practice.failed")}</p>`;
    if (progress.violation !== undefined) {
      const next = ungraded ? nothing : t("ui.practice.break.submit");
      return html`<p class="reached">${toneMark("right")}<span>${progress.violation} ${next}</span></p>`;
    }
    const how =
      moves.length === 0 && (this.#isGuided || hint === undefined) ? aside(t("ui.practice.break.how")) : nothing;
    if (hint !== undefined) return html`${how}<p class="callout">${hint.text}</p>`;
    const notice = progress.notice && html`<p class="callout warning">${progress.notice}</p>`;
    if (progress.over === true) return [notice, aside(t("ui.practice.break.over"))];
    if (moves.length >= this.#maxMoves) return aside(t("ui.practice.break.full", { n: this.#maxMoves }));
    if (notice) return notice;
    return ungraded || moves.length === 0 ? how : aside(t("ui.practice.break.notYet"));
  }

  #actions(): unknown {
    const {
      words: { t },
      ungraded,
    } = this.#turn;
    const { moves, hint } = this.#game;
    const goBack = (n: number): void => void this.#after(this.#game.show(moves.slice(0, -n)));
    const n = hint?.undo ?? 1;
    const label = n === 1 ? t("ui.practice.break.undo") : t("ui.practice.break.undoMany", { n });
    const undo = button({ label, press: () => goBack(n), disabled: moves.length === 0 }, hint?.undo ? "hinted" : "");
    const reset = press(t("ui.practice.break.reset"), () => goBack(moves.length), "", moves.length === 0);
    if (ungraded === undefined) return [undo, reset];
    const toggle = (): void => {
      this.#isGivingUp = !this.#isGivingUp;
      this.#draw();
    };
    // "Keep trying" takes the place and the focus of "Give up", so that a double tap loses nothing.
    if (this.#isGivingUp) {
      const giveUp = press(t("ui.practice.break.giveUp.yes"), () => ungraded.submit({ moves, gaveUp: true }));
      return [nothing, nothing, giveUp, press(t("ui.practice.break.giveUp.no"), toggle)];
    }
    const help = this.#isGuided
      ? press(t("ui.practice.break.unguided"), () => this.#endGuide())
      : press(t("ui.practice.hint"), () => void this.#advise());
    return [undo, this.#isGuided || n > 1 ? nothing : reset, help, press(t("ui.practice.break.giveUp"), toggle)];
  }

  async #after(change: Promise<boolean>): Promise<void> {
    const hasMoved = await change;
    const { moves, progress } = this.#game;
    const { ungraded } = this.#turn;
    this.#isGivingUp = false;
    this.#draw();
    reveal("footer");
    if (!hasMoved || ungraded === undefined) return;
    if (progress.violation !== undefined) {
      this.#endGuide();
      ungraded.submit({ moves });
    } else if (this.#isGuided) await this.#advise();
  }

  async #advise(): Promise<void> {
    const { kind, level, seed } = this.#turn.ungraded?.id ?? {};
    await this.#game.advise(
      (moves) => request<Hint>("/api/practice/hint", { kind, level, seed, moves }),
      this.#isGuided,
    );
    if (this.#game.plan !== undefined) this.#turn.ungraded?.helped();
    this.#draw();
    reveal("footer");
  }

  #endGuide(): void {
    this.#isGuided = false;
    this.#game.hint = undefined;
    this.#draw();
  }

  #draw(): void {
    this.#turn.setDraft({ moves: this.#game.moves });
  }
}

/** A phone may not fit all the parts, and then the last one wins. An embed must not scroll the page around it. */
export function reveal(...parts: readonly string[]): void {
  if (parent !== window) return;
  for (const part of parts)
    document.querySelector(`[data-kind="break-it"] ${part}`)?.scrollIntoView({ block: "nearest" });
}
