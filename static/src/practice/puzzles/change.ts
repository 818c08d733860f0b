// The puzzle "safe-change": the rule next to its changed form, and the cluster that it is about.

import { html, nothing } from "lit-html";

import { serverName } from "../logs";
import type { View } from "../view";

type Change = { readonly servers: number; readonly facts?: { readonly server?: readonly string[] } };

export const safeChange: View = ({ question, words }) => {
  const { t } = words;
  const { servers, facts } = question.data as Change;
  const { before, after } = question.labels ?? {};
  const affected = facts?.server ?? [];
  const change = html`<div class="rule-change">
    <p class="before"><b>${t("ui.practice.change.before")}</b>${before}</p>
    <i aria-hidden="true">↓</i>
    <p class="after"><b>${t("ui.practice.change.after")}</b>${after}</p>
  </div>`;
  const names = Array.from({ length: servers }, (_, i) => serverName(i));
  const cluster = html`<div class="server-row" role="img" aria-label=${t("ui.practice.cluster", { n: servers })}>
    ${names.map((name) => html`<span ?data-affected=${affected.includes(name)}>${name}</span>`)}
  </div>`;
  return { figure: html`${before === undefined ? nothing : change}${cluster}` };
};
