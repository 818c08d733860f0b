// Where an instant is on the playback bar. Everything that the bar draws pins an instant. The stretch after a pin grows
// quickly at first and then hardly at all, so idle time takes little room, and nothing that is drawn ever moves. Within a
// stretch, the first moments and the last seconds get extra room, so that the pointer can reach both.

import type { Micros } from "../../wire/protocol";
import type { Point } from "../spacetime/chart";

/**
 * A stretch gains up to `most` units, of about 7 px on a laptop, and has half of them once it has lasted for `half`.
 * They go to its start or its end, or are spread evenly.
 */
type Gain = { readonly most: number; readonly half: Micros; readonly to: "start" | "end" | "all" };

/** What a stretch needs room for. */
export type Room = "name" | "outcome" | "change" | "delay" | "unknown";

/** A name needs about this many units. */
const forName = 13;

const reaction: Gain = { most: 4, half: 40_000, to: "start" };
const leadUp: Gain = { most: 4, half: 1_000_000, to: "end" };

const gains: Readonly<Record<Room, readonly Gain[]>> = {
  name: [reaction, { most: forName - reaction.most, half: 10_000, to: "all" }, leadUp],
  // Requests have two lanes, so their names need less.
  outcome: [reaction, { most: 4, half: 10_000, to: "all" }, leadUp],
  change: [reaction, leadUp],
  // A usual election or write is too short for a name, but one that goes on gets room for it.
  delay: [reaction, { most: 18, half: 2_000_000, to: "all" }, leadUp],
  unknown: [{ most: 14, half: 500_000, to: "all" }],
};

/** How much of a gain lies in the first `elapsed` of a stretch's `length`. */
function gained({ most, half, to }: Gain, elapsed: Micros, length: Micros): number {
  const after = (time: Micros): number => (most * time) / (time + half);
  if (to === "start") return after(elapsed);
  if (to === "end") return after(length) - after(length - elapsed);
  return (most * elapsed) / (length + half);
}

/** The bar of a young run is this many units long. Whenever the run outgrows it, it grows by a factor. */
const [shortest, growth] = [52, 1.15];

/** How many units the bar of a live run stands for. */
export function spanOf(length: number): number {
  return shortest * growth ** Math.max(0, Math.ceil(Math.log(length / shortest) / Math.log(growth)));
}

/** Where a fault's bar begins, and how many units its name needs. */
export type Fault = { readonly at: Micros; readonly room: number };

type Pin = Point & { place: number; room: Room };

export class Ruler {
  #pins: Pin[] = [];

  /** Pins come in the order of time. Of several at one instant, one that needs room for a name wins. */
  pin({ at, seq }: Point, room: Room): void {
    const last = this.#pins.at(-1);
    if (last === undefined || at > last.at) this.#pins.push({ at, seq, place: this.place(at), room });
    else if (room === "unknown" || (at === last.at && last.room !== "name")) last.room = room;
  }

  /** A fault's bar has ended at the last pin. If it's too short for its name, that pin moves on. */
  endFault({ at, room }: Fault): void {
    const last = this.#pins.at(-1);
    if (last && last.at > at) last.place = Math.max(last.place, this.place(at) + room);
  }

  keep(isKept: (point: Point) => boolean): void {
    this.#pins = this.#pins.filter(isKept);
  }

  /** The instant of the last pin. */
  get last(): Micros {
    return this.#pins.at(-1)?.at ?? 0;
  }

  /** Whether a name begins at the last pin. */
  get endsWithName(): boolean {
    const room = this.#pins.at(-1)?.room;
    return room === "name" || room === "outcome";
  }

  /** The length of a run that has got to `end`, with room for its last name, and for that of a fault that goes on. */
  lengthAt(end: Micros, fault: Fault | undefined): number {
    const faultEnd = fault ? this.place(fault.at) + fault.room : 0;
    return Math.max(this.place(end), this.place(this.last) + forName, faultEnd);
  }

  /** The last stretch lasts until `end`. */
  place(at: Micros, end = at): number {
    const i = this.#lastWhere((pin) => pin.at <= at);
    const [pin, next] = [this.#pins[i], this.#pins[i + 1]];
    if (pin === undefined) return 0;
    const length = (next?.at ?? Math.max(at, end)) - pin.at;
    const after = (elapsed: Micros): number =>
      gains[pin.room].reduce((sum, gain) => sum + gained(gain, elapsed, length), 0);
    const scale = next ? (next.place - pin.place) / after(length) : 1;
    return pin.place + scale * after(at - pin.at);
  }

  /** The first instant at or beyond a place, or else `end`. */
  instant(place: number, end: Micros): Micros {
    let [low, high] = [Math.ceil(this.#pins[0]?.at ?? 0), Math.ceil(end)];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.place(middle, end) < place) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #lastWhere(holds: (pin: Pin) => boolean): number {
    let [low, high] = [0, this.#pins.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (holds(this.#pins[middle] as Pin)) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }
}
