// The timeline's axis with idle time and failed elections folded. It maps an instant to a position, in µs of a burst at
// the first latency. A position never changes once the run has passed it, so what is drawn holds still. Only an election
// that turns out to fail again, or to win, is folded or unfolded afterward.

import type { Micros, ServerName, State } from "../../wire/protocol";

export type Axis = {
  readonly position: (at: Micros) => number;
  readonly instant: (position: number) => Micros;
};

export const trueScale: Axis = { position: (at) => at, instant: (position) => position };

/** The servers that campaigned and lost. */
export type Failed = { readonly servers: readonly ServerName[] };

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
  /** How far the position advances in a µs after it. Where the latency changes, a fold without a width sets this. */
  readonly rate: number;
  readonly failed?: Failed | undefined;
};

/** In hops: a band's width, the air on each side of it, and the air after a result, whose label is on the lane. */
const [bandWidth, air, airAfterResult] = [1.25, 0.3, 1.5];

/** A band of failed elections has room for its label. */
const failedWidth = 3.5;

/** After this many calls, what was tentative stays. */
const mostRedone = 2000;

/** A message that takes more hops than this is drawn across a band. */
const longestFlight = 3;

/** How long a message takes on average. */
export function hopOf({ latency, jitter }: Pick<State["network"], "latency" | "jitter">): Micros {
  return Math.max(100, latency + jitter / 2);
}

export class Folds {
  /** A message's flight is this many positions wide, whatever the latency. */
  readonly hop: Micros;
  /** How long a message takes now. */
  #flight: Micros;
  #closed: Fold[] = [];
  /** The end of the last burst, and the earliest start of a band after it. */
  #busyUntil: Micros;
  #bandStart: Micros;
  #beats = 0;
  #lastBeat: Micros | undefined;
  /** The failed elections since the last band, as they added up. */
  #failures: { readonly at: Micros; readonly failed: Failed }[] = [];
  /** How to go back to before the first tentative news, followed by all other calls since then. */
  #redo: (() => void)[] | undefined;

  constructor(start: Micros, hop: Micros) {
    this.hop = hop;
    this.#flight = hop;
    this.#busyUntil = start;
    this.#bandStart = start + air * hop;
  }

  /** Notes news at an instant, or a message that is in flight from then until it `arrives`. */
  busy(at: Micros, arrives = at, isTentative = false): void {
    if (isTentative) this.#redo ??= [this.#restorer()];
    else if (this.#redo) this.#remember(() => this.busy(at, arrives));
    this.#occupy(at, arrives - at <= longestFlight * this.#flight ? arrives : at);
  }

  result(at: Micros): void {
    if (this.#redo) this.#remember(() => this.result(at));
    this.#occupy(at, at);
    this.#bandStart = Math.max(this.#bandStart, at + airAfterResult * this.#flight);
  }

  beat(at: Micros): void {
    if (this.#redo) this.#remember(() => this.beat(at));
    if (at > this.#busyUntil && at !== this.#lastBeat) this.#beats++;
    this.#lastBeat = at;
  }

  /** From this instant on, a message takes this long. */
  pace(at: Micros, flight: Micros): void {
    if (flight === this.#flight) return;
    this.#occupy(at, at);
    const [from, rate] = [this.#positionOf(at), this.hop / flight];
    this.#closed.push({ start: at, end: at, beats: 0, from, to: from, bandStart: at, bandEnd: at, rate });
    [this.#flight, this.#busyUntil, this.#bandStart, this.#beats] = [flight, at, at, 0];
  }

  /** Takes back all tentative news. */
  retract(): void {
    const calls = this.#redo ?? [];
    this.#redo = undefined;
    for (const call of calls) call();
  }

  /** Keeps the tentative news, and forgets the failed elections that no band has taken. */
  settle(): void {
    this.#redo = undefined;
    this.#failures = [];
  }

  /** Adds an election to the next band. */
  fail(at: Micros, server: ServerName): void {
    const before = this.#failures.at(-1)?.failed.servers ?? [];
    if (!before.includes(server)) this.#failures.push({ at, failed: { servers: [...before, server] } });
  }

  /** A folded election has won after all. */
  unfold(start: Micros, end: Micros): void {
    this.#occupy(start, end);
  }

  #occupy(at: Micros, until: Micros): void {
    const fold = this.#open(at);
    if (fold) this.#closed.push(fold);
    if (fold?.failed) this.#failures = this.#failures.filter((later) => later.at >= at);
    if (until > this.#busyUntil) [this.#busyUntil, this.#beats] = [until, 0];
    this.#bandStart = Math.max(this.#bandStart, until + air * this.#flight);
  }

  #restorer(): () => void {
    const [busyUntil, bandStart, beats, lastBeat] = [this.#busyUntil, this.#bandStart, this.#beats, this.#lastBeat];
    return () => {
      this.#closed.length = countWhile(this.#closed, ({ end }) => end <= busyUntil);
      [this.#busyUntil, this.#bandStart, this.#beats, this.#lastBeat] = [busyUntil, bandStart, beats, lastBeat];
    };
  }

  #remember(call: () => void): void {
    if ((this.#redo?.push(call) ?? 0) > mostRedone) this.#redo = undefined;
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
        const { from, to, bandStart, bandEnd, rate } = fold;
        return at >= bandEnd
          ? to + (at - bandEnd) * rate
          : from + ((to - from) * (at - bandStart)) / (bandEnd - bandStart);
      },
      instant: (position) => {
        const fold = lastWhere(({ from }) => from <= position);
        if (fold === undefined) return position - lead;
        const { from, to, bandStart, bandEnd, rate } = fold;
        return position >= to
          ? bandEnd + (position - to) / rate
          : bandStart + ((bandEnd - bandStart) * (position - from)) / (to - from);
      },
      between: (from, to) => [
        ...closed
          .slice(
            countWhile(closed, (fold) => fold.to < from),
            countWhile(closed, (fold) => fold.from <= to),
          )
          .filter((fold) => fold.from < fold.to),
        ...(open && open.to >= from && open.from <= to ? [open] : []),
      ],
    };
  }

  /** The fold since the last burst, if the time until `end` is longer than its band. */
  #open(end: Micros): Fold | undefined {
    const [bandStart, bandEnd] = [this.#bandStart, end - air * this.#flight];
    const hops = (bandEnd - bandStart) / this.#flight;
    if (hops <= bandWidth) return undefined;
    const failed = this.#failures[countWhile(this.#failures, ({ at }) => at < end) - 1]?.failed;
    const from = this.#positionOf(bandStart);
    const to = from + (failed ? Math.min(failedWidth, hops) : bandWidth) * this.hop;
    const beats = this.#beats - Number(this.#lastBeat === end);
    return { start: this.#busyUntil, end, beats, from, to, bandStart, bandEnd, rate: this.hop / this.#flight, failed };
  }

  /** The position of an instant after the last closed fold. */
  #positionOf(at: Micros): number {
    const last = this.#closed.at(-1);
    return last ? last.to + (at - last.bandEnd) * last.rate : at;
  }
}

/** How many items pass a test that holds up to some point of the list. */
function countWhile<T>(items: readonly T[], holds: (item: T) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(items[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}
