// The puzzle "break-it": a changed handler, and a cluster in which the learner makes one move after another.

import { html, nothing, type TemplateResult } from "lit-html";

import { type Question, request } from "../../api";
import type { Parts, Turn, View } from "../../view";
import { Board, describe } from "./board";
import { Game, type Moves, type Position, type Progress } from "./game";
import { Play } from "./play";
import { Replay } from "./replay";

/** Sandbox in internal/practice/puzzle/break_shapes.go. */
type Sandbox = {
  readonly bug: string;
  readonly setup: Moves;
  readonly code: readonly string[];
  readonly maxMoves: number;
  readonly start: Position;
};

/** A marked question is a new object, so each has only one of the two. */
const states = new WeakMap<Question, Play | Replay>();

export const breakIt: View = (turn) => {
  const { question, editable } = turn;
  const { labels = {} } = question;
  const { bug, setup, code, maxMoves, start } = question.data as Sandbox;
  const first = { position: start, labels, steps: [] };
  const card = { title: labels["goal"] ?? question.title, body: diff(labels["code"]?.split("\n") ?? code, turn) };
  if (!editable && turn.draft === undefined && turn.mark === undefined) return { ...card, ...asAsked(first, turn) };
  let state = states.get(question);
  if (state === undefined) {
    const game = new Game(first, (moves) => request("/api/practice/step", { bug, setup, moves }));
    state = editable ? new Play(game, maxMoves, turn) : new Replay(game, turn);
    states.set(question, state);
  }
  const parts = state.parts(turn);
  return { ...card, ...parts, body: [card.body, parts.body] };
};

/** Nobody can open the messages on paper or on a slide, so they are listed. */
function asAsked(start: Progress, { words, isPrinted }: Turn): Parts {
  const messages = start.position.messages.map((one) => html`<li>${describe(one, start)}</li>`);
  return {
    figure: html`${new Board(() => undefined).view(start, words)}<ul class="listed">${messages}</ul>`,
    status: isPrinted ? html`<p class="aside">${words.t("ui.practice.break.paper")}</p>` : nothing,
  };
}

function diff(code: readonly string[], { words: { t } }: Turn): TemplateResult {
  const line = (text: string): TemplateResult => {
    if (text.startsWith("-"))
      return html`<del><span class="unseen">${t("ui.practice.break.removed")}</span>${text}</del>`;
    if (text.startsWith("+"))
      return html`<ins><span class="unseen">${t("ui.practice.break.added")}</span>${text}</ins>`;
    return html`<span>${text}</span>`;
  };
  return html`<code class="handler-diff">${code.map(line)}</code>`;
}
