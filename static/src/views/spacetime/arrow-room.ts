// Where a label can go without hiding the arrow that it names, or any other. No DOM: arrows in, places out.

import type { DrawnArrow, Picture } from "./picture";

export const captionHeight = 16;

/** A pill's left edge and its middle's height. */
export type Spot = readonly [left: number, y: number];

type Pill = { readonly left: number; readonly right: number; readonly y: number };

/** So many pixels of an arrow stay in view, or half of a shorter one. */
const leastShown = 18;

/** Pills can't hide an arrow that is higher than this, because they don't overlap. */
const shortArrow = 4 * captionHeight;

/** If a message's flight is narrower than this, a label next to an arrow seems to name its neighbors. */
const leastHop = 30;

export class ArrowRoom {
  /** For each short arrow, how many more of its pixels may be hidden. */
  readonly #spare: { readonly arrow: DrawnArrow; pixels: number }[];

  constructor(arrows: readonly DrawnArrow[]) {
    this.#spare = arrows
      .filter(({ y1, y2 }) => y1 !== y2 && Math.abs(y2 - y1) <= shortArrow)
      .map((arrow) => ({ arrow, pixels: lengthOf(arrow) - Math.min(leastShown, lengthOf(arrow) / 2) }));
  }

  allows(pill: Pill): boolean {
    return this.#spare.every(({ arrow, pixels }) => hiddenBy(pill, arrow) <= Math.max(0, pixels));
  }

  take(pill: Pill): void {
    for (const spare of this.#spare) spare.pixels -= hiddenBy(pill, spare.arrow);
  }
}

/**
 * Places for a fan's label: on its longest arrows and away from where they meet, or else next to the longest. Between two
 * lanes is best, because a label on a lane seems to be about that server.
 */
export function spotsFor(arrows: readonly DrawnArrow[], width: number, { lanes, hop }: Picture): readonly Spot[] {
  const longest = [...arrows].sort((a, b) => Math.abs(b.y2 - b.y1) - Math.abs(a.y2 - a.y1)).slice(0, 3);
  const apart = (lanes[1]?.y ?? Infinity) - (lanes[0]?.y ?? 0);
  const on = [true, false].flatMap((isBetween) =>
    longest.flatMap(({ x1, y1, x2, y2 }) => {
      const gaps = Math.max(1, Math.round(Math.abs(y2 - y1) / apart));
      const parts = [0.5, 0.7, 0.3, 0.85, 0.15].map((one) => (isBetween ? (Math.floor(one * gaps) + 0.5) / gaps : one));
      return [...new Set(parts)].map((part): Spot => [x1 + part * (x2 - x1) - width / 2, y1 + part * (y2 - y1)]);
    }),
  );
  const beside = longest.slice(0, hop < leastHop ? 0 : 1).flatMap(({ x1, y1, x2, y2 }): readonly Spot[] => {
    const [x, y, top, bottom] = [(x1 + x2) / 2, (y1 + y2) / 2, Math.min(y1, y2), Math.max(y1, y2)];
    const beyond = [top - 11, bottom + 11, top - captionHeight - 1, bottom + captionHeight + 1];
    return [
      [x - width - 4, y],
      [x + 4, y],
      ...[0.5, 0.8, 0.2].flatMap((share) => beyond.map((at): Spot => [x - share * width, at])),
    ];
  });
  return [...on, ...beside].map(([left, y]) => [left, Math.round(y)]);
}

export function lengthOf({ x1, y1, x2, y2 }: DrawnArrow): number {
  return Math.hypot(x2 - x1, y2 - y1);
}

/** How many pixels of an arrow are under a pill. */
export function hiddenBy({ left, right, y }: Pill, arrow: DrawnArrow): number {
  const { x1, y1, x2, y2 } = arrow;
  if (x2 < left || x1 > right) return 0;
  const [top, bottom] = [(y - captionHeight / 2 - y1) / (y2 - y1), (y + captionHeight / 2 - y1) / (y2 - y1)];
  const from = Math.max(0, Math.min(top, bottom), x1 < left ? (left - x1) / (x2 - x1) : 0);
  const to = Math.min(1, Math.max(top, bottom), x2 > right ? (right - x1) / (x2 - x1) : 1);
  return to > from ? (to - from) * lengthOf(arrow) : 0;
}
