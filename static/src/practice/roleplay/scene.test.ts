import assert from "node:assert/strict";
import test from "node:test";

import type { Message, Scene, State } from "./scene";
import { columnsOf, isComplete, stateAfter, submitted, toggled } from "./scene";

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

test("a wrong answer changes the picture as the learner decided", () => {
  const after = (ask: Scene["ask"], state: State, message: Partial<Message>, choice: string, right = state): State => {
    const scene = { ask, you: "S1", servers: 5, state, message: { type: "", from: "S2", ...message } };
    return stateAfter(scene, { choice }, right);
  };
  const voter: State = { role: "follower", currentTerm: 2, votedFor: "S3" };
  assert.equal(after("vote", voter, { term: 2 }, "grant").votedFor, "S2");
  const granted = { ...voter, currentTerm: 3, votedFor: "S2" };
  assert.deepEqual(after("vote", voter, { term: 3 }, "refuse", granted), { role: "follower", currentTerm: 3 });

  const candidate: State = { role: "candidate", currentTerm: 2, votes: ["S1"] };
  const staleVote = { type: "RequestVoteReply", ok: true, term: 1 };
  assert.deepEqual(after("role", candidate, staleVote, "leader"), { ...candidate, role: "leader" });

  const acceptor: State = { role: "acceptor", promised: 23 };
  const proposal = { ballot: 12, value: "b" };
  assert.equal(after("prepare", acceptor, { ballot: 12 }, "promise").promised, 12);
  assert.deepEqual(after("accept", acceptor, { ballot: 12, proposal }, "accept"), { ...acceptor, accepted: proposal });
});
