// Logs as a table, from plain data: a row for each server and a column for each index. An entry has its term's color,
// and is dashed until it's known to be committed.

import { html, nothing, type TemplateResult } from "lit-html";
import { guard } from "lit-html/directives/guard.js";

import { entryLook, type LogEntry } from "./log-strip";

export type Cell = LogEntry & {
  /** For screen readers, and the tooltip. */
  readonly label: string;
  /** A small line above the text. */
  readonly above?: string | undefined;
  /** Classes for the entry's box. */
  readonly look?: string | undefined;
  readonly type?: string;
  readonly conflict?: boolean;
  readonly pressed?: boolean | undefined;
  /** Makes the entry a toggle button. */
  readonly press?: (() => void) | undefined;
};

/** Signs in the corner of a cell, and what they mean. */
export type Marks = { readonly signs: string; readonly label: string };

export type Row = {
  readonly server: string;
  /** Replaces the server's name. */
  readonly head?: unknown;
  readonly look?: string | undefined;
  readonly extras?: readonly unknown[] | undefined;
  /** One block stands for all entries up to its index. */
  readonly snapshot?:
    | { readonly index: number; readonly text: string; readonly label: string; readonly look: string }
    | undefined;
  /** A cell that is the same object as last time isn't drawn again. */
  readonly cell: (index: number) => Cell | undefined;
  readonly marks?: (index: number) => Marks | undefined;
  /** If given, the row is only drawn again when one of these changes. */
  readonly inputs?: unknown[];
};

export type Extra = { readonly head?: unknown; readonly look?: string | undefined; readonly width?: number };
export type Column = Extra & { readonly index: number };

export type LogTable = {
  readonly label: string;
  readonly look?: string | undefined;
  readonly corner: unknown;
  readonly columns: readonly Column[];
  /** Columns after the entries. */
  readonly extras?: readonly Extra[] | undefined;
  readonly rows: readonly Row[];
  readonly foot?: TemplateResult | undefined;
  /** A long table leaves out the columns that are scrolled away. These are their widths in pixels, and the full count. */
  readonly window?: { readonly before: number; readonly after: number; readonly columns: number };
  /** Gets the clicks on cells. In a grid, it also gets their keydown, focusin and contextmenu events. */
  readonly onCell?: ((server: string, index: number, event: Event) => void) | undefined;
  /** Makes the table one tab stop, at the cursor, and its entries menu buttons. */
  readonly grid?: { readonly cursor: { readonly server: string; readonly index: number } | undefined };
};

export function logTable(table: LogTable): TemplateResult {
  const { columns, extras = [], window, grid, foot } = table;
  const report = (event: Event): void => {
    const cell = event.target instanceof Element ? event.target.closest("td") : null;
    const [server, index] = [cell?.parentElement?.dataset["row"], cell?.dataset["index"] ?? cell?.dataset["empty"]];
    if (server !== undefined && index !== undefined) table.onCell?.(server, Number(index), event);
  };
  const inGrid = grid && report;
  const head = ({ index, head, look, width }: Partial<Column>): TemplateResult =>
    html`<th scope="col" class=${look ?? nothing} width=${width ?? nothing} aria-colindex=${window && index ? index + 1 : nothing}>${head ?? index}</th>`;
  return html`
    <table class="log-table ${table.look}" role=${grid ? "grid" : nothing} aria-label=${table.label}
      aria-colcount=${window ? window.columns + 1 : nothing} @click=${report} @keydown=${inGrid} @focusin=${inGrid} @contextmenu=${inGrid}>
      <thead><tr>
        <th scope="col">${table.corner}</th>
        ${spacer(window?.before)}${guard([columns], () => columns.map(head))}${spacer(window?.after)}${extras.map(head)}
      </tr></thead>
      <tbody>${table.rows.map((row) => guard(row.inputs ?? [row], () => drawRow(row, table)))}</tbody>
      ${foot && html`<tfoot>${foot}</tfoot>`}
    </table>`;
}

function spacer(width = 0): TemplateResult | typeof nothing {
  return width > 0 ? html`<td class="gap" aria-hidden="true" .style=${`min-width: ${width}px`}></td>` : nothing;
}

function drawRow(row: Row, { columns, extras = [], window, grid }: LogTable): TemplateResult {
  const { server, snapshot } = row;
  const cursor = grid?.cursor?.server === server ? grid.cursor.index : undefined;
  const tabindex = (index: number): number | typeof nothing => (grid ? (index === cursor ? 0 : -1) : nothing);
  const popup = grid ? "menu" : nothing;
  const own = snapshot ? columns.filter(({ index }) => index > snapshot.index) : columns;
  const block =
    snapshot && own.length < columns.length
      ? html`<td class="snapshot ${snapshot.look}" colspan=${columns.length - own.length} tabindex=${tabindex(snapshot.index)}
          aria-haspopup=${popup} aria-colindex=${(columns[0]?.index ?? 1) + 1} aria-label=${snapshot.label} title=${snapshot.label}
          data-server=${server} data-index=${snapshot.index}><div><span>${snapshot.text}</span></div></td>`
      : nothing;
  const cells = own.map(({ index, look }) => {
    const [cell, marks] = [row.cell(index), row.marks?.(index)];
    return guard([server, index, look, cell, marks?.label, index === cursor], () => {
      const signs =
        marks &&
        html`<span data-marks=${marks.signs} role="img" aria-label=${marks.label} title=${marks.label}></span>`;
      if (cell === undefined) {
        return html`<td class="none ${look}" tabindex=${tabindex(index)} data-of=${server} data-empty=${index}>${signs}</td>`;
      }
      return html`<td class="entry ${look}" tabindex=${tabindex(index)} aria-haspopup=${popup} aria-colindex=${index + 1}
        title=${grid ? cell.label : nothing} data-server=${server} data-index=${index} data-type=${cell.type ?? nothing} data-term=${cell.term}
        data-committed=${cell.committed === true} ?data-conflict=${cell.conflict}>${entryBox(cell)}${signs}</td>`;
    });
  });
  return html`
    <tr class=${row.look ?? nothing} data-row=${server}>
      <th scope="row">${row.head ?? server}</th>
      ${spacer(window?.before)}${block}${cells}${spacer(window?.after)}
      ${extras.map(({ look }, i) => html`<td class=${look ?? nothing}>${row.extras?.[i]}</td>`)}
    </tr>`;
}

/** One entry, in a table or on its own. */
export function entryBox(cell: Cell): TemplateResult {
  const { label, above, text = cell.term, pressed = false, press } = cell;
  const look = `log-entry ${entryLook(cell)} ${cell.look ?? ""}`;
  return press === undefined
    ? html`<span class=${look} ?data-pressed=${pressed} role="img" aria-label=${label}><small>${above}</small><b>${text}</b></span>`
    : html`<button class=${look} type="button" ?data-pressed=${pressed} aria-pressed=${pressed} aria-label=${label} @click=${press}><small>${above}</small> <b>${text}</b></button>`;
}
