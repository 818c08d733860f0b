// Reads the events of an exported figure. It makes the same predictions as internal/export/figure/pack.go, which explains them.

import { Decoder } from "./decoder";

/** An event's text, cut at its numbers. A number of `slots[i]` follows `parts[i]`. */
type Shape = { readonly parts: readonly string[]; readonly slots: readonly number[] };

export type PackedEvents = {
  readonly count: number;
  readonly shapes: readonly Shape[];
  /** The field of each slot. */
  readonly fields: readonly string[];
  /** The coder's output, in base64. */
  readonly data: string;
};

type Numbers = readonly (readonly [field: string, value: number])[];
type Flight = { readonly id: number; readonly arrives: number; readonly shape: number; readonly numbers: Numbers };

const [dueContext, rankContext, shapeContext, numberContext, kinds] = [0, 1, 2, 3, 4];

/** Returns each event as JSON. */
export function unpack(packed: PackedEvents): readonly string[] {
  const unpacker = new Unpacker(packed);
  const events: string[] = [];
  const entries: string[] = [];
  while (events.length < packed.count) {
    const record = unpacker.next();
    if (record.startsWith('{"index":')) entries.push(record);
    else events.push(record.replace(/\{"#":(\d+)\}/g, (_, n: string) => entries[Number(n)] ?? ""));
  }
  return events;
}

class Unpacker {
  readonly #packed: PackedEvents;
  readonly #decoder: Decoder;
  readonly #latest = new Map<string, number>();
  readonly #inFlight: Flight[] = [];
  readonly #successors = new Map<number, number[]>();
  #last = 0;

  constructor(packed: PackedEvents) {
    this.#packed = packed;
    this.#decoder = new Decoder(packed.data);
  }

  next(): string {
    this.#last = this.#shape(this.#situation());
    const { parts = [], slots = [] } = this.#packed.shapes[this.#last] ?? {};
    const numbers = this.#numbers(slots);
    this.#track(numbers);
    return parts.map((part, i) => `${part}${numbers[i]?.[1] ?? ""}`).join("");
  }

  #situation(): number {
    const due = this.#decoder.get(dueContext + kinds * this.#last) - 1;
    const [flight] = due < 0 ? [] : this.#inFlight.splice(due, 1);
    if (flight === undefined) return 2 * this.#last;
    for (const [field, value] of flight.numbers) {
      if (field !== "seq" && field !== "id") this.#latest.set(field, value);
    }
    this.#latest.set("at", flight.arrives).set("message", flight.id);
    return 2 * flight.shape + 1;
  }

  #shape(situation: number): number {
    const known = this.#successors.get(situation) ?? [];
    const rank = this.#decoder.get(rankContext + kinds * situation) - 1;
    const [shape = 0] = rank < 0 ? [this.#decoder.get(shapeContext)] : known.splice(rank, 1);
    known.unshift(shape);
    this.#successors.set(situation, known);
    return shape;
  }

  #numbers(slots: readonly number[]): Numbers {
    let trend = 0;
    return slots.map((slot) => {
      const field = this.#packed.fields[slot] ?? "";
      const predicted = this.#value(field === "arrives" || field === "deadline" ? "at" : field);
      const difference = this.#decoder.getSigned(numberContext + kinds * (5 * slot + trend + 2));
      this.#latest.set(field, predicted + difference);
      trend = Math.max(-2, Math.min(2, difference));
      return [field, predicted + difference];
    });
  }

  #track(numbers: Numbers): void {
    const inFlight = this.#inFlight;
    while ((inFlight[0]?.arrives ?? Infinity) < this.#value("at")) inFlight.shift();
    const arrives = numbers.find(([field]) => field === "arrives")?.[1];
    if (arrives === undefined) return;
    let at = inFlight.length;
    while ((inFlight[at - 1]?.arrives ?? -Infinity) > arrives) at--;
    inFlight.splice(at, 0, { id: this.#value("id"), arrives, shape: this.#last, numbers });
  }

  #value(field: string): number {
    return this.#latest.get(field) ?? 0;
  }
}
