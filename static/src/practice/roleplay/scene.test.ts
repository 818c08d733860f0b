import assert from "node:assert/strict";
import test from "node:test";

import type { Scene } from "./scene";
import { choosing, columnsOf, toggled, untouched } from "./scene";

const peers = [
  { server: "S2", match: 0, next: 3 },
  { server: "S3", match: 1, next: 2 },
];
const leading = { you: "S1", servers: 3, state: { role: "leader", log: [1, 2], peers } } as const;
const reply = { type: "AppendEntriesReply", from: "S3", index: 2 };

test("an untouched answer leaves the sender's progress and the commit index as they are", () => {
  assert.deepEqual(untouched({ ...leading, ask: "progress", message: reply }), { match: 1, next: 2 });
  assert.deepEqual(untouched({ ...leading, ask: "commit", message: reply }), { commit: 0 });
});

test("a selection in the picture is only submitted with the choice that uses it", () => {
  assert.deepEqual(choosing("accept", { delete: [3, 2] }), { choice: "accept", delete: [3, 2] });
  assert.deepEqual(choosing("accept", { delete: toggled([3], 3) }), { choice: "accept" });
  assert.deepEqual(choosing("reject", { delete: [3] }), { choice: "reject" });
  assert.deepEqual(choosing("propose", { value: "b" }), { choice: "propose", value: "b" });
  assert.deepEqual(choosing("wait", { value: "b" }), { choice: "wait" });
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
