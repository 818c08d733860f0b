// What a finished cluster survived, and its metrics next to those of our code.

import { html, type TemplateResult } from "lit-html";

import type { Translator } from "../words/i18n";
import { type Metrics, metricNames } from "./engine/metrics";
import { prose } from "./reference";

export type Finale = { readonly yours: Metrics; readonly ours: Metrics; readonly hasClients: boolean };

export function finaleView({ yours, ours, hasClients }: Finale, { t, number }: Translator): TemplateResult {
  const cell = (value: number | undefined): TemplateResult =>
    html`<td>${value === undefined ? "–" : number(value)}</td>`;
  return html`<p>${t(hasClients ? "build.storm.clients" : "build.storm.commands", yours.storm)}</p>
    <table>
      <tr><th scope="col">${t("build.metric")}</th><th scope="col">${t("build.metric.yours")}</th><th scope="col">${t("build.metric.ours")}</th></tr>
      ${metricNames.map((name) => html`<tr><th scope="row">${t(`build.metric.${name}`)}</th>${cell(yours[name])}${cell(ours[name])}</tr>`)}
    </table>
    <details><summary>${t("build.metric.improve")}</summary>
      ${metricNames.map((name) => html`<p>${prose(t(`build.metric.${name}.how`))}</p>`)}
    </details>`;
}
