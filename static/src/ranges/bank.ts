// The picture of a transfer: the ranges of the two balances, what they store, and the clients that ask them.

import { html, nothing, type TemplateResult } from "lit-html";

import type { Translator } from "../words/i18n";
import type { Account, Actor, Moment } from "./api";
import { columns, copyKind, count, type GridControls } from "./grid";

export function bank(
  moment: Moment,
  names: readonly string[],
  controls: GridControls,
  words: Translator,
): TemplateResult {
  const { t } = words;
  const { accounts, client, reader } = moment.bank;
  const [first, second] = accounts;
  const range = (index: number, slots: readonly TemplateResult[]): TemplateResult => {
    const row = moment.rows[index] ?? { live: [] };
    const copy = (server: string): TemplateResult | undefined => {
      const kind = copyKind(row, server);
      return (
        kind &&
        html`<button data-copy=${kind} type="button" aria-haspopup="menu" aria-label="${server}, ${t(`ranges.copy.${kind}`)}"
          @click=${(click: Event) => controls.choose(server, [server], click)}>${server}</button>`
      );
    };
    return html`<div class="shard" ?data-stopped=${row.stopped} .style=${`--slots: ${slots.length}`}>
      ${slots}
      <p><a class="range" href=${controls.ringLink(index)} target="_blank" rel="nofollow">${t("ranges.range", { range: names[index] })}</a>
        ${row.lost ? count(row, words) : nothing}</p>
      <p>${columns.map(copy)}</p>
    </div>`;
  };
  const slots = [balance(first, words), decision(moment, words), balance(second, words)];
  const ranges =
    first.range === second.range
      ? range(first.range, slots)
      : [range(first.range, slots.slice(0, 2)), range(second.range, slots.slice(2))];
  const keys = [first.key, "decision", second.key];
  const isNumbered = Boolean(reader?.transfer) || (client?.transfer ?? 0) > 1;
  const name = (actor: Actor): string =>
    t(actor.transfer ? (isNumbered ? "ranges.actor.numbered" : "ranges.actor.client") : "ranges.actor.reader", actor);
  return html`<div class="bank" role="group" aria-label=${t("ranges.bank")}>
    <div class="actors">${[client, reader].map((actor, i) => actor && figure(actor, name(actor), 25 + 50 * i, keys, words))}</div>
    ${ranges}
    <p class="total">${first.lockedBy || second.lockedBy ? nothing : t("ranges.bank.total", { amount: first.amount + second.amount })}</p>
  </div>`;
}

function balance(account: Account, { t }: Translator): TemplateResult {
  return html`<div class="slot" ?data-locked=${account.lockedBy}>
    <span>${account.key}</span><b>${account.amount}</b><small>${account.lockedBy ? t("ranges.bank.locked", account) : nothing}</small>
  </div>`;
}

function decision({ bank: { decision, overtaken } }: Moment, { t }: Translator): TemplateResult {
  return html`<div class="slot" data-decision=${decision ?? "none"}>
    <span>${t("ranges.decision")}</span><b>${t(`ranges.decision.${decision ?? "none"}`)}</b>
    <small>${decision && t(overtaken ? "ranges.decision.byReader" : "ranges.decision.byClient")}</small>
  </div>`;
}

/** A client at `x` percent of the width, with its request to one of the keys below it. */
function figure(actor: Actor, name: string, x: number, keys: readonly string[], { t }: Translator): TemplateResult {
  const does = actor.result ? t("ranges.actor.result", actor) : t(`ranges.does.${actor.does}`);
  const target = (100 * (keys.indexOf(actor.key ?? "") + 0.5)) / keys.length;
  return html`<div data-does=${actor.does} .style=${`--x: ${x}%; --target: ${actor.key ? target : x}%`}>
    <span class="actor">${name}${actor.private && html`<small>${t("ranges.actor.private", { decision: t(`ranges.decision.${actor.private}`) })}</small>`}</span>
    <div>
      ${actor.key && html`<svg aria-hidden="true"><line x1="${x}%" y1="0" x2="${target}%" y2="100%" /></svg>`}
      <span class="pill">${does}</span>
    </div>
  </div>`;
}
