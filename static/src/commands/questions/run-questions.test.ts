import assert from "node:assert/strict";
import test from "node:test";

import type { Event } from "../../wire/protocol";
import { questionOf } from "./event-question";
import { askOperation } from "./run-questions";

test("refusals, removed entries and reads can be asked about", () => {
  const vote: Event = { seq: 5, at: 7, kind: "vote", server: "S1", for: "S2", term: 2, granted: false };
  assert.deepEqual(questionOf(vote), { ask: "vote", event: 5, at: 7 });
  assert.equal(questionOf({ ...vote, granted: true }), undefined);
  assert.deepEqual(questionOf({ seq: 6, at: 7, kind: "truncate", server: "S1", fromIndex: 3 }), { ask: "gone", server: "S1", index: 3, at: 7 });
  const read: Event = { seq: 8, at: 9, kind: "invoke", client: "C1", id: 1, serial: 1, op: "read", key: "x", value: "" };
  assert.deepEqual(questionOf(read), { ask: "read", event: 8, at: 9 });
  assert.equal(questionOf(undefined), undefined);
});

test("what a client wrote can be asked about as long as it lasts, and when it ends, by its event or by itself", () => {
  const waiting = { id: 3, op: "cas", key: "x", value: "" };
  assert.deepEqual(questionOf({ seq: 7, at: 8, kind: "waiting", ...waiting }), { ask: "write", event: 7, at: 8 });
  assert.deepEqual(askOperation(waiting), { ask: "write", operation: 3 });
  const invoke: Event = { seq: 8, at: 9, kind: "invoke", client: "C1", id: 3, serial: 1, op: "cas", key: "x", value: "" };
  assert.deepEqual(questionOf(invoke), { ask: "write", event: 8, at: 9 });
  assert.deepEqual(questionOf({ ...invoke, kind: "retry", reason: "timeout" }), { ask: "write", event: 8, at: 9 });
  assert.deepEqual(questionOf({ ...invoke, kind: "return", reason: "unknown" }), { ask: "write", event: 8, at: 9 });
  assert.deepEqual(questionOf({ ...invoke, kind: "return", reason: "ok" }), { ask: "write", event: 8, at: 9 });
  const operation = { client: "C1", id: 3, serial: 1, op: "cas", key: "x", value: "", invoked: 9 };
  assert.deepEqual(askOperation(operation), { ask: "write", operation: 3 });
  assert.deepEqual(askOperation({ ...operation, op: "read" }), { ask: "read", operation: 3 });
});

const disk = { hardState: { currentTerm: 2 }, lastIndex: 3 };
const held = { lastIncludedIndex: 3, lastIncludedTerm: 1, config: { voters: ["S1"] } };

test("a crash can be asked about the first entry that it lost, and no other crash", () => {
  const crashed: Event = { seq: 5, at: 7, kind: "crashed", server: "S1", ...disk, fromIndex: 4, entries: [], lost: 2 };
  assert.deepEqual(questionOf(crashed), { ask: "gone", server: "S1", index: 4, at: 7 });
  assert.equal(questionOf({ ...crashed, lost: 0 }), undefined, "all was on disk");
  assert.deepEqual(questionOf({ ...crashed, fromIndex: 2 }), { ask: "gone", server: "S1", index: 2, at: 7 }, "the disk has another entry there");
  assert.deepEqual(questionOf({ ...crashed, fromIndex: 1 }), { ask: "gone", server: "S1", index: 4, at: 7 }, "its snapshot was not on disk either");
});

test("a lost disk can be asked about its last entry, unless its log was empty", () => {
  const wiped: Event = { seq: 5, at: 7, kind: "wiped", server: "S1", ...disk };
  assert.deepEqual(questionOf(wiped), { ask: "gone", server: "S1", index: 3, at: 7 });
  assert.deepEqual(questionOf({ ...wiped, snapshot: { ...held, lastIncludedIndex: 2 } }), { ask: "gone", server: "S1", index: 3, at: 7 });
  assert.equal(questionOf({ ...wiped, lastIndex: 0 }), undefined);
  assert.equal(questionOf({ ...wiped, snapshot: held }), undefined, "a snapshot was all that it held");
});

test("a snapshot can be asked about the last entry that it stands for, by its term", () => {
  for (const kind of ["snapshot", "installed"] as const) {
    assert.deepEqual(questionOf({ seq: 5, at: 7, kind, server: "S1", ...held }), { ask: "gone", server: "S1", index: 3, term: 1, at: 7 });
  }
});
