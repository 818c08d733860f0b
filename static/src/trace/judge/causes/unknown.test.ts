// State that the trace doesn't show for certain.

import assert from "node:assert/strict";
import test from "node:test";

import { Lab, reportOf } from "../../../testkit/lab-traces";
import { a, after, b, brief, entry, entryOf, replicated } from "./support.test";

test("state that the tracer takes back accuses nobody, even earlier in the run", () => {
  const run = (unknown?: readonly string[]) =>
    entryOf((lab) => replicated(lab).say(1, { commit: 5 }).say(1, { unknown }), undefined);
  assert.deepEqual(run().findings.map(brief), ["commitBeyondLog"]);
  for (const unknown of ["commit", "log", "indexes"]) {
    assert.deepEqual(run([unknown]).findings, [], unknown);
    assert.ok(run([unknown]).gaps.includes("stateUnread"), unknown);
  }
  assert.deepEqual(run(["commit"]).gaps, ["stateUnread", "commitUnread"]);
  assert.deepEqual(run(["indexes"]).gaps, ["stateUnread", "logUnread", "commitUnread"]);
});

test("a follower isn't blamed for requests that contradict the leader's own log", () => {
  const { findings, gaps } = entryOf((lab) => replicated(lab).append(0, 1, after(1, 7)), undefined);
  assert.deepEqual([findings, gaps], [[], ["logsDisagree"]]);
});

test("a log can be cut before an entry that has no command", () => {
  const lab = new Lab().start("TestIt").say(0, { term: 2, log: [a, b] });
  lab.say(0, { first: 3, log: [1] }).say(0, { first: 2, log: [entry("x", 2)] });
  assert.deepEqual(reportOf(lab.end("TestIt").text).entries[0]?.findings, []);
});

test("a former leader's heartbeat reply is checked, too", () => {
  const lab = new Lab()
    .start("TestIt")
    .elect(2, 1)
    .cut(2)
    .say(2, { log: [a] })
    .append(2, 1, { entries: [a] });
  lab
    .elect(0, 2)
    .say(0, { log: [entry("x", 2)] })
    .cut();
  lab.call("AppendEntries", 0, 2, { ...after(1, 2), term: 2 }, { success: true }, { role: "follower", term: 2 });
  assert.deepEqual(reportOf(lab.end("TestIt").text).entries[0]?.findings.map(brief), ["heartbeatUnchecked"]);
});

test("a leader that is cut off is no reason to reset a timer", () => {
  const lab = replicated(new Lab().start("TestIt")).cut(0).say(1, { timer: true });
  for (const term of [2, 3, 4]) {
    lab.wait(300).say(2, { role: "candidate", term, votedFor: 2 });
    lab.call("RequestVote", 2, 1, { term }, { voteGranted: false }, { term, votedFor: null }, { timer: true });
  }
  assert.deepEqual(reportOf(lab.end("TestIt").text).entries[0]?.findings.map(brief), ["eagerTimer"]);
});
