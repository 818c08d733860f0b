// What each read returned, and whether that was stale.

import type { Micros, Operation } from "../../wire/protocol";

/** A read is stale if it misses a write that was acknowledged before the read began, and so returns another value. */
export type ReadResult = { readonly value: string; readonly isStale: boolean };

type Returned = Pick<Operation, "id" | "op" | "key" | "value" | "result" | "index">;

type Written = { readonly index: number; readonly value: string; readonly at: Micros };

export class ReadResults {
  /** The newest acknowledged write of each key. */
  readonly #newest = new Map<string, Written>();
  /** What each open read must not miss, by its ID. */
  readonly #owed = new Map<number, Written>();

  invoked({ id, op, key }: Pick<Operation, "id" | "op" | "key">, at: Micros): void {
    const newest = this.#newest.get(key);
    // A chart that begins with a state takes each of its operations whole, so a write may have ended later.
    if (op === "read" && newest && newest.at <= at) this.#owed.set(id, newest);
  }

  /** Takes every operation that ends. Only a read that succeeded has a result. */
  returned(
    { id, op, key, value, result = "", index = 0 }: Returned,
    outcome: string | undefined,
    at: Micros,
  ): ReadResult | undefined {
    const owed = this.#owed.get(id);
    this.#owed.delete(id);
    if (outcome !== "ok") return undefined;
    if (op === "read")
      return { value: result, isStale: owed !== undefined && owed.index > index && owed.value !== result };
    if (index > (this.#newest.get(key)?.index ?? 0)) this.#newest.set(key, { index, value, at });
    return undefined;
  }
}
