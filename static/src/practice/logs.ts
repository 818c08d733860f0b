// The picture of several servers' logs, in the notation of the lessons: an entry shows its term as a number and a
// color, and is dashed until it is known to be committed.

import type { TemplateResult } from "lit-html";
import { html, nothing } from "lit-html";

import type { Translator } from "../words/i18n";
import { termColour } from "../words/labels";

export type Cell = {
  /** Classes: "committed", "pointed" (the reason is about it), "faded" or "deleted". */
  readonly look?: string;
  /** Read out after the entry's term, to say what the look shows. */
  readonly label?: string;
  /** Makes the entry a toggle button. */
  readonly press?: (() => void) | undefined;
  readonly pressed?: boolean;
};

export type LogRow = {
  readonly server: string;
  readonly terms: readonly number[];
  /** Replaces the server's name. */
  readonly head?: unknown;
  /** Follows the entries. */
  readonly note?: unknown;
  readonly look?: string;
  readonly cell?: (index: number) => Cell;
};

export type Columns = {
  /** Replaces a column's index. Index 0 is the corner above the servers' names. */
  readonly head?: (index: number) => unknown;
  readonly look?: (index: number) => string;
  /** The heading of the rows' notes. */
  readonly note?: string;
  readonly foot?: TemplateResult | undefined;
  /** Extends the pointer target of a control in a row's or a column's head to all of its cells. */
  readonly tap?: ((server: string, index: number) => void) | undefined;
  /** Follows the key to the notation. */
  readonly legend?: unknown;
};

export function serverName(position: number): string {
  return `S${position + 1}`;
}

export function logGrid(rows: readonly LogRow[], words: Translator, columns: Columns = {}): TemplateResult {
  const { t } = words;
  const indexes = Array.from({ length: Math.max(1, ...rows.map(({ terms }) => terms.length)) }, (_, i) => i + 1);
  const hasNotes = rows.some(({ note }) => note !== undefined);
  const row = ({ server, terms, head, note, look = "", cell }: LogRow): TemplateResult => html`
    <tr class=${look} data-server=${server}>
      <th scope="row">${head ?? server}</th>
      ${indexes.map(
        (index) => html`<td class=${columns.look?.(index) ?? ""} data-index=${index}
          @click=${() => columns.tap?.(server, index)}>${entry(server, index, terms[index - 1], cell?.(index), words)}</td>`,
      )}
      ${hasNotes ? html`<td class="note">${note ?? nothing}</td>` : nothing}
    </tr>`;
  return html`<div class="term-logs" ?data-tall=${rows.length > 5} ?data-notes=${hasNotes} ?data-taps=${columns.tap !== undefined}
    .style=${`--columns: ${indexes.length}`}>
    <table aria-label=${t("ui.practice.logs")}>
      <thead><tr>
        <th scope="col">${columns.head?.(0) ?? t("ui.practice.logs.index")}</th>
        ${indexes.map((index) => html`<th scope="col" class=${columns.look?.(index) ?? ""}>${columns.head?.(index) ?? index}</th>`)}
        ${hasNotes ? html`<th scope="col" class="note">${columns.note ?? nothing}</th>` : nothing}
      </tr></thead>
      <tbody>${rows.map(row)}</tbody>
      ${columns.foot === undefined ? nothing : html`<tfoot>${columns.foot}</tfoot>`}
    </table>
    <p class="figure-key"><span>${t("ui.practice.logs.key")}</span>${columns.legend ?? nothing}</p>
  </div>`;
}

function entry(
  server: string,
  index: number,
  term: number | undefined,
  { look = "", label, press, pressed = false }: Cell = {},
  { t }: Translator,
): TemplateResult {
  if (term === undefined) return html`<span class="no-entry"></span>`;
  const classes = `term-entry ${termColour(term)} ${look}`;
  const content = html`<small>${t("ui.practice.logs.term")}</small> <b>${term}</b>`;
  if (press === undefined) {
    return html`<span class=${classes} ?data-pressed=${pressed}>${content}${label === undefined ? nothing : html`<span class="unseen">${label}</span>`}</span>`;
  }
  return html`<button class=${classes} type="button" ?data-pressed=${pressed} aria-pressed=${String(pressed)}
    aria-label=${`${t("ui.practice.logs.entry", { server, index, term })} ${label ?? ""}`.trim()} @click=${press}>${content}</button>`;
}
