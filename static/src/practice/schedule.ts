// Decides what to ask next, and what the learner has mastered. Everything is a pure function of their attempts.

import type { Attempt } from "../lesson/saved-practice";
import type { ExerciseID } from "./api";

export type Idea = { readonly id: string; readonly top: number };
export type Status = "new" | "learning" | "due" | "mastered";

/** A missed exercise, and the day on which it comes back. */
export type Review = { readonly id: ExerciseID; readonly idea: string; readonly due: number };

/** How many days a missed exercise waits before each review. A wrong answer starts over. */
const reviewGaps = [1, 3];
const rightsToLevelUp = 2;
const rightsToMaster = 3;
/** How many ideas a beginner's exercises are drawn from, at least. */
const smallestMix = 4;

/** The learner's calendar day, as a number. `at` is in ms since 1970. */
export function dayOf(at: number): number {
  return Math.floor((at - new Date(at).getTimezoneOffset() * 60_000) / 86_400_000);
}

export function keyOf({ kind, level, seed }: ExerciseID): string {
  return `${kind} ${level} ${seed}`;
}

/** The missed exercises that are still to come back, the earliest first. */
export function reviews(attempts: readonly Attempt[]): readonly Review[] {
  const open = new Map<string, Review & { readonly passed: number }>();
  for (const { idea, right, at, ...id } of attempts) {
    const before = open.get(keyOf(id));
    if (right && (before === undefined || dayOf(at) < before.due)) continue;
    const passed = right ? (before?.passed ?? 0) + 1 : 0;
    const gap = reviewGaps[passed];
    if (gap === undefined) open.delete(keyOf(id));
    else open.set(keyOf(id), { id, idea, passed, due: dayOf(at) + gap });
  }
  return [...open.values()].sort((a, b) => a.due - b.due);
}

/** A learner who has seen an exercise may just remember its answer, so only first attempts show what they know. */
function firstAttempts(attempts: readonly Attempt[]): readonly Attempt[] {
  const seen = new Set<string>();
  return attempts.filter((attempt) => !seen.has(keyOf(attempt)) && seen.add(keyOf(attempt)));
}

/** Goes up after two right answers in a row and down after a wrong one, which settles where about 70% are right. */
export function levelAfter(attempts: readonly Attempt[], top: number): number {
  let level = 1;
  let rights = 0;
  for (const attempt of firstAttempts(attempts)) {
    rights = attempt.right ? rights + 1 : 0;
    // An exam asks above the learner's level. Such an exercise can only raise it.
    if (attempt.right) level = Math.max(level, attempt.level);
    else if (attempt.level <= level) level = Math.max(1, level - 1);
    if (rights === rightsToLevelUp) [level, rights] = [level + 1, 0];
    level = Math.min(level, top);
  }
  return level;
}

export function attemptsOn(attempts: readonly Attempt[], idea: string): readonly Attempt[] {
  return attempts.filter((attempt) => attempt.idea === idea);
}

export function isMastered(attempts: readonly Attempt[], { id, top }: Idea): boolean {
  const last = firstAttempts(attemptsOn(attempts, id)).slice(-rightsToMaster);
  return last.length === rightsToMaster && last.every(({ right }) => right) && last.some(({ level }) => level >= top);
}

export function statusOf(attempts: readonly Attempt[], idea: Idea, now: number): Status {
  const own = attemptsOn(attempts, idea.id);
  if (own.length === 0) return "new";
  if (reviews(own).some(({ due }) => due <= dayOf(now))) return "due";
  return isMastered(own, idea) ? "mastered" : "learning";
}

/** The review to ask now, if any. Reviews alternate with new exercises, so that a backlog doesn't fill a whole sitting. */
export function dueReview(
  attempts: readonly Attempt[],
  now: number,
  asked: readonly ExerciseID[],
): ExerciseID | undefined {
  const all = reviews(attempts);
  const keys = asked.map(keyOf);
  const previous = attempts.filter((attempt) => keyOf(attempt) === keys[keys.length - 1]);
  if (previous.some(({ at }) => dayOf(at) < dayOf(now))) return undefined;
  return all.find(({ id, due }) => due <= dayOf(now) && !keys.includes(keyOf(id)))?.id;
}

/**
 * The ideas to mix: those that the learner has met in a lesson or in practice, topped up in the order of the course.
 * Someone who hasn't started the course has come to test themselves, and gets all of them.
 */
export function ideasToMix<T extends Idea>(
  ideas: readonly T[],
  studied: (idea: T) => boolean,
  attempts: readonly Attempt[],
): readonly T[] {
  if (!ideas.some(studied)) return ideas;
  const met = ideas.filter((idea) => studied(idea) || attemptsOn(attempts, idea.id).length > 0);
  const more = ideas.filter((idea) => !met.includes(idea)).slice(0, Math.max(0, smallestMix - met.length));
  return [...met, ...more];
}

/** Draws an idea other than the last one. An idea that is in progress comes up most often. `random` is from 0 to 1. */
export function drawIdea<T extends Idea>(
  ideas: readonly T[],
  attempts: readonly Attempt[],
  last: string | undefined,
  random: number,
): T | undefined {
  const others = ideas.length > 1 ? ideas.filter(({ id }) => id !== last) : ideas;
  const tickets = others.flatMap((idea) => {
    const weight = isMastered(attempts, idea) ? 1 : attemptsOn(attempts, idea.id).length === 0 ? 4 : 6;
    return Array.from({ length: weight }, () => idea);
  });
  return tickets[Math.floor(random * tickets.length)];
}
