// The picture: a column for each server, and a row for each range. It is a table, so that screen readers can navigate it.

import { html, nothing, type TemplateResult } from "lit-html";

import type { Translator } from "../words/i18n";
import { type Moment, type Row, type Servers, zones } from "./api";

export type GridControls = {
  readonly choose: (name: string, servers: Servers, click: Event) => void;
  readonly add: (server: string) => void;
  readonly ringLink: (range: number) => string;
};

const columns = Object.values(zones).flat();
const copyKinds = ["leader", "follower", "moving", "lost"] as const;

export function grid(
  moment: Moment,
  names: readonly string[],
  controls: GridControls,
  words: Translator,
): TemplateResult {
  const { t } = words;
  const zone = ([letter, servers]: [string, Servers]): TemplateResult => {
    const name = t("ranges.zone", { zone: letter });
    return html`<th scope="colgroup" colspan="3"><button class="zone" type="button" aria-haspopup="menu"
      @click=${(click: Event) => controls.choose(name, servers, click)}>${name}</button></th>`;
  };
  const share = (server: string, i: number): TemplateResult =>
    html`<td data-server=${stateOf(server, moment)}><span class="share" .style=${`--share: ${moment.shares[i]}%`}>${moment.shares[i]}</span></td>`;
  return html`<table class="ranges" aria-label=${t("ranges.grid")} ?data-many=${names.length > 12}>
    <colgroup class="names"></colgroup>
    ${Object.keys(zones).map(() => html`<colgroup span="3"></colgroup>`)}
    <colgroup class="counts"></colgroup>
    <thead>
      <tr><td></td>${Object.entries(zones).map(zone)}<td></td></tr>
      <tr>
        <th scope="col">${t("ranges.keys")}</th>
        ${columns.map((server) => serverHeader(server, moment, controls, words))}
        <th scope="col">${t("ranges.copies")}</th>
      </tr>
    </thead>
    ${Object.values(moment.rows).map(
      (row, i) => html`<tbody ?data-stopped=${row.stopped} ?data-focus=${i === moment.card.focus}>
        <tr>
          <th scope="row"><a class="range" href=${controls.ringLink(i)} target="_blank" rel="nofollow"
            title=${t("ranges.ring", { range: names[i] })}>${names[i]}</a></th>
          ${cells(row, moment, words)}${count(row, words)}
        </tr>
        ${ledger(i, names[i], moment, words)}
      </tbody>`,
    )}
    <tfoot>
      <tr><td></td>${columns.map(share)}<th scope="row" title=${t("ranges.share.what")}>${t("ranges.share")}</th></tr>
    </tfoot>
  </table>`;
}

export function legend({ t }: Translator): TemplateResult {
  return html`<ul class="copy-key" aria-hidden="true">
    ${copyKinds.map((kind) => html`<li><i data-copy=${kind}></i>${t(`ranges.copy.${kind}`)}</li>`)}
  </ul>`;
}

function stateOf(server: string, { servers: { present, down, cut } }: Moment): "absent" | "down" | "cut" | "up" {
  if (!present.includes(server)) return "absent";
  return down.includes(server) ? "down" : cut.includes(server) ? "cut" : "up";
}

function serverHeader(server: string, moment: Moment, controls: GridControls, { t }: Translator): TemplateResult {
  const state = stateOf(server, moment);
  const label = state === "up" ? nothing : t(`ranges.server.${state}`, { server });
  const press = (click: Event): void =>
    state === "absent" ? controls.add(server) : controls.choose(server, [server], click);
  return html`<th scope="col" data-server=${state}><button class="machine" type="button" aria-label=${label} title=${label}
    aria-haspopup=${state === "absent" ? nothing : "menu"} @click=${press}><span>${state === "absent" ? "+" : server}</span></button></th>`;
}

function cells({ leader, live, lost, moving }: Row, moment: Moment, { t }: Translator): TemplateResult[] {
  const holders = { leader: [leader], follower: live, moving, lost };
  const kinds = columns.map((server) => copyKinds.find((kind) => holders[kind]?.includes(server)));
  // A line joins the copies of a range.
  const joins = (gap: number): boolean => kinds.slice(0, gap).some(Boolean) && kinds.slice(gap).some(Boolean);
  return columns.map((server, i) => {
    const kind = kinds[i];
    return html`<td data-server=${stateOf(server, moment)} ?data-left=${joins(i)} ?data-right=${joins(i + 1)}>${
      kind && html`<i data-copy=${kind} role="img" aria-label=${t(`ranges.copy.${kind}`)}></i>`
    }</td>`;
  });
}

function count({ leader, stopped, live, lost = [], moving }: Row, { t }: Translator): TemplateResult {
  const state = stopped ? "stopped" : !leader ? "electing" : moving ? "copying" : "working";
  return html`<td class="count" data-state=${state}><b aria-hidden="true">${stopped ? "✕" : leader ? "✓" : "…"}</b>
    ${t("ranges.count", { have: live.length, of: live.length + lost.length })} <span>${t(`ranges.row.${state}`)}</span></td>`;
}

/** The balances and the decision that a range stores. */
function ledger(
  range: number,
  name: string | undefined,
  { bank }: Moment,
  { t }: Translator,
): TemplateResult | typeof nothing {
  const accounts = bank.accounts.filter((account) => account.range === range);
  if (!bank.shown || accounts.length === 0) return nothing;
  const decision = range === bank.accounts[0].range ? bank.decision : undefined;
  return html`<tr class="ledger"><th scope="row">${name}</th><td colspan="10">
    ${accounts.map((one) => html`<span ?data-locked=${one.lockedBy}>${t(one.lockedBy ? "ranges.account.locked" : "ranges.account", one)}</span>`)}
    ${decision && html`<span class="leader">${t(`ranges.decision.${decision}`, bank)}</span>`}
  </td></tr>`;
}
