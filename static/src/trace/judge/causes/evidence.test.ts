// A finding claims no more than the trace shows, and names both mistakes if two would look the same.

import assert from "node:assert/strict";
import test from "node:test";

import { Lab, reportOf } from "../../../testkit/lab-traces";
import type { Fields, Run } from "./support.test";
import {
  a,
  after,
  agreed,
  applies,
  b,
  c,
  committed,
  compacted,
  entry,
  entryOf,
  finds,
  last,
  many,
  noAgreement,
  noLeader,
  refused,
  replicated,
  timedOut,
} from "./support.test";

/** The tracer can't read this state. */
const unread = (lab: Lab, ...unknown: readonly string[]): Lab => lab.say(0, { unknown });

// Inferred state.

const overwritten =
  (command?: string): Run =>
  (lab) => {
    replicated(unread(lab, "log", "commit")).say(0, applies(1, "a"));
    // S1's inferred log begins after entry 1, and gets a guess for that entry.
    lab.elect(2, 2).append(2, 2, { entries: [entry("x", 2)] });
    lab.say(1, applies(1, command));
  };
finds("an inferred log doesn't make two applies differ", undefined, overwritten("a"));
finds("an apply without a command isn't filled in from an inferred log", undefined, overwritten());
finds("two logged commands still differ", undefined, overwritten("x"), "commandsDiffer");

const twoSenders: Run = (lab) => unread(lab, "role").elect(0, 1).append(0, 1).append(1, 1);
finds("a leader that is only inferred violates nothing", undefined, twoSenders);

finds("a late request doesn't make its sender leader again", undefined, (lab) => {
  unread(lab, "role")
    .elect(0, 1)
    .say(0, { log: [a] })
    .elect(1, 2);
  lab.call("AppendEntries", 0, 2, after(1), { success: false });
  lab.say(1, { log: [entry("x", 2)] }).append(1, 2, { entries: [entry("x", 2)] }, { log: [entry("x", 2)] });
});

test("a server that sends only snapshots has won its election", () => {
  const snapshot = { term: 1, lastIncludedIndex: 2, lastIncludedTerm: 1 };
  const run: Run = (lab) =>
    unread(lab, "role", "log")
      .campaign(0, 1)
      .repeat(15, () => lab.call("InstallSnapshot", 0, 1, snapshot, {}));
  assert.equal(entryOf(run, noAgreement).findings[0]?.code, "snapshotRepeated");
});

const allWin: Run = (lab) => {
  for (const server of [0, 1]) lab.say(server, { role: "candidate", term: 1, votedFor: server });
  for (const server of [0, 1]) lab.call("RequestVote", server, 1 - server, { term: 1 }, { voteGranted: false });
  for (const server of [0, 1]) lab.call("AppendEntries", server, 2, after(0, 0));
};
finds("candidates lead without votes", "term 1 has 2 (>1) leaders", allWin, "*winMinority", "winMinority");
finds("a candidate's new term is traced only when it wins", undefined, (lab) =>
  lab
    .say(0, { role: "candidate" })
    .call("RequestVote", 0, 1, { term: 1 }, { term: 1, voteGranted: true }, { term: 1, votedFor: 0 })
    .say(0, { role: "leader", term: 1, votedFor: 0 }),
);
test("two leaders aren't ruled out if the trace can't show a leader", () => {
  assert.deepEqual(entryOf(allWin, "no").findings[0]?.notes, []);
  assert.equal(entryOf(agreed, "no").findings[0]?.notes?.at(-1)?.code, "endsSafely");
  assert.equal(entryOf(agreed, "apply error: no").findings[0]?.notes?.at(-1)?.code, "endState");
});

// Saves.

const voted = { term: 1, votedFor: 0, lastIndex: 0 };
finds("the only saved state is what a restart found", undefined, (lab) => {
  lab.elect(0, 1).say(1, { crash: true }).say(1, { start: true, restart: true });
  lab.say(1, { term: 1, votedFor: 0, log: [], saved: voted }).elect(0, 2);
});
finds(
  "a follower whose log isn't traced is not told to persist an entry that it may never have stored",
  undefined,
  (lab) => {
    const saved = { term: 1, votedFor: 0, saved: voted };
    const bare = new Lab().print("=== RUN   TestIt");
    for (const server of [0, 1]) bare.say(server, { start: true, traced: true }).say(server, saved);
    bare.call("AppendEntries", 0, 1, { ...after(0, 0), entries: [a] }, { success: true });
    bare.call("AppendEntries", 0, 1, { ...after(0, 0), entries: [a] }, { success: true });
    lab.lines.splice(0, Infinity, ...bare.lines);
  },
);

test("a test that never ends gets a warning, and the exit status of a clean trace", () => {
  const lab = agreed(new Lab().startTraced("TestIt")).print("12:00:00 the tester gives up");
  const { outcome, headline } = reportOf(lab.text);
  assert.deepEqual([outcome, headline.key], ["clean", "ui.trace.verdict.unfinished"]);
  assert.equal(reportOf(lab.end("TestIt").text).headline.key, "ui.trace.verdict.clean");
});

