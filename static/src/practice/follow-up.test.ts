import assert from "node:assert/strict";
import { test } from "node:test";

import { eased, followUp, fresh } from "./follow-up";

const id = { kind: "be-voter-v3", level: 2, seed: 4 };
const answers = [{ choice: "grant" }];
const right = { idea: "elections", right: true, template: "a", fingerprint: "1" };
const wrong = { ...right, right: false, missed: { id, answers } };

test("a miss replaces the planned idea or review, and caps the level", () => {
  for (const level of [1, 3]) {
    const next = followUp(fresh({ idea: "reads" }, level, [], "effect-at-reply"), wrong, [wrong]);
    const expected = { ...fresh({ idea: "elections" }, level === 1 ? 1 : 2, [wrong]), missed: { ...id, answers } };
    assert.deepEqual(next, { ...expected, seed: next.seed });
  }
});

test("two misses in a row lead to a different question at a lower level", () => {
  const next = followUp(fresh({ idea: "reads" }, 3, []), wrong, [wrong]);
  assert.equal(eased(next, [wrong]), next);
  assert.equal(eased(next, [wrong, right, wrong]), next);
  const expected = { ...fresh({ idea: "elections" }, 1, [wrong]), seed: next.seed, easier: true };
  assert.deepEqual(eased(next, [wrong, wrong]), expected);
});

test("a worked example isn't asked later", () => {
  const planned = fresh({ kind: "be-voter" }, 3, [right]);
  const next = followUp(planned, right, [{ template: "b", fingerprint: "2" }, right]);
  assert.deepEqual(next, { ...planned, after: ["b", "a"], seen: ["2", "1"] });
});

test("an author's own exercise is asked even after a miss", () => {
  const own = { kind: "who-can-win", level: 3, seed: 17 };
  assert.equal(followUp(own, wrong, [wrong]), own);
});
