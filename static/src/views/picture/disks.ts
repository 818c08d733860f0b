// The table of a ring that is drawn from plain data: each server's log, and the other things that it has stored.

import { html, type TemplateResult } from "lit-html";

import { widthOf } from "../log/cells";
import { capFor, fitColumns, widthOfAll } from "../log/columns";
import { type Fit, fitIn, lowestStackedRow, nameWidth, type Room, shortLog } from "../log/fit";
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

/** The widths of the entries and of the facts, with room for every moment of a run. A fact that never appears has none. */
function measure(
  run: readonly Disks[],
  { isLarge, row }: Fit,
): { entries: number[]; facts: Map<string, number>; frame: number } {
  const [entries, facts] = [[] as number[], new Map<string, number>()];
  const isStacked = row >= lowestStackedRow;
  for (const disks of run) {
    for (const [i, cell] of disks.logs(isLarge).flatMap((log) => [...log.entries()])) {
      const width = widthOf(cell, { isLarge, isStacked, terms: cell.above ? "decide" : "only" });
      entries[i] = Math.ceil(Math.max(entries[i] ?? 0, width, boldWidth(disks.slot ?? "", 12) + 4));
    }
    for (const { head, texts } of disks.facts.filter(({ texts }) => texts.some(Boolean))) {
      const widths = [head, ...texts].map((text = "") => Math.ceil(boldWidth(text, 12)) + 10);
      facts.set(head, Math.max(facts.get(head) ?? 0, ...widths));
    }
  }
  return { entries, facts, frame: [...facts.values()].reduce((sum, width) => sum + width, nameWidth(isLarge)) };
}

/** An exercise needs all of its entries more than it needs large ones, or a large ring. */
export function fitDisks(run: readonly Disks[], room: Room): Fit {
  const needed = (fit: Fit): number => {
    const { entries, frame } = measure(run, fit);
    return entries.reduce((sum, width) => sum + width, frame);
  };
  if (needed(room) <= room.width) return room;
  return fitIn(room, Math.min(room.full, Math.max(room.width, needed(fitIn(room, room.width, false)))), false);
}

/** `run` includes the `disks` of this moment. */
export function diskTable(
  servers: readonly ServerLook[],
  disks: Disks,
  run: readonly Disks[],
  fit: Fit,
): TemplateResult {
  const { isLarge } = fit;
  const logs = disks.logs(isLarge);
  const widths = measure(run, fit);
  const facts = disks.facts.flatMap((fact) => {
    const width = widths.facts.get(fact.head);
    return width === undefined ? [] : { ...fact, look: "value voters", width };
  });
  const longest = widths.entries.length;
  const room = fit.width - widths.frame;
  const cap = capFor(widths.entries, room);
  const marked = logs.map((log) => log.findIndex(({ marked }) => marked) + 1);
  const fitted: readonly Column[] =
    longest <= shortLog
      ? widths.entries.map((width, i) => ({ index: i + 1, width: Math.min(cap, width) }))
      : fitColumns(
          [1, Math.max(...logs.map(({ length }) => length))],
          marked,
          room,
          (index) => widths.entries[index - 1] ?? 0,
        );
  const columns = fitted.map((one): Column => ({ ...one, head: one.hides ? "…" : disks.slot }));
  const hasLogs = longest > 0 && disks.slot === undefined;
  const table = logTable({
    label: disks.label,
    look: `fitted ${isLarge ? "" : fit.row >= lowestStackedRow ? "small stacked" : "small"}`,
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
