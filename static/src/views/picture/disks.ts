// The table of a ring that is drawn from plain data: each server's log, and the other things that it has stored.

import { html, type TemplateResult } from "lit-html";

import { widthOf } from "../log/cells";
import { fitColumns, widthOfAll } from "../log/columns";
import { type Fit, nameWidth } from "../log/fit";
import { boldWidth } from "../ring/boxes";
import { type Cell, type Column, logTable, serverChip } from "./log";
import type { ServerLook } from "./server";

/** A column after the entries, with a text for each server. */
export type Fact = { readonly head: string; readonly texts: readonly (string | undefined)[] };

export type Disks = {
  readonly label: string;
  /** Each server's entries, from index 1. */
  readonly logs: (isLarge: boolean) => readonly (readonly Cell[])[];
  /** The heading of the names, or else of the only `slot`. */
  readonly corner: string;
  readonly slot?: string | undefined;
  /** A fact that no server has is left out. */
  readonly facts: readonly Fact[];
};

/** What each server has stored, as a text that changes when its row does. It's empty if the server has nothing. */
export function contents({ logs, facts }: Disks): readonly string[] {
  return logs(false).map((log, i) =>
    [...log.flatMap(({ above, text }) => [above, text]), ...facts.map(({ texts }) => texts[i])].join(""),
  );
}

export function diskTable(servers: readonly ServerLook[], disks: Disks, fit: Fit): TemplateResult {
  const { isLarge } = fit;
  const logs = disks.logs(isLarge);
  const facts = disks.facts
    .filter(({ texts }) => texts.some(Boolean))
    .map((fact) => {
      const widths = [boldWidth(fact.head, 12), ...fact.texts.map((text = "") => boldWidth(text, 12))];
      return { ...fact, look: "value voters", width: Math.ceil(Math.max(...widths)) + 10 };
    });
  const longest = Math.max(...logs.map(({ length }) => length));
  const room = fit.width - nameWidth(isLarge) - widthOfAll(facts);
  const widthAt = (index: number): number => {
    const cells = logs.flatMap((log) => log[index - 1] ?? []);
    const widths = cells.map((cell) => widthOf(cell, { isLarge, terms: cell.above ? "decide" : "only" }));
    return Math.ceil(Math.max(...widths, boldWidth(disks.slot ?? "", 12) + 4));
  };
  const marked = logs.map((log) => log.findIndex(({ marked }) => marked) + 1);
  const fitted = longest === 0 ? [] : fitColumns([1, longest], marked, room, widthAt);
  // A puzzle needs all of its entries more than it needs large ones.
  if (isLarge && fitted.some(({ hides }) => hides)) {
    return diskTable(servers, disks, { ...fit, isLarge: false, row: Math.min(fit.row, 36) });
  }
  const columns = fitted.map((one): Column => ({ ...one, head: one.hides ? "…" : disks.slot }));
  const hasLogs = longest > 0 && disks.slot === undefined;
  const table = logTable({
    label: disks.label,
    look: `fitted ${isLarge ? "" : "small"}`,
    corner: html`<span class=${hasLogs ? "" : "unseen"}>${disks.corner}</span>`,
    columns,
    fills: hasLogs,
    extras: facts,
    rows: servers.map((server, i) => ({
      server: server.name,
      head: serverChip(server),
      cell: (index) => logs[i]?.[index - 1],
      extras: facts.map(({ texts }) => texts[i] ?? "–"),
    })),
  });
  // Without logs, nothing will grow into the spare width.
  const width = hasLogs ? fit.width : fit.width - room + widthOfAll(columns);
  return html`<div class="stored" ?data-card=${fit.isCard} .style=${`width: ${width}px; --row: ${fit.row}px`}>${table}</div>`;
}
