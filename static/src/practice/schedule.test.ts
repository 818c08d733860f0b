import assert from "node:assert/strict";
import test from "node:test";
import type { Attempt } from "../lesson/saved-practice";
import { dayOf, drawIdea, dueReview, ideasToMix, isMastered, levelAfter, reviews, statusOf } from "./schedule";

const idea = { id: "elections", top: 3 };

/** A local time on the nth day of practice. */
const on = (day: number, hour = 12): number => new Date(2030, 0, 1 + day, hour).getTime();

function attempt(seed: number, right: boolean, at = on(0), level = 1): Attempt {
  return { kind: "who-can-win", level, seed, idea: idea.id, right, at };
}

/** Answers each new exercise at the level that the schedule asks for. "+" is right and "-" is wrong. */
function play(results: string): readonly Attempt[] {
  const attempts: Attempt[] = [];
  for (const result of results) attempts.push(attempt(attempts.length, result === "+", on(0), levelAfter(attempts, 3)));
  return attempts;
}

test("the level goes up after two right answers in a row, and down after a wrong one", () => {
  assert.deepEqual(
    play("+-++++++---+").map(({ level }) => level),
    [1, 1, 1, 1, 2, 2, 3, 3, 3, 2, 1, 1],
  );
  assert.equal(levelAfter(play("++++"), 2), 2, "an idea may have no exercises at the hardest level");
});

test("an exam's exercise above the learner's level can raise it, but not lower it", () => {
  assert.equal(levelAfter([...play("++"), attempt(9, false, on(0), 3)], 3), 2);
  assert.equal(levelAfter([attempt(9, true, on(0), 3)], 3), 3);
});

test("mastery takes three right answers in a row, including a hard one, and a mistake ends it", () => {
  assert.deepEqual(
    ["++++", "+++++", "+++++-", "+++++-++", "+++++-+++"].map((results) => isMastered(play(results), idea)),
    [false, true, false, false, true],
  );
});

test("repeating an exercise changes neither the level nor mastery", () => {
  const repeated = [0, 1, 2, 3].map((day) => attempt(1, day > 0, on(day), 3));
  assert.equal(isMastered(repeated, idea), false);
  assert.equal(levelAfter(repeated, 3), 1);
});

test("a missed exercise comes back the next day, and three days after that", () => {
  const dueIn = (...attempts: Attempt[]): readonly number[] => reviews(attempts).map(({ due }) => due - dayOf(on(0)));
  const missed = attempt(1, false, on(0, 23));
  assert.deepEqual(dueIn(attempt(2, true)), []);
  assert.deepEqual(dueIn(missed), [1]);
  assert.deepEqual(dueIn(missed, attempt(1, true, on(0, 23) + 1)), [1], "copying the answer at once isn't a review");
  assert.deepEqual(dueIn(missed, attempt(1, true, on(2))), [5]);
  assert.deepEqual(dueIn(missed, attempt(1, true, on(1)), attempt(1, false, on(4))), [5]);
  assert.deepEqual(dueIn(missed, attempt(1, true, on(1)), attempt(1, true, on(4))), []);
  assert.deepEqual(
    [on(0, 23), on(1, 0)].map((now) => statusOf([missed], idea, now)),
    ["learning", "due"],
  );
});

test("reviews alternate with new exercises, and a skipped one doesn't return in the same sitting", () => {
  const attempts = [attempt(1, false), attempt(2, false)];
  const id = (seed: number) => ({ kind: "who-can-win", level: 1, seed });
  assert.equal(dueReview(attempts, on(0), []), undefined);
  assert.deepEqual(dueReview(attempts, on(1), []), id(1));
  assert.equal(dueReview(attempts, on(1), [id(1)]), undefined);
  assert.deepEqual(dueReview(attempts, on(1), [id(1), id(77)]), id(2));
  assert.equal(dueReview(attempts, on(1), [id(1), id(77), id(2), id(78)]), undefined);
});

const ideas = [..."abcdefg"].map((id) => ({ id, top: 3 }));

test("the mix follows the course, unless the learner hasn't started it", () => {
  const mix = (studied: string, attempts: readonly Attempt[] = []): string =>
    ideasToMix(ideas, ({ id }) => studied.includes(id), attempts)
      .map(({ id }) => id)
      .sort()
      .join("");
  assert.equal(mix(""), "abcdefg");
  assert.equal(mix("a"), "abcd");
  assert.equal(mix("abcde", [{ ...attempt(1, true), idea: "g" }]), "abcdeg");
});

test("an idea never follows itself, and a mastered one comes up least", () => {
  const attempts = [...play("+++++").map((one) => ({ ...one, idea: "b" })), { ...attempt(99, false), idea: "c" }];
  const drawn = Array.from({ length: 100 }, (_, i) => drawIdea(ideas.slice(0, 4), attempts, "a", i / 100)?.id);
  const [a = 0, b = 0, c = 0, d = 0] = [..."abcd"].map((id) => drawn.filter((one) => one === id).length);
  assert.ok(a === 0 && b > 0 && b < d && d < c, `${[a, b, c, d]}`);
  assert.equal(drawIdea(ideas.slice(0, 1), attempts, "a", 0.5)?.id, "a");
});
