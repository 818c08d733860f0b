// Which message arrived where: a line that tells of one leaving, and the one that tells of its end.

import type { Head } from "./head";
import { Pending } from "./pending";
import { typeOf } from "./row";

const places = 256;

export class Matches {
  /** By line, the one at the other end of its message, counted from 1; below 0 if that is where it left; 0 if none is known. */
  #other = new Int32Array(1 << 12);
  readonly #pending = new Pending();
  /** Of messages without an id those that have left last are taken to arrive first: others may have been lost. */
  readonly #left = new Map<string, number[]>();
  /** By link, the least time that a message took, as the two clocks had it. */
  readonly #least = new Map<number, number>();
  /** Links on which messages without an id have overtaken each other or got lost, and the lines that tell of arrivals since. */
  readonly #mixed = new Set<string>();
  readonly #guessed = new Set<number>();
  #took = 0;
  #count = 0;
  readonly #place: (server: unknown) => number;

  constructor(place: (server: unknown) => number) {
    this.#place = place;
  }

  /** endOf is the line that tells what became of the message that a line tells to leave. */
  endOf(line: number): number | undefined {
    const found = this.#other[line] ?? 0;
    return found > 0 ? found - 1 : undefined;
  }

  /** sourceOf is the line that tells how the message left whose end a line tells. */
  sourceOf(line: number): number | undefined {
    const found = this.#other[line] ?? 0;
    return found < 0 ? -found - 1 : undefined;
  }

  /** Whether the message that arrives with a line may have been another. */
  isGuessed(line: number): boolean {
    return this.#guessed.has(line);
  }

  /** What a message takes, as far as these tell. */
  get latency(): number {
    return this.#count === 0 ? 1000 : Math.max(1, this.#took / this.#count);
  }

  /** Whether messages were told to arrive: then one that wasn't did not. */
  get arrive(): boolean {
    return this.#count > 0;
  }

  /** least tells, for each link, the least time that a message took; it is below 0 where the clocks differ by more. */
  least(): readonly (readonly [from: number, to: number, micros: number])[] {
    return [...this.#least].map(([link, micros]) => [Math.floor(link / places), link % places, micros]);
  }

  take(head: Head, who: number, line: number, at: Float64Array): void {
    if (head.passage === "send") this.#end(head, who, this.#place(head.to), line, at, true);
    else if (head.passage === "receive") this.#end(head, this.#place(head.from), who, line, at, false);
    else this.#end(head, this.#place(head.from), this.#place(head.to), line, undefined, false);
  }

  #end({ id, type }: Head, from: number, to: number, line: number, at: Float64Array | undefined, leaves: boolean): void {
    const link = from * places + to;
    if (id === undefined) {
      const key = `${typeOf(type)} ${link}`;
      const left = this.#left.get(key) ?? [];
      if (leaves) this.#left.set(key, left);
      if (leaves) left.push(line);
      else {
        this.#match(left.pop(), line, link, at);
        const isMixed = at !== undefined && (at[line] ?? 0) - (at[left.at(-1) ?? -1] ?? -Infinity) < 1_000_000;
        if (isMixed) this.#mixed.add(key);
        if (this.#mixed.has(key)) this.#guessed.add(line);
      }
      return;
    }
    const other = this.#pending.meet(id, link, line, leaves);
    if (other === undefined) return;
    if (leaves) this.#match(line, other, link, at);
    else this.#match(other, line, link, at);
  }

  #match(left: number | undefined, ended: number, link: number, at: Float64Array | undefined): void {
    if (left === undefined) return;
    const size = Math.max(left, ended) + 1;
    if (size > this.#other.length) {
      const longer = new Int32Array(2 * size);
      longer.set(this.#other);
      this.#other = longer;
    }
    this.#other[left] = ended + 1;
    this.#other[ended] = -left - 1;
    if (at === undefined) return;
    const took = (at[ended] ?? 0) - (at[left] ?? 0);
    if (took < (this.#least.get(link) ?? Infinity)) this.#least.set(link, took);
    if (took < 0 || took > 10_000_000) return;
    this.#took += took;
    this.#count++;
  }
}
