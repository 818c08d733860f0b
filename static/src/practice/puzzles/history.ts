// The puzzle "linearizable". Each operation is a bar with a dot to drag, and a lane below shows the value that results.
// A dot is a slider, so it works by mouse, touch, keyboard and screen reader alike.

import type { TemplateResult } from "lit-html";
import { html, nothing } from "lit-html";
import { live } from "lit-html/directives/live.js";

import type { Translator } from "../../words/i18n";
import { choice } from "../press";
import type { View } from "../view";
import { highlightOf } from "./highlight";
import type { Effect, Operation } from "./register";
import { effects, midpoints, stretches } from "./register";

type History = { readonly operations: readonly Operation[]; readonly span: number };
type Answer = { readonly linearizable: boolean; readonly points?: readonly number[] };

const step = 0.5;

export const linearizable: View = (turn) => {
  const { mark, editable, words } = turn;
  const { t } = words;
  const { operations, span } = turn.question.data as History;
  const solution = mark?.right === false ? (mark.answer as Answer).points : undefined;
  const points = solution ?? (turn.draft as Answer | undefined)?.points ?? midpoints(operations);
  const selected = (turn.draft as Answer | undefined)?.linearizable;
  // On paper, and where the reason is that no order works, the bars have no dots.
  const hasDots = editable || (mark === undefined ? selected === true : (mark.answer as Answer).linearizable);
  const order = effects(operations, points);
  const clients = [...new Set(operations.map(({ client }) => client))].sort();
  const pointed = highlightOf(turn).operations ?? [];
  const percent = (time: number): string => `${(100 * time) / span}%`;

  const bar = (effect: Effect): TemplateResult => {
    const { operation, position, point, value } = effect;
    const { client, start, end } = operation;
    const label = labelOf(operation, words);
    const move = ({ target }: Event): void => {
      const moved = points.map((other, i) => (i === position ? (target as HTMLInputElement).valueAsNumber : other));
      turn.setDraft({ linearizable: true, points: moved });
    };
    const place = t("ui.practice.history.position", { i: order.indexOf(effect) + 1, n: order.length, start, end });
    const check =
      operation.op === "write"
        ? ""
        : t(value === operation.value ? "ui.practice.history.fits" : "ui.practice.history.conflicts", { value });
    const dot = html`<input type="range" min=${start} max=${end} step=${editable ? step : "any"} .value=${live(String(point))}
      ?disabled=${!editable} aria-label=${t("ui.practice.history.point", { client, operation: label })}
      aria-valuetext=${`${place} ${check}`} @input=${move} />`;
    return html`<div class="operation ${valueLook(operation.value)}" data-position=${position} data-op=${operation.op} ?data-pending=${operation.pending === true}
      ?data-pointed=${pointed.includes(position)} ?data-late=${start > (operation.pending === true ? 0.7 : 0.84) * span}
      .style=${`left: ${percent(start)}; width: ${percent(end - start)}`}>
      <span class="label">${label}</span>
      <span class="label short" aria-hidden="true">${operation.pending === true ? label : t(operation.op === "read" ? "ui.practice.history.read.short" : "ui.practice.history.write.short", operation)}</span>
      ${hasDots ? dot : html`<span class="unseen">${t("ui.practice.history.during", { start, end })}</span>`}
    </div>`;
  };
  const drop = ({ operation, point, value }: Effect): TemplateResult => {
    const fits = operation.op === "read" ? String(value === operation.value) : undefined;
    return html`<i class="drop ${valueLook(operation.value)}" data-fits=${fits ?? nothing}
      .style=${`left: ${percent(point)}; --lane: ${clients.indexOf(operation.client)}`}></i>`;
  };
  // The history's own order keeps each slider in place while the order of the points changes.
  const inHistoryOrder = [...order].sort((a, b) => a.position - b.position);
  const figure = html`<div class="client-history" role="group" aria-label=${t("ui.practice.history")}
    .style=${`--lanes: ${clients.length}`}>
    <div class="drops" aria-hidden="true">${hasDots ? order.map(drop) : nothing}</div>
    ${clients.map(
      (client) => html`<div class="lane"><b>${client}</b>
        <div class="bars">${inHistoryOrder.filter(({ operation }) => operation.client === client).map(bar)}</div></div>`,
    )}
    <div class="lane register" aria-hidden="true" ?hidden=${!hasDots}><b>x</b><div class="bars">
      ${stretches(order, span).map(
        ({ from, to, value }) =>
          html`<span class=${valueLook(value)} .style=${`left: ${percent(from)}; width: ${percent(to - from)}`}>${value}</span>`,
      )}
    </div></div>
    <p class="figure-key">
      ${editable ? html`<span class="keyboard">${t("ui.practice.history.keys")}</span>` : nothing}
      ${solution === undefined ? nothing : html`<b>${t("ui.practice.history.shown")}</b>`}
      <span>${t("ui.practice.history.time")}</span>
    </p>
  </div>`;
  const select = (linearizable: boolean) => () => turn.setDraft({ linearizable, points });
  const answer = t(selected ? "ui.practice.history.works" : "ui.practice.history.impossible");
  const showsAnswer = !editable && selected !== undefined && mark?.right !== true;
  return {
    figure,
    status: showsAnswer ? html`<p class="aside">${t("ui.practice.graded.answer", { answer })}</p>` : nothing,
    answer: selected === true ? { linearizable: true, points } : { linearizable: false },
    ready: true,
    choices: html`<div class="choices">
      ${choice(t("ui.practice.history.works"), selected === true, select(true))}
      ${choice(t("ui.practice.history.impossible"), selected === false, select(false))}
    </div>`,
  };
};

function labelOf({ op, value, pending }: Operation, { t }: Translator): string {
  if (op === "read") return t("ui.practice.history.read", { value });
  return t(pending === true ? "ui.practice.history.pending" : "ui.practice.history.write", { value });
}

function valueLook(value: number): string {
  return value === 0 ? "initial" : `t${((value - 1) % 6) + 1}`;
}
