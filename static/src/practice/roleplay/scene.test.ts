import assert from "node:assert/strict";
import test from "node:test";

import type { Scene } from "./scene";
import { columnsOf, isComplete, submitted, toggled } from "./scene";

const peers = [
  { server: "S2", match: 0, next: 3 },
  { server: "S3", match: 1, next: 2 },
];
const leading = { you: "S1", servers: 3, state: { role: "leader", log: [1, 2], peers } } as const;
const reply = { type: "AppendEntriesReply", from: "S3", index: 2 };

test("an answer is complete only once every part of it is selected", () => {
  for (const ask of ["vote", "commit", "learn", "progress", "save", "restart", "ballot", "propose"] as const) {
    assert.equal(isComplete({ ...leading, ask }, {}), false, ask);
  }
  assert.equal(isComplete({ ...leading, ask: "progress" }, { match: 0 }), false);
  assert.equal(isComplete({ ...leading, ask: "progress" }, { match: 0, next: 1 }), true);
  assert.equal(isComplete({ ...leading, ask: "save" }, { keep: [] }), true);
  assert.equal(isComplete({ ...leading, ask: "append" }, { delete: [2] }), false);
  assert.equal(isComplete({ ...leading, ask: "propose" }, { choice: "propose" }), false);
  assert.equal(isComplete({ ...leading, ask: "propose" }, { choice: "wait" }), true);
});

test("a selection in the picture is only submitted with the choice that uses it", () => {
  assert.deepEqual(submitted({ choice: "accept", delete: [3, 2] }), { choice: "accept", delete: [3, 2] });
  assert.deepEqual(submitted({ choice: "accept", delete: toggled([3], 3) }), { choice: "accept" });
  assert.deepEqual(submitted({ choice: "reject", delete: [3] }), { choice: "reject" });
  assert.deepEqual(submitted({ choice: "propose", value: "b" }), { choice: "propose", value: "b" });
  assert.deepEqual(submitted({ choice: "wait", value: "b" }), { choice: "wait" });
});

test("there is a column for every index that a message mentions or a learner can pick", () => {
  assert.deepEqual(columnsOf({ ...leading, ask: "progress", message: reply }), [0, 1, 2, 3]);
  assert.deepEqual(columnsOf({ ...leading, ask: "commit", message: reply }), [0, 1, 2]);
  const behind: Scene = {
    ask: "append",
    you: "S2",
    servers: 3,
    state: { role: "follower", log: [1] },
    message: { type: "AppendEntries", from: "S1", index: 2, entries: [2, 2] },
  };
  assert.deepEqual(columnsOf(behind), [1, 2, 3, 4]);
});
