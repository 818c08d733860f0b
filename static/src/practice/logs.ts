// Turns the logs of an exercise into the data of the playground's log table.

import type { TemplateResult } from "lit-html";
import { html, nothing } from "lit-html";
import { type Cell as Entry, logTable, type Row, serverChip } from "../views/picture/log";
import type { Translator } from "../words/i18n";
import type { Turn } from "./view";

/** The label is read out after the entry's term, to say what its look shows. */
export type Cell = Partial<Entry>;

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

/** The name of a server whose role doesn't matter. */
export function chip(name: string): TemplateResult {
  return serverChip({ name, role: "follower" });
}

/** An entry of which only the term matters. A button's name includes its visible text (WCAG 2.5.3). */
export function termCell(term: number, label: string, own: Cell, { t }: Translator): Entry {
  const text = t("ui.log.shortTerm", { term });
  return { ...own, term, text, label: own.press ? `${label}, ${text}` : label };
}

export function logGrid(rows: readonly LogRow[], { words, isPrinted }: Turn, columns: Columns = {}): TemplateResult {
  const { t } = words;
  const indexes = Array.from({ length: Math.max(1, ...rows.map(({ terms }) => terms.length)) }, (_, i) => i + 1);
  const hasNotes = rows.some(({ note }) => note !== undefined);
  const row = ({ server, terms, head, note, look, cell }: LogRow): Row => ({
    server,
    head: head ?? chip(server),
    look,
    extras: [note],
    cell: (index) => {
      const term = terms[index - 1];
      if (term === undefined) return undefined;
      const own = cell?.(index);
      const label = `${t("ui.practice.logs.entry", { server, index, term })} ${own?.label ?? ""}`.trim();
      return termCell(term, label, own ?? {}, words);
    },
  });
  const table = logTable({
    label: t("ui.practice.logs"),
    look: isPrinted ? "fitted small" : "fitted",
    corner: columns.head?.(0) ?? t("ui.log.corner"),
    columns: indexes.map((index) => ({ index, head: columns.head?.(index), look: columns.look?.(index) })),
    extras: hasNotes ? [{ head: columns.note, look: "note" }] : [],
    rows: rows.map(row),
    foot: columns.foot,
    onCell: columns.tap,
  });
  return html`<div class="term-logs" ?data-notes=${hasNotes} ?data-taps=${columns.tap !== undefined}
    .style=${`--columns: ${indexes.length}`}>
    ${table}
    <p class="figure-key"><span>${t("ui.practice.logs.key")}</span>${columns.legend ?? nothing}</p>
  </div>`;
}
