// Where an instant is on the playback bar. Everything that the bar draws pins an instant. The stretch after a pin grows
// quickly at first and then hardly at all, so idle time takes little room, and nothing that is drawn ever moves.

import type { Micros } from "../../wire/protocol";
import type { Point } from "../spacetime/chart";

/** A stretch gains up to `most` units, of about 7 px on a laptop, and has half of them after the time `half`. */
type Gain = { readonly most: number; readonly half: Micros };

/** What a stretch needs room for. */
export type Room = "name" | "change" | "outage" | "unknown";

const wait: Gain = { most: 4, half: 1_000_000 };

const gains: Readonly<Record<Room, readonly Gain[]>> = {
  name: [{ most: 13, half: 15_000 }, wait],
  change: [{ most: 4, half: 30_000 }, wait],
  // A usual election is too short for a name, but an outage that goes on gets one.
  outage: [
    { most: 4, half: 30_000 },
    { most: 12, half: 1_000_000 },
  ],
  unknown: [{ most: 14, half: 500_000 }],
};

/** The bar of a young run is this many units long. Whenever the run outgrows it, it grows by a factor. */
const [shortest, growth] = [52, 1.2];

/** How many units the bar of a live run stands for. */
export function spanOf(length: number): number {
  return shortest * growth ** Math.max(0, Math.ceil(Math.log(length / shortest) / Math.log(growth)));
}

type Pin = Point & { readonly place: number; room: Room };

export class Ruler {
  #pins: Pin[] = [];

  /** Pins come in the order of time. Of several at one instant, one that needs room for a name wins. */
  pin({ at, seq }: Point, room: Room): void {
    const last = this.#pins.at(-1);
    if (last === undefined || at > last.at) this.#pins.push({ at, seq, place: this.place(at), room });
    else if (last.room !== "name" || room === "unknown") last.room = room;
  }

  keep(isKept: (point: Point) => boolean): void {
    this.#pins = this.#pins.filter(isKept);
  }

  place(at: Micros): number {
    const i = this.#lastWhere((pin) => pin.at <= at);
    const [pin, next] = [this.#pins[i], this.#pins[i + 1]];
    if (pin === undefined) return 0;
    const elapsed = at - pin.at;
    // Nothing is drawn in a stretch without details, so all of its moments are equally easy to point at.
    if (next && pin.room === "unknown") return pin.place + ((next.place - pin.place) * elapsed) / (next.at - pin.at);
    return gains[pin.room].reduce((place, { most, half }) => place + (most * elapsed) / (elapsed + half), pin.place);
  }

  /** The first instant at or beyond a place, or else `end`. */
  instant(place: number, end: Micros): Micros {
    let [low, high] = [Math.ceil(this.#pins[0]?.at ?? 0), Math.ceil(end)];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (this.place(middle) < place) low = middle + 1;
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
