// Ends of messages that wait for the other one. Half a million come and go while a long trace is read, so they stand in columns, each near the
// place that follows from its id; one that waits for too long makes room.

const size = 1 << 16;

/** So many places are looked through for an end. */
const reach = 8;

export class Pending {
  readonly #ids = new Float64Array(size);
  readonly #links = new Uint16Array(size);
  /** The line of each, counted from 1; below 0 if it tells that a message arrived or was lost. */
  readonly #lines = new Int32Array(size);
  /** Those whose id is no number. */
  readonly #named = new Map<string, number>();

  /** meet gives the line at the other end of a message, and forgets it. Where there is none yet, this end waits, in place of an earlier one of its kind:
   *  a server that has restarted counts its messages anew. */
  meet(id: unknown, link: number, line: number, leaves: boolean): number | undefined {
    const own = leaves ? line + 1 : -line - 1;
    if (typeof id !== "number") return this.#meetNamed(`${String(id)} ${link}`, own);
    let place = -1;
    let oldest = -1;
    // A random 63-bit id has lost its low bits as a float, so the remainder of a prime spreads ids where a mask would not.
    for (let i = 0, at = ((id % 65_521) * 31 + link * 7919) & (size - 1); i < reach; i++, at = (at + 1) & (size - 1)) {
      const there = this.#lines[at] ?? 0;
      const isIt = this.#ids[at] === id && this.#links[at] === link;
      if (there === 0) {
        if (isIt && !leaves) return undefined; // a second copy of what has met already
        place = place < 0 ? at : place;
      } else if (isIt) {
        if (there > 0 === leaves) {
          this.#lines[at] = own;
          return undefined;
        }
        this.#lines[at] = 0;
        return Math.abs(there) - 1;
      } else if (oldest < 0 || Math.abs(there) < Math.abs(this.#lines[oldest] ?? 0)) oldest = at;
    }
    const free = place < 0 ? oldest : place;
    this.#ids[free] = id;
    this.#links[free] = link;
    this.#lines[free] = own;
    return undefined;
  }

  #meetNamed(key: string, own: number): number | undefined {
    const there = this.#named.get(key);
    if (there === undefined || there > 0 === own > 0) {
      this.#named.set(key, own);
      return undefined;
    }
    this.#named.delete(key);
    return Math.abs(there) - 1;
  }
}
