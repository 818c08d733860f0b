// How a card presents what happened: a result's heading, and a question next to its answer.

import type { TemplateResult } from "lit-html";
import { html, nothing } from "lit-html";
import { unsafeHTML } from "lit-html/directives/unsafe-html.js";

import type { Deck, Framing } from "../../lesson/deck";
import type { State } from "../../wire/protocol";
import type { Model } from "../model";
import type { Face } from "./face";

export type Head = Pick<Face, "title" | "tone" | "hides">;

export function ownHeading(otherwise: string, { heading = otherwise, tone, hides }: Framing = {}): Head {
  return {
    title: heading,
    hides,
    ...(tone === undefined || tone === "proof" ? {} : { tone: tone === "good" ? "done" : "bad" }),
  };
}

/** A result without a heading of its own checks off its goal, unless safety has been violated. */
export function resultHeading(goal: string, framing: Framing | undefined, state?: Pick<State, "violations">): Head {
  const head = ownHeading(goal, framing);
  return framing?.heading === undefined ? { ...head, tone: state?.violations.length ? "bad" : "done" } : head;
}

/** A phone has room for only the sentence that asks the question. */
export function answered(deck: Deck, answer: unknown, { lesson, words }: Model, wrong?: string): TemplateResult {
  const whole = deck.cards.find(({ kind }) => kind === "predict")?.html ?? "";
  return html`<div class="asked" lang=${lesson?.lang ?? nothing}>
    <div class="roomy">${unsafeHTML(whole)}</div>
    <div class="cramped">${unsafeHTML(deck.question ?? whole)}</div>
    ${wrong ? `${words.t("ui.player.youChose", { choice: wrong })} ·` : nothing}
    <b>${words.t("ui.player.answerIs", { choice: answer })}</b>
  </div>`;
}