// Unexported fields.

const lowerCase = (lab: Lab, field: string, type: string): Lab =>
  lab.print(`labgob error: lower-case field ${field} of ${type} in RPC or persist/snapshot will break your Raft`);
finds(
  "an unused field doesn't explain a term of 0",
  "term is 0, but should be at least 1",
  (lab) => {
    lowerCase(lab, "lastLogTerm", "RequestVoteArgs").elect(0, 1);
    for (const to of [1, 2, 0]) lab.call("AppendEntries", 0, to, after(0, 0), undefined, { role: "follower", term: 0 });
  },
  "*zeroesTerm",
  "termFalls",
  "zeroesTerm",
);
finds(
  "the same field matters once a candidate has entries",
  noLeader,
  (lab) => refused(replicated(lowerCase(lab, "lastLogTerm", "RequestVoteArgs")), 1, 2, 2, last(1, 1)),
  "*unexportedField",
);

// Hangs.

const dump = (state: string, ...calls: readonly string[]): string =>
  [timedOut, "", `goroutine 5 [${state}]:`, ...calls.flatMap((call) => [`${call}(0x1)`, "\traft/raft.go:9 +0x1"])]
    .concat("created by lab/raft.Make in goroutine 6", "\traft/raft.go:8 +0x1")
    .join("\n");
const backUp = "lab/raft.(*Raft).backUp";
finds("a loop never ends", dump("runnable", backUp), agreed, "*goesSilent < stillRunning");
finds("a goroutine waits", dump("select", backUp), agreed, "*goesSilent");
finds("a goroutine can't send", dump("chan send", backUp), agreed, "*goesSilent (blockedSending)");
const locks = "lab/raft.(*Raft).lastIndex";
finds("a helper takes the lock", dump("sync.Mutex.Lock", locks, backUp), agreed, "*goesSilent (blockedLocking)");
finds("a goroutine queues for the lock", dump("sync.Mutex.Lock", locks), agreed, "*goesSilent");
finds("a goroutine has just woken up", dump("runnable", "time.Sleep", backUp), agreed, "*goesSilent");

// Heartbeats with prevLogIndex 0.

finds(
  "each heartbeat resets nextIndex",
  "too many RPC bytes; got 500000, expected 150000",
  (lab) =>
    replicated(lab).repeat(4, () => {
      lab.say(0, { nextIndex: [0, 2, 2] }).append(0, 1);
      lab.say(0, { nextIndex: [0, 1, 1] }).append(0, 1, { entries: [a] });
    }),
  "*tooMuchTraffic < successLowersNext (heartbeatPause)",
);
const blank =
  (leaderCommit: number): Run =>
  (lab) =>
    agreed(lab)
      .say(0, applies(1, "a"))
      .repeat(15, () => lab.append(0, 1, { leaderCommit }));
finds("heartbeats carry nothing", noAgreement, blank(0), "*commitNotSent < blankHeartbeat");
finds(
  "heartbeats cover no entry",
  noAgreement,
  blank(1),
  "*commitNotLearned < blankHeartbeat",
  "commitNotLearned < blankHeartbeat",
);
finds(
  "a heartbeat commits a stale entry",
  undefined,
  (lab) => {
    lab
      .elect(1, 1)
      .say(1, { log: [a] })
      .cut(1)
      .elect(0, 2);
    const log = [entry("x", 2)];
    lab.say(0, { log }).append(0, 2, { entries: log }, { log }).say(0, { commit: 1 }).cut();
    const follows = { role: "follower", term: 2, votedFor: null, commit: 1 };
    lab.call("AppendEntries", 0, 1, { ...after(0, 0), term: 2, leaderCommit: 1 }, { success: true }, follows);
  },
  "commitUnverified < blankHeartbeat",
);

// Applies and snapshots.

finds(
  "CommandIndex is commitIndex",
  "apply error: server 0 apply out of order 3",
  (lab) => committed(lab, [a, b, c]).say(0, applies(3, "a")),
  "*appliedUnexpected < appliesWrongEntry",
);
finds(
  "another server's apply shows the wrong CommandIndex",
  "apply error: server 1 apply out of order 3",
  (lab) => committed(unread(lab, "log")).say(0, applies(1, "a")).say(1, applies(3, "a")),
  "*appliedUnexpected < appliesWrongEntry",
);
const restartsWithSnapshot = (lab: Lab, state: Fields = compacted(9)): Lab =>
  committed(lab, many(9))
    .say(1, { crash: true })
    .say(1, { start: true, restart: true })
    .say(1, { term: 1, votedFor: 0, ...state });
const panic = (error: string, ...calls: readonly string[]): string =>
  [`panic: ${error}`, "", "goroutine 7 [running]:"]
    .concat(calls.flatMap((call) => [`lab/${call}(0x1)`, "\traft/raft.go:9 +0x1"]))
    .join("\n");
