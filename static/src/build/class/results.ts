// Draws a class's table, and what the selected student handed in.

import { html, nothing, type TemplateResult } from "lit-html";

import type { Translator } from "../../words/i18n";
import { stages } from "../engine/stages";
import { prose } from "../reference";
import { isPending, oneLine, problemInStage, type Row } from "./table";

/** The archive's name is the same in every row. */
const shortPath = (path: string): string => oneLine(path.replace(/^[^/]*\.zip\//i, ""));

function pathList(title: string, paths: readonly string[], isOpen: boolean): TemplateResult | typeof nothing {
  if (paths.length === 0) return nothing;
  return html`<details ?open=${isOpen}><summary>${title}</summary>
    <ul tabindex="0">${paths.map((path) => html`<li>${shortPath(path)}</li>`)}</ul></details>`;
}

export function tableView(
  rows: readonly Row[],
  selected: Row | undefined,
  select: (row: Row) => void,
  words: Translator,
): TemplateResult {
  const { t } = words;
  const students = rows.filter(({ obstacle }) => obstacle !== "unassigned");
  const unassigned = rows.filter(({ obstacle }) => obstacle === "unassigned").map(({ path }) => path);
  const hasIDs = students.some(({ id }) => id);
  const line = (row: Row): TemplateResult => {
    const { name, id, grade, versions } = row;
    const [problem, path] = [problemInStage(row, words), shortPath(row.path)];
    return html`<tr aria-current=${row === selected ? "true" : nothing} @click=${() => select(row)}>
      <th scope="row"><button type="button">${oneLine(name) || path}</button></th>
      ${hasIDs ? html`<td class="id">${oneLine(id)}</td>` : nothing}
      <td class="problem">${prose(problem)}
        <small>${problem.includes(path) ? nothing : html`<span>${path}</span>`}${versions.length > 0 ? html` <b>${t("build.class.versions", { n: versions.length })}</b>` : nothing}</small></td>
      <td ?data-passed=${grade?.passed === stages.length}>${grade?.passed ?? (isPending(row) ? "…" : "–")}</td>
    </tr>`;
  };
  return html`<div class="grades" role="group" aria-label=${t("build.class.files")} tabindex="0">
    ${pathList(t("build.class.unassigned", { n: unassigned.length }), unassigned, true)}
    <table ?hidden=${students.length === 0}>
      <thead><tr><th scope="col">${t("build.class.student")}</th>${hasIDs ? html`<th scope="col" class="id">${t("build.class.id")}</th>` : nothing}
        <th scope="col" class="problem">${t("build.class.problem")}</th><th scope="col">${t("build.class.stage")}</th></tr></thead>
      <tbody>${students.map(line)}</tbody>
    </table></div>`;
}

export function workView({ path, files, code, versions }: Row, editor: HTMLElement, { t }: Translator): TemplateResult {
  return html`<div class="work"><h3>${shortPath(path)}</h3>
    ${versions.length > 0 && code !== undefined ? html`<div>${t("build.class.chosen")}</div>` : nothing}
    ${files.length > 1 || code === undefined ? pathList(t("build.class.handedIn", { n: files.length }), files, code === undefined) : nothing}
    ${code === undefined ? nothing : editor}</div>`;
}
