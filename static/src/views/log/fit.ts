// Where the table goes and how large it is. That depends on the box and the number of servers, and never on the logs.

import type { Size } from "../ring/geometry";

export type Fit = {
  /** If the box has no room for both, the ring or the table is `folded` away. */
  readonly place: "beside" | "below" | "folded";
  /** In CSS pixels, without the card's padding. */
  readonly width: number;
  readonly row: number;
  /** Large entries have a line for their term. */
  readonly isLarge: boolean;
  /** Whether the table is on a separate card. */
  readonly isCard: boolean;
};

/** As in log-table.css and stored.css. */
const line = 16;
const cardPadding = 14;
const foldButton = 36;

/** In a lower ring, the servers shrink. See `stage` in ring/geometry.ts. */
const fullRing = 166;

const lowestRow = 16;
const lowestLargeRow = 42;

/** The smallest ring whose servers and labels are clear of each other. */
export function smallestRing(servers: number): Size {
  if (servers <= 3) return { width: 200, height: 112 };
  return servers <= 5 ? { width: 240, height: 136 } : { width: 300, height: 162 };
}

/** The width of the column of names, as in log-table.css. */
export function nameWidth(isLarge: boolean): number {
  return isLarge ? 40 : 34;
}

/**
 * `lines` is the number of lines under and between the rows. A table that `isMain` takes more of the box than the ring,
 * but leaves it the size `ring`. `corner` is the height of whatever covers the top right corner.
 */
export function fitTable(
  box: Size,
  rows: number,
  lines: number,
  isMain: boolean,
  corner = 0,
  ring = smallestRing(rows),
): Fit {
  const sized = (place: Fit["place"], width: number, height: number, isCard: boolean): Fit => {
    const padding = isCard ? 2 * cardPadding : 0;
    const large = Math.floor((height - padding - 1.3 * line * (lines + 3)) / rows);
    const isLarge = large >= lowestLargeRow && width >= 330;
    const small = Math.floor((height - padding - line * (lines + 1)) / rows);
    const row = isLarge ? Math.min(large, rows > 7 ? 46 : 56) : Math.min(small, place === "below" ? 30 : 36);
    return { place, width: Math.floor(width - padding), row, isLarge, isCard };
  };
  const width = Math.min(Math.max(300, (isMain ? 0.56 : 0.42) * box.width), isMain ? 680 : 440);
  const beside = sized("beside", width, box.height - 8 - corner, box.height - corner >= 30 * rows + 140);
  if (box.width - width - 8 >= ring.width && beside.row >= lowestRow && box.width > 0.85 * box.height) return beside;

  const least = lowestRow * rows + line * (lines + 1);
  const share = (isMain ? 0.54 : 0.42) * box.height + 0.75 * line * (lines - 1);
  const wanted = Math.max(least, isMain ? Math.min(share, box.height - fullRing) : share);
  const height = Math.min(wanted, box.height - ring.height);
  if (height >= least)
    return sized("below", Math.min(box.width - 8, isMain ? 680 : 440), height, height >= 30 * rows + 140);
  const folded = sized("folded", Math.min(box.width - foldButton - 8, 680), box.height, false);
  return { ...folded, row: Math.max(lowestRow, folded.row) };
}

/** What remains of the box for the ring, next to a table without lines. */
export function ringRoom(box: Size, { place, width, row, isLarge, isCard }: Fit, rows: number): Size {
  const padding = isCard ? 2 * cardPadding + 4 : 0;
  if (place === "below") return { ...box, height: box.height - rows * row - (isLarge ? 2.5 : 1) * line - padding };
  return { ...box, width: box.width - (place === "beside" ? width + padding + 8 : foldButton) };
}