finds(
  "a handler applies from 0 after a restart",
  panic("runtime error: slice bounds out of range [-9:]", "raft.(*Raft).commitAll", "labrpc.(*Service).dispatch"),
  (lab) => restartsWithSnapshot(lab).call("AppendEntries", 0, 1, after(9)),
  "*panics < restartsAtZero",
);
finds(
  "the program checks the position itself",
  panic("bad position -8", "raft.(*Raft).applier"),
  restartsWithSnapshot,
  "*panics < appliesInSnapshot",
);
const nilPointer = "runtime error: invalid memory address or nil pointer dereference";
const sendsFrom =
  (nextIndex: number): Run =>
  (lab) =>
    committed(lab)
      .say(0, { ...compacted(2), log: [c] })
      .say(0, { nextIndex: [0, 3, nextIndex] });
const inLeader = panic(nilPointer, "raft.(*Raft).replicate");
finds("a leader looks up a compacted entry", inLeader, sendsFrom(2), "*panics < nextInSnapshot");
finds("a nil pointer has nothing to do with nextIndex", inLeader, sendsFrom(3), "*panics");
finds(
  "a follower looks up an entry that it lacks",
  panic(nilPointer, "raft.(*Raft).AppendEntries", "labrpc.(*Service).dispatch"),
  (lab) => committed(lab.cut(2)).cut().call("AppendEntries", 0, 2, after(3)),
  "*panics < prevPastLog",
);
finds(
  "a follower rejects what follows the snapshot that it was sent",
  noAgreement,
  (lab) =>
    committed(unread(lab, "log").cut(2))
      .say(0, { applied: 3 })
      .cut()
      .repeat(15, () => {
        lab.call("InstallSnapshot", 0, 2, { term: 1, lastIncludedIndex: 2, lastIncludedTerm: 1 }, {});
        lab.call("AppendEntries", 0, 2, { ...after(2), entries: [c] }, { success: false });
      }),
  "*snapshotRepeated < rejectsAfterSnapshot",
);

finds(
  "trimming keeps one entry too many",
  "apply error: commit index=3 server=1 b != server=0 c",
  (lab) =>
    committed(lab)
      .say(0, { applied: 3 })
      .say(1, { commit: 2, applied: 2 })
      .say(1, { ...compacted(2), log: [b, c] })
      .say(1, { commit: 3, ...applies(3, "b") }),
  "*snapshotShiftsLog",
  "*appliedOther",
  "entriesDiffer",
);
finds(
  "trimming drops an entry that is then replaced",
  "apply error: commit index=3 server=1 x != server=0 c",
  (lab) => {
    committed(lab).say(0, { applied: 3 }).say(1, { commit: 2, applied: 2 }).say(1, compacted(2));
    lab.say(1, applies(3, "x"));
  },
  "*snapshotDropsTail",
  "*commandsDiffer",
);
finds(
  "short logs take too much space",
  "Log size too large",
  (lab) => committed(lab, many(9)).say(0, { applied: 9 }).say(0, compacted(9)),
  "*stateTooLarge",
);
/** S1 has a stale entry 1, and applies a command there while it handles the new leader's request. */
const appliesInHandler =
  (request: Fields, command: string): Run =>
  (lab) => {
    const log = [entry("x", 2)];
    lab
      .elect(1, 1)
      .say(1, { log: [a] })
      .cut(1)
      .elect(0, 2);
    lab
      .say(0, { log })
      .append(0, 2, { entries: log }, { log })
      .say(0, { commit: 1, ...applies(1, "x") });
    lab.cut().say(1, { role: "follower", term: 2, votedFor: null });
    lab.call("AppendEntries", 0, 1, { ...request, term: 2, leaderCommit: 1 }, undefined, applies(1, command));
  };
finds(
  "the tester exits before the trace shows a wrong commit",
  "apply error: commit index=1 server=1 a != server=0 x",
  appliesInHandler(after(1, 2), "a"),
  "*commitUnverified",
  "*appliedDiffer",
);
finds(
  "the tester has its own words for a wrong apply",
  "mismatch",
  appliesInHandler(after(1, 2), "a"),
  "*commitUnverified",
  "*appliedDiffer",
);
finds(
  "a handler applies the right entry before the trace shows its log",
  undefined,
  appliesInHandler({ ...after(0, 0), entries: [entry("x", 2)] }, "x"),
);

// Votes.

const refusals =
  (isRecorded: boolean): Run =>
  (lab) =>
    unread(lab, "log").repeat(
      6,
      (i) => refused(lab, i % 3, (i + 1) % 3, i + 1, {}, isRecorded ? { votedFor: i % 3 } : {}),
      400,
    );
finds("logs are empty before the first leader", noLeader, refusals(false), "*votesDenied < voteRefused");
finds(
  "the replies show that a voter hasn't voted",
  noLeader,
  (lab) => refusals(false)(unread(lab, "votedFor")),
  "*votesDenied < voteRefused",
);
finds("a voter records the vote that it refuses", noLeader, refusals(true), "*votesDenied < voteNotReplied");
