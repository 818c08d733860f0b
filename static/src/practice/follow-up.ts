// What a round tells the server about itself, so that the next exercise is new, and is about the last mistake.

import type { Of } from "../wire/json";
import { flag, list, record, text } from "../wire/json";
import type { Fresh, Wanted } from "./api";
import { answer, bankVersion, exerciseID, familyOf, randomSeed } from "./api";

export const result = record(
  { idea: text, right: flag, template: text },
  { fingerprint: text, bug: text, rung: text, missed: record({ id: exerciseID, answers: list(answer) }) },
);
export type Result = Of<typeof result>;

/** An exercise or a worked example that the learner has seen. */
export type Shown = { readonly template?: string; readonly fingerprint?: string };

/** Asks the server for one question that doesn't repeat the round so far. */
export function fresh(
  about: { readonly kind: string } | { readonly idea: string },
  level: number,
  shown: readonly Shown[],
  misconception?: string,
): Fresh & { readonly version: number } {
  return { ...about, level, ...avoiding(shown), misconception, seed: randomSeed(), single: true, version: bankVersion };
}

function avoiding(shown: readonly Shown[]): Pick<Fresh, "after" | "seen"> {
  return {
    after: shown.map(({ template = "" }) => template),
    seen: shown.map(({ fingerprint = "" }) => fingerprint),
  };
}

/** The planned exercise, unless the last one was missed. An exercise that a lesson's author has chosen is always asked. */
export function followUp(planned: Wanted, last: Result | undefined, shown: readonly Shown[]): Wanted {
  if (!("after" in planned)) return planned;
  if (last?.missed === undefined) return { ...planned, ...avoiding(shown) };
  const { id, answers } = last.missed;
  const about = "kind" in planned ? { kind: familyOf(id.kind) } : { idea: last.idea };
  return { ...fresh(about, Math.min(planned.level, id.level), shown), missed: { ...id, answers } };
}

/** After two misses in a row, asks a different question, one level lower. */
export function eased(wanted: Wanted, results: readonly Result[]): Wanted {
  if (!("after" in wanted) || results.at(-2)?.right !== false) return wanted;
  const { missed, ...rest } = wanted;
  return missed ? { ...rest, level: Math.max(1, Math.min(rest.level, missed.level - 1)), easier: true } : wanted;
}
