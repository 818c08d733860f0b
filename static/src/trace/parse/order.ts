// In which order the lines of a run happened. Goroutines print later than they look at the clock, and machines have clocks of their own:
// no message arrives before it was sent, which puts them right.

import type { Micros } from "../../wire/protocol";
import type { Lines } from "./lines";

/** Order is the lines of a run as they happened, and the instant of each since the first. */
export type Order = {
  readonly lines: ArrayLike<number>;
  readonly at: ArrayLike<number>;
  /** The instant of any line of the run, by its place in the file. */
  readonly instant: (line: number) => Micros;
};

/** So often lines are moved behind the messages that they follow, at most. */
const mostRounds = 8;

/** orderOf puts the lines of a run in order. They all lie at or after `from` and before `to`. */
export function orderOf(lines: Lines, run: number, from = 0, to = lines.count): Order {
  const shifts = shiftsOf(lines);
  // Until the end, lines are counted from `from`: a file can hold thousands of runs.
  const found = new Uint32Array(to - from);
  const instants = new Float64Array(to - from);
  let count = 0;
  for (let i = from; i < to; i++) {
    if (lines.run[i] !== run) continue;
    found[count++] = i - from;
    instants[i - from] = (lines.at[i] ?? 0) + (shifts.get(lines.who[i] ?? 0) ?? 0);
  }
  const sorted = found.subarray(0, count);
  sort(sorted, instants);
  const mayArriveEarly = lines.matches.least().some(([, , took]) => took <= 0);
  for (let round = 0; mayArriveEarly && round < mostRounds && follow(lines, from, sorted, instants); round++) sort(sorted, instants);
  const start = instants[sorted[0] ?? 0] ?? 0;
  const at = new Float64Array(count);
  for (let i = 0; i < count; i++) {
    at[i] = Math.round((instants[sorted[i] ?? 0] ?? 0) - start);
    sorted[i] = (sorted[i] ?? 0) + from;
  }
  return { lines: sorted, at, instant: (line) => Math.round((instants[line - from] ?? 0) - start) };
}

/** sort is stable: of lines of one instant the first in the file comes first. Most files are in order already. */
function sort(lines: Uint32Array, instants: Float64Array): void {
  const at = (i: number): number => instants[i] ?? 0;
  for (let i = 1; i < lines.length; i++) {
    if ((instants[lines[i - 1] ?? 0] ?? 0) > (instants[lines[i] ?? 0] ?? 0)) {
      lines.sort((a, b) => at(a) - at(b) || a - b);
      return;
    }
  }
}

/** follow moves what arrives before it was sent, and what its server did after that; it tells whether there was any. */
function follow(lines: Lines, from: number, sorted: Uint32Array, instants: Float64Array): boolean {
  const least = new Float64Array(256).fill(-Infinity);
  const seen = new Uint8Array(instants.length);
  let moved = false;
  for (const line of sorted) {
    seen[line] = 1;
    const who = lines.who[line + from] ?? 0;
    const sent = (lines.matches.sourceOf(line + from) ?? -1) - from;
    if (sent >= 0 && seen[sent] === 0) least[who] = Math.max(least[who] ?? 0, (instants[sent] ?? 0) + 1);
    if ((instants[line] ?? 0) >= (least[who] ?? 0)) continue;
    instants[line] = least[who] ?? 0;
    moved = true;
  }
  return moved;
}

/** shiftsOf is by how much each clock has to be moved for every message to take some time: the least that will do. */
function shiftsOf(lines: Lines): ReadonlyMap<number, Micros> {
  const links = lines.matches.least();
  const shifts = new Map<number, Micros>();
  if (links.every(([, , took]) => took >= 0)) return shifts;
  for (let round = 0; round < mostRounds; round++) {
    for (const [from, to, took] of links) {
      const early = (shifts.get(from) ?? 0) - took - (shifts.get(to) ?? 0);
      if (early > 0) shifts.set(to, (shifts.get(to) ?? 0) + early + 1);
    }
  }
  return shifts;
}

/** LiveOrder is that of a run that goes on: its lines are told as they come, those that come together in their order. */
export class LiveOrder implements Order {
  readonly lines: number[] = [];
  readonly at: number[] = [];
  readonly #from: Lines;
  readonly #instants: number[] = [];
  #start: Micros | undefined;

  constructor(lines: Lines) {
    this.#from = lines;
  }

  readonly instant = (line: number): Micros => this.#instants[line] ?? 0;

  /** grow takes what has come since; it tells whether anything has. */
  grow(): boolean {
    const { count, at } = this.#from;
    const first = this.lines.length;
    const come = Array.from({ length: count - first }, (_, i) => first + i).sort((a, b) => (at[a] ?? 0) - (at[b] ?? 0) || a - b);
    for (const line of come) {
      this.#start ??= at[line] ?? 0;
      const instant = Math.max(this.at.at(-1) ?? 0, Math.round((at[line] ?? 0) - this.#start));
      this.#instants[line] = instant;
      this.lines.push(line);
      this.at.push(instant);
    }
    return come.length > 0;
  }
}
