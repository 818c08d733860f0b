// The small log under a server on the ring. All servers share their columns, so a missing entry looks like a gap.

import { nothing, svg, type TemplateResult } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";

import { clipped, widthOf } from "../ring/boxes";
import type { Point, Size } from "../ring/geometry";
import { entryLook, type LogEntry } from "./log";

export const stripHeight = { indexed: 33, labeled: 20, bars: 11 };

export type { LogEntry };

export type StripColumn = {
  readonly index: number;
  readonly x: number;
  readonly width: number;
  /** The column is a mark for the entries from its index up to the next column. */
  readonly hides?: boolean;
};

/** The height is one of `stripHeight`. */
export type Strip = { readonly columns: readonly StripColumn[]; readonly width: number; readonly height: number };

const gap = 3;
export const textSize = 12;
export const sliverWidth = 4;

/** fitStrip takes as many indexes up to `last` as fit in a width. `entriesAt` returns every server's entry at an index. */
export function fitStrip(
  [first, last]: readonly [number, number],
  { width: room, height }: Size,
  entriesAt: (index: number) => readonly (LogEntry | undefined)[],
): Strip {
  const fromRight: StripColumn[] = [];
  let used = -gap;
  for (let index = last; index >= first; index--) {
    const texts = height > stripHeight.bars && entriesAt(index).map((entry) => entry?.text ?? entry?.term ?? "");
    const needs = texts ? Math.max(...[...new Set([index, ...texts])].map((text) => widthOf(`${text}`, textSize))) : 5;
    const width = Math.min(room, Math.ceil(needs) + (needs > 20 ? 6 : 3));
    if (used + gap + width > room) break;
    used += gap + width;
    fromRight.push({ index, width, x: -used });
  }
  const columns = fromRight.reverse().map((column) => ({ ...column, x: column.x + used }));
  return { columns, width: Math.max(0, used), height };
}

/** `top` is the middle of the strip's upper edge. */
export function logStrip(
  server: string,
  { columns, width: whole, height: room }: Strip,
  top: Point,
  entryAt: (index: number) => LogEntry | undefined,
): TemplateResult {
  const labeled = room > stripHeight.bars;
  const [height, corner] = labeled ? [stripHeight.labeled, 5] : [stripHeight.bars, 2.5];
  // After a sliver in a wide column, the rest of the log moves up.
  let saved = 0;
  const cell = (column: StripColumn): TemplateResult | undefined => {
    const { index } = column;
    const x = column.x - saved;
    const entry = entryAt(index);
    if (column.hides) return entry && svg`<path class="tail-hidden" d="M${x + 1} ${height / 2}h0m3 0h0m3 0h0" />`;
    const width = entry?.sliver ? sliverWidth : column.width;
    saved += column.width - width;
    const text = entry && clipped(entry.text ?? `${entry.term || ""}`, textSize, width - 2);
    // The key restarts the animation with which an entry arrives.
    const box = keyed(entry?.term, svg`<rect width=${width} height=${height} rx=${Math.min(corner, width / 2)} />`);
    return svg`
      <g class=${entry ? `tail-entry ${entryLook(entry)}${entry.sliver ? " sliver" : ""}` : "tail-gap"} data-at=${index} data-committed=${entry ? entry.committed === true : nothing} transform="translate(${x})">
        ${box}
        ${entry?.struck ? svg`<path d="M-2 ${height + 1}L${width + 2}-1" />` : nothing}
        ${labeled && width > sliverWidth ? svg`<text x=${width / 2} y="14">${text}</text>` : nothing}
        ${room === stripHeight.indexed && width > sliverWidth ? svg`<text class="index" x=${width / 2} y="32">${index}</text>` : nothing}
      </g>`;
  };
  return svg`<g class="log-tail" data-of=${server} ?data-partial=${columns.some(({ hides }) => hides)} transform="translate(${top.x - whole / 2} ${top.y})">${columns.map(cell)}</g>`;
}
