// What a finished cluster survived, and its metrics next to their targets.

import { html, nothing, type TemplateResult } from "lit-html";

import type { Translator } from "../words/i18n";
import { type Metrics, metricNames, reached, targets } from "./engine/metrics";
import { prose } from "./reference";

export type Finale = { readonly metrics: Metrics; readonly hasClients: boolean };

export function finaleView({ metrics, hasClients }: Finale, { t, number }: Translator): TemplateResult {
  const row = (name: (typeof metricNames)[number]): TemplateResult => {
    const value = metrics[name];
    const mark = html`<span class="reached" role="img" aria-label=${t("build.metric.reached")}>✓</span> `;
    return html`<tr><th scope="row">${t(`build.metric.${name}`)}</th>
      <td>${reached(metrics, name) ? mark : nothing}${value === undefined ? "–" : number(value)}</td>
      <td>≤ ${targets[name]}</td></tr>`;
  };
  const missed = metricNames.filter((name) => (metrics[name] ?? Infinity) > targets[name]);
  return html`<p>${t(hasClients ? "build.storm.clients" : "build.storm.commands", metrics.storm)}</p>
    <table>
      <tr><th scope="col">${t("build.metric")}</th><th scope="col">${t("build.metric.yours")}</th><th scope="col">${t("build.metric.target")}</th></tr>
      ${metricNames.map(row)}
    </table>
    ${
      missed.length === 0
        ? nothing
        : html`<details><summary>${t("build.metric.improve")}</summary>
      ${missed.map((name) => html`<p>${prose(t(`build.metric.${name}.how`))}</p>`)}
    </details>`
    }`;
}
