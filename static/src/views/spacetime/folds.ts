// The timeline's axis with idle time folded. It maps an instant to a position, in µs of a burst. A position never
// changes once the run has passed it, so what is drawn holds still.

import type { Micros, State } from "../../wire/protocol";

export type Axis = {
  readonly position: (at: Micros) => number;
  readonly instant: (position: number) => Micros;
};

export const trueScale: Axis = { position: (at) => at, instant: (position) => position };

/** A stretch without news. Its band is drawn between two positions. */
export type Fold = {
  readonly start: Micros;
  readonly end: Micros;
  /** How many rounds of heartbeats were sent in it. */
  readonly beats: number;
  readonly from: number;
  readonly to: number;
  /** The instants at those positions. */
  readonly bandStart: Micros;
  readonly bandEnd: Micros;
};

/** In hops: a band's width, the air on each side of it, and the air after a result, whose label is on the lane. */
const [bandWidth, air, airAfterResult] = [1.25, 0.3, 1.5];

/** A message that takes more hops than this is drawn across a band. */
const longestFlight = 3;

/** How long a message takes on average. */
export function hopOf({ latency, jitter }: Pick<State["network"], "latency" | "jitter">): Micros {
  return latency + jitter / 2;
}

export class Folds {
  readonly hop: Micros;
  #closed: Fold[] = [];
  /** The end of the last burst, and the earliest start of a band after it. */
  #busyUntil: Micros;
  #bandStart: Micros;
  #beats = 0;
  #lastBeat: Micros | undefined;

  constructor(start: Micros, hop: Micros) {
    this.hop = hop;
    this.#busyUntil = start;
    this.#bandStart = start + air * hop;
  }

  /** Notes news at an instant, or a message that is in flight from then until it `arrives`. */
  busy(at: Micros, arrives = at): void {
    const fold = this.#open(at);
    if (fold) this.#closed.push(fold);
    const until = arrives - at <= longestFlight * this.hop ? arrives : at;
    if (until > this.#busyUntil) [this.#busyUntil, this.#beats] = [until, 0];
    this.#bandStart = Math.max(this.#bandStart, until + air * this.hop);
  }

  result(at: Micros): void {
    this.busy(at);
    this.#bandStart = Math.max(this.#bandStart, at + airAfterResult * this.hop);
  }

  beat(at: Micros): void {
    if (at > this.#busyUntil && at !== this.#lastBeat) this.#beats++;
    this.#lastBeat = at;
  }

  /** Forgets what ended before an instant, except for the last fold, which the positions continue from. */
  drop(before: Micros): void {
    const gone = countWhile(this.#closed, ({ end }) => end < before) - 1;
    if (gone > 0) this.#closed = this.#closed.slice(gone);
  }

  /** The axis of a run that is known up to an instant. `between` lists the folds that touch a range of positions. */
  axis(known: Micros): Axis & { readonly between: (from: number, to: number) => readonly Fold[] } {
    const [closed, open] = [this.#closed, this.#open(known)];
    const lastWhere = (holds: (fold: Fold) => boolean): Fold | undefined =>
      open && holds(open) ? open : closed[countWhile(closed, holds) - 1];
    // Before the first fold that is remembered, positions count back from it.
    const first = closed[0] ?? open;
    const lead = first ? first.from - first.bandStart : 0;
    return {
      position: (at) => {
        const fold = lastWhere(({ bandStart }) => bandStart <= at);
        if (fold === undefined) return at + lead;
        const { from, to, bandStart, bandEnd } = fold;
        return at >= bandEnd ? to + at - bandEnd : from + ((to - from) * (at - bandStart)) / (bandEnd - bandStart);
      },
      instant: (position) => {
        const fold = lastWhere(({ from }) => from <= position);
        if (fold === undefined) return position - lead;
        const { from, to, bandStart, bandEnd } = fold;
        return position >= to
          ? bandEnd + position - to
          : bandStart + ((bandEnd - bandStart) * (position - from)) / (to - from);
      },
      between: (from, to) => [
        ...closed.slice(
          countWhile(closed, (fold) => fold.to < from),
          countWhile(closed, (fold) => fold.from <= to),
        ),
        ...(open && open.to >= from && open.from <= to ? [open] : []),
      ],
    };
  }

  /** The fold since the last burst, if the time until `end` is longer than its band. */
  #open(end: Micros): Fold | undefined {
    const [bandStart, bandEnd, width] = [this.#bandStart, end - air * this.hop, bandWidth * this.hop];
    if (bandEnd - bandStart <= width) return undefined;
    const last = this.#closed.at(-1);
    const from = last ? last.to + bandStart - last.bandEnd : bandStart;
    const beats = this.#beats - Number(this.#lastBeat === end);
    return { start: this.#busyUntil, end, beats, from, to: from + width, bandStart, bandEnd };
  }
}

/** How many folds pass a test that holds up to some point of the list. */
function countWhile(folds: readonly Fold[], holds: (fold: Fold) => boolean): number {
  let [low, high] = [0, folds.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(folds[middle] as Fold)) low = middle + 1;
    else high = middle;
  }
  return low;
}
