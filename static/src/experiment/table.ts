// The plot's content as a table, with links to the median and worst runs.

import { html, nothing, type TemplateResult } from "lit-html";
import { type Definition, type Group, type Result, runURL } from "./api";
import type { Labels } from "./labels";

/** The percentiles that describe a distribution, in addition to its median and its worst run. */
const percentiles = [90, 99];

export function resultTable(definition: Definition, result: Result, labels: Labels): TemplateResult {
  const { name, plot, x, y, setting } = definition.experiment;
  const isCDF = plot === "cdf";
  const cell = (index: number | undefined): TemplateResult => {
    const run = result.runs[index ?? -1];
    if (run === undefined) return html`<td></td>`;
    const href = runURL(name, result.query, run.run);
    return html`<td><a href=${href} target="_blank" rel="noopener nofollow">${labels.value(run)}</a></td>`;
  };
  const tail = (series: number): readonly TemplateResult[] => {
    const sorted = result.runs.filter((run) => run.series === series).sort((a, b) => a.value - b.value);
    // With few runs, a high percentile would only repeat the worst one.
    const ranks = percentiles.map((percent) => Math.ceil((percent / 100) * sorted.length));
    return ranks.map((rank) => cell(rank < sorted.length ? sorted[rank - 1]?.run : undefined));
  };
  const typical = ({ chance, medianRun }: Group): TemplateResult =>
    chance === undefined
      ? cell(medianRun)
      : html`<td>${labels.percent(chance.percent)}</td><td>${labels.number(chance.low)}–${labels.percent(chance.high)}</td>`;
  const row = (series: number, group: Group): TemplateResult => html`
    <tr>
      <th scope="row">${labels.series(series)}</th>
      ${setting ? html`<th scope="row">${labels.number(group.setting)} ${setting.unit}</th>` : nothing}
      ${isCDF ? nothing : html`<th scope="row">${labels.x(group.x)}</th>`}
      ${typical(group)} ${isCDF ? tail(series) : nothing} ${cell(group.worstRun)}
      <td>${labels.number(group.runs)}</td>
    </tr>
  `;
  const headings = [
    labels.t("ui.experiments.table.series"),
    ...(setting ? [setting.label] : []),
    ...(isCDF ? [] : [x.label]),
    ...(plot === "chance"
      ? [labels.t("ui.experiments.table.chance"), labels.t("ui.experiments.table.interval")]
      : [labels.t("ui.experiments.table.median")]),
    ...(isCDF ? percentiles.map((percent) => labels.t("ui.experiments.table.percentile", { percent })) : []),
    labels.t("ui.experiments.table.worst"),
    labels.t("ui.experiments.table.runs"),
  ];
  return html`
    <table>
      <caption>${labels.t("ui.experiments.table.caption", { label: (isCDF ? x : y).label })}</caption>
      <thead><tr>${headings.map((heading) => html`<th scope="col">${heading}</th>`)}</tr></thead>
      <tbody>${result.groups.flatMap((groups, series) => groups.map((group) => row(series, group)))}</tbody>
    </table>
  `;
}
