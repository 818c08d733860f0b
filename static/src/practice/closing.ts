// The exercises that close a lesson: which comes next, and when there have been enough.

import type { ExerciseRule } from "../lesson/deck";

const rightsNeeded = 2;

/** How many right answers end the results. */
export function streakOf(results: readonly boolean[]): number {
  return results.length - 1 - results.lastIndexOf(false);
}

/**
 * The rule for the next exercise, or undefined once the learner is done. Exercises with a seed come first, once each.
 * The other rules take turns until two answers in a row are right.
 */
export function nextRule(
  rules: readonly ExerciseRule[],
  asked: number,
  results: readonly boolean[],
): ExerciseRule | undefined {
  const fixed = rules.filter(({ seed }) => seed !== undefined);
  const open = rules.filter(({ seed }) => seed === undefined);
  if (asked < fixed.length) return fixed[asked];
  return streakOf(results) >= rightsNeeded ? undefined : open[(asked - fixed.length) % open.length];
}
