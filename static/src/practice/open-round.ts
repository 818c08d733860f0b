// The round that a learner is in the middle of. The browser remembers it for the day.

import { recall, remember } from "../browser/storage";
import type { Of } from "../wire/json";
import { checked, list, number, record, text } from "../wire/json";
import type { Exercise } from "./api";
import { answer, exerciseID } from "./api";
import type { Result } from "./follow-up";
import { result } from "./follow-up";
import { dayOf } from "./schedule";
import { isFinished } from "./sitting";

/** Without an `id`, the round is between two exercises. `mastered` lists the ideas that were mastered when it began. */
const openRound = record(
  { page: text, day: number, answers: list(answer) },
  { id: exerciseID, results: list(result), mastered: list(text) },
);

export function recallRound(key: string, page: string): Of<typeof openRound> | undefined {
  const saved = checked(recall(key), openRound);
  return saved?.page === page && saved.day === dayOf(Date.now()) ? saved : undefined;
}

export function rememberRound(
  key: string,
  round: { readonly page: string; readonly results: readonly Result[]; readonly mastered?: readonly string[] },
  exercise: Exercise,
  answers: readonly unknown[],
): void {
  const open = isFinished(exercise) ? { answers: [] } : { id: exercise.id, answers };
  remember(key, JSON.stringify({ ...round, day: dayOf(Date.now()), ...open }));
}
