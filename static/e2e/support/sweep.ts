// CI tries a fixed sample of each long sweep. `make sweep` sets SWEEP=all to try everything, and SWEEP_SEED to vary the choices.

import { createHash } from "node:crypto";
import { firstSeed, isFullSweep } from "../../src/testkit/sweep";

export { isFullSweep };

export const seed: number = firstSeed(1);

/** A number from 0 up to 1 that depends only on the name and the seed. Adding a case therefore doesn't reshuffle the others. */
export function rank(name: string): number {
  return createHash("sha256").update(`${seed} ${name}`).digest().readUInt32BE() / 2 ** 32;
}

/** Picks that many of the names, or all of them in a full sweep. Another `salt` gives another pick. */
export function sample<T extends string>(names: readonly T[], size: number, salt = ""): readonly T[] {
  if (isFullSweep) return names;
  return [...names].sort((a, b) => rank(salt + a) - rank(salt + b)).slice(0, size);
}

/** Deals the cases out like cards, and returns one hand. In a full sweep, every hand has all of them. */
export function dealt<T>(cases: readonly T[], hand: number, hands: number): readonly T[] {
  return cases.filter((_, i) => isFullSweep || (i + seed) % hands === hand);
}
