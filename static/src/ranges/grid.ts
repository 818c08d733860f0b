// The picture: a column for each server, and a row for each range. It is a table, so that screen readers can navigate it.

import { html, nothing, type TemplateResult } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";

import type { Translator } from "../words/i18n";
import { type Moment, type Request, type Row, type Servers, zones } from "./api";

export type GridControls = {
  readonly choose: (name: string, servers: Servers, click: Event) => void;
  readonly add: (server: string) => void;
  readonly ringLink: (range: number) => string;
};

export const columns = Object.values(zones).flat();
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
  const isBusy = Boolean(moment.request.key) || Object.values(moment.rows).some((row) => row.stopped);
  return html`<table class="ranges" ?data-busy=${isBusy} aria-label=${t("ranges.grid")}>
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
    <tbody>
      ${rowsOf(moment).map((row, i) => {
        const request = i === moment.card.focus ? moment.request : {};
        return html`<tr ?data-stopped=${row.stopped} ?data-focus=${i === moment.card.focus}>
            <th scope="row"><a class="range" href=${controls.ringLink(i)} target="_blank" rel="nofollow"
              title=${t("ranges.ring", { range: names[i] })}>${names[i]}</a></th>
            ${cells(row, request, moment, words)}<td>${count(row, words)}</td>
          </tr>
          ${request.key ? lane(request, words) : nothing}`;
      })}
    </tbody>
    <tfoot>
      <tr><td></td>${columns.map(share)}<th scope="row" title=${t("ranges.share.what")}>${t("ranges.share")}</th></tr>
    </tfoot>
  </table>`;
}

/** While the card explains why every range survived, warnings about the next failure would contradict it. */
function rowsOf({ rows, card }: Moment): Row[] {
  const hasSurvived = /^point\.(survived|spread)$/.test(card.lines.at(-1)?.says ?? "");
  return Object.values(rows).map((row) => (hasSurvived ? { ...row, atRisk: false } : row));
}

/** Explains the marks that the table has at the moment. */
export function legend(moment: Moment, { t }: Translator): TemplateResult {
  const { request, servers } = moment;
  const all = rowsOf(moment);
  const unusual = [
    ...(["moving", "lost"] as const).filter((kind) => all.some((row) => row[kind])),
    ...(request.stored ? (["stored"] as const) : []),
  ];
  const isAtRisk = all.some((row) => row.atRisk);
  const kinds = ["leader", ...(isAtRisk ? [] : (["follower"] as const)), ...unusual] as const;
  return html`<ul class="copy-key" aria-hidden="true">
    ${kinds.map((kind) => html`<li><i data-copy=${kind}></i>${t(`ranges.copy.${kind}`)}</li>`)}
    ${isAtRisk ? html`<li><b class="risk">!</b>${t(servers.down.length + servers.cut.length > 0 ? "ranges.atRisk.more" : "ranges.atRisk")}</li>` : nothing}
  </ul>`;
}

/** What a server is to a range, if anything. */
export function copyKind({ leader, live, lost, moving }: Row, server: string): (typeof copyKinds)[number] | undefined {
  const holders = { leader: [leader], follower: live, moving, lost };
  return copyKinds.find((kind) => holders[kind]?.includes(server));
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

function cells(row: Row, { stored }: Request, moment: Moment, { t }: Translator): TemplateResult[] {
  const kinds = columns.map((server) => copyKind(row, server));
  // A line joins the copies of a range.
  const joins = (gap: number): boolean => kinds.slice(0, gap).some(Boolean) && kinds.slice(gap).some(Boolean);
  return columns.map((server, i) => {
    const kind = kinds[i];
    const hasWrite = stored?.includes(server) ?? false;
    const label =
      kind && [kind, ...(hasWrite ? (["stored"] as const) : [])].map((one) => t(`ranges.copy.${one}`)).join(", ");
    const from = row.from && row.to === server ? columns.indexOf(row.from) - i : 0;
    return html`<td data-server=${stateOf(server, moment)} ?data-left=${joins(i)} ?data-right=${joins(i + 1)}>${
      kind &&
      html`<span class="place" ?data-slides=${from !== 0} .style=${`--from: ${from}`}>
        <i data-copy=${kind} ?data-stored=${hasWrite} role="img" aria-label=${label}></i></span>`
    }</td>`;
  });
}

export function count({ leader, stopped, live, lost = [], moving, atRisk }: Row, { t }: Translator): TemplateResult {
  const state = stopped ? "stopped" : !leader ? "electing" : moving ? "copying" : atRisk ? "atRisk" : "working";
  const mark = stopped ? "✕" : !leader ? "…" : atRisk ? "!" : "✓";
  return html`<span class="count" data-state=${state}><b class=${mark === "!" ? "risk" : ""} aria-hidden="true">${mark}</b>
    ${t("ranges.count", { have: live.length, of: live.length + lost.length })} <span>${t(`ranges.row.${state}`)}</span></span>`;
}

/** The client, and its request on the way to a server of the row above. */
function lane({ key, value, to, outcome }: Request, { t }: Translator): TemplateResult {
  const asks = value === undefined ? t("ranges.move.read", { key }) : `${key} = ${value}`;
  const reach = `--reach: ${to ? (100 * (columns.indexOf(to) + 0.5)) / columns.length : 0}%`;
  return html`<tr class="lane">
    <th scope="row"><span class="actor">${t("ranges.actor.client")}</span></th>
    <td colspan="9" .style=${reach}>
      ${to ? html`<i class="path"></i>` : nothing}
      ${keyed(`${to} ${asks}`, html`<span class="pill">${asks}${outcome && (outcome === "ok" ? " ✓" : " ?")}</span>`)}
    </td>
    <td></td>
  </tr>`;
}
