// Programs that hang or panic.

import assert from "node:assert/strict";
import test from "node:test";

import type { Lab } from "../../../testkit/lab-traces";
import type { Fields } from "./support.test";
import {
  a,
  after,
  agreed,
  applies,
  committed,
  compacted,
  entryOf,
  finds,
  last,
  many,
  noAgreement,
  replicated,
  timedOut,
} from "./support.test";

// Hangs.

finds(
  "all servers hang where the service takes a snapshot",
  timedOut,
  (lab) => committed(lab, many(10)).say(0, applies(9, "c9")),
  "*goesSilent < applyBlocks",
);
finds(
  "a leader calls with its lock held, and nothing else is blamed",
  noAgreement,
  (lab) => {
    replicated(lab).say(0, { locked: true, send: { type: "AppendEntries", to: 2, ...after(1) } });
    lab.repeat(
      5,
      (i) => lab.say(1, { role: "candidate", term: i + 2, votedFor: 1 }).call("RequestVote", 1, 0, { term: i + 2 }),
      400,
    );
  },
  "*stopsReplying < lockedDuringCall (firstUnanswered)",
);

finds(
  "a call with the lock held returns in the end",
  noAgreement,
  (lab) =>
    agreed(lab)
      .cut(2)
      .say(0, { locked: true, send: { type: "AppendEntries", to: 2, ...after(1) } })
      .wait(400)
      .append(0, 1, after(1)),
  "*lockedDuringCall",
);

// Panics.

function panic(error: string, ...calls: readonly string[]): string {
  const frames = ["panic({0x1, 0x2})", ...calls.map((call) => `lab/${call}(0xc0, {0x1})`)];
  const stack = frames.flatMap((frame, i) => [frame, `\t/lab/raft/raft.go:${10 + i} +0x1d`]);
  return [`panic: runtime error: index out of range ${error}`, "", "goroutine 7 [running]:", ...stack].join("\n");
}
const inHandler = (error: string): string => panic(error, "raft.(*Raft).termAt", "labrpc.(*Service).dispatch");
const inLeader = (error: string): string => panic(error, "raft.(*Raft).replicate");
const withSnapshot = (lab: Lab, server: number): Lab =>
  committed(lab).say(server, { commit: 3 }).say(server, compacted(3));
const hits = (lab: Lab, type: string, request: Fields): Lab => lab.call(type, 0, 2, request);
finds(
  "prevLogIndex is past the log",
  inHandler("[3] with length 1"),
  (lab) => hits(committed(lab.cut(2)).cut(), "AppendEntries", after(3)),
  "*panics < prevPastLog",
);
finds(
  "prevLogIndex is in the snapshot",
  inHandler("[-2]"),
  (lab) => hits(withSnapshot(lab, 2), "AppendEntries", after(1)),
  "*panics < prevInSnapshot",
);
finds(
  "a voter indexes its log with the candidate's index",
  inHandler("[3] with length 1"),
  (lab) => hits(committed(lab.cut(2)).cut(), "RequestVote", { term: 1, ...last(3, 1) }),
  "*panics < voteReadsPastLog",
);
finds(
  "a panic that the request doesn't explain",
  inHandler("[9] with length 4"),
  (lab) => hits(committed(lab), "AppendEntries", after(3)),
  "*panics (handling logEnds)",
);
finds(
  "nextIndex is in the snapshot",
  inLeader("[-3]"),
  (lab) => withSnapshot(lab, 0).say(0, { nextIndex: [4, 4, 1] }),
  "*panics < nextInSnapshot",
);
finds(
  "nextIndex is past the log",
  inLeader("[6] with length 4"),
  (lab) => committed(lab).say(0, { nextIndex: [4, 4, 7] }),
  "*panics < nextOutOfRange",
);
finds(
  "the leader backs up past the start",
  inLeader("[-1]"),
  (lab) => committed(lab).call("AppendEntries", 0, 2, after(0, 0), { success: false }),
  "*panics < backsUpPastStart",
);
finds(
  "the applier reads the snapshot",
  panic("[-2]", "raft.(*Raft).applier"),
  (lab) => withSnapshot(lab, 1),
  "*panics < appliesInSnapshot",
);
finds(
  "an empty log has no last entry",
  panic("[-1]", "raft.(*Raft).lastTerm"),
  (lab) => lab.campaign(0, 1),
  "*panics < emptyLog",
);
test("a panic is placed in the program's own code", () => {
  const { fields } = entryOf((lab) => committed(lab), inLeader("[-1]")).findings[0] ?? {};
  assert.deepEqual([fields?.["name"], fields?.["place"]], ["replicate", "raft.go:11"]);
});

const panicIn = (position: number, ...calls: readonly string[]): string =>
  [`panic: runtime error: index out of range [${position}]`, "", "goroutine 7 [running]:"]
    .concat(calls.flatMap((call) => [`${call}(0x1)`, "\traft/raft.go:10 +0x1"]))
    .join("\n");
const restarts = (lab: Lab): Lab =>
  replicated(lab, many(9)).say(1, { commit: 9, applied: 9 }).say(1, { crash: true }).say(1, { start: true });
const inCommitLoop = panicIn(-8, "raft.(*Raft).commitLoop");
finds("a restarted server reads from index 1", inCommitLoop, restarts, "*panics < restartsAtZero");
finds("the restart is long past", inCommitLoop, (lab) => restarts(lab).wait(5000).append(0, 1), "*panics");
finds(
  "a leader sends its placeholder",
  panicIn(-1, "raft.(*Raft).AppendEntries", "labrpc.(*Service).dispatch"),
  (lab) => lab.elect(0, 1).call("AppendEntries", 0, 1, { ...after(0, -1), entries: [{ term: 0 }] }),
  "*panics < sendsPlaceholder",
);

finds(
  "a negative position that no nextIndex fits",
  inLeader("[-30]"),
  (lab) => withSnapshot(lab, 0).say(0, { nextIndex: [4, 4, 1] }),
  "*panics",
);
finds(
  "the search for a conflicting term runs off the log",
  inHandler("[-1]"),
  (lab) => hits(committed(lab).elect(0, 2), "AppendEntries", { term: 2, prevLogIndex: 3, prevLogTerm: 2 }),
  "*panics < searchesPastStart",
);
finds(
  "entries are compared past the end of the log",
  inHandler("[1] with length 1"),
  (lab) => hits(committed(lab.cut(2)).cut(), "AppendEntries", { ...after(0, 0), entries: [a] }),
  "*panics < entriesPastLog",
);
finds(
  "a snapshot is past the end of the log",
  inHandler("[3] with length 1"),
  (lab) => hits(committed(lab.cut(2)).cut(), "InstallSnapshot", { term: 1, lastIncludedIndex: 3 }),
  "*panics < snapshotPastLog",
);
finds(
  "a snapshot is older than the follower's",
  inHandler("[-2]"),
  (lab) => hits(withSnapshot(lab, 2), "InstallSnapshot", { term: 1, lastIncludedIndex: 1 }),
  "*panics < snapshotOutdated",
);
const withTail = (lab: Lab, log: readonly Fields[]): Lab =>
  committed(lab, many(10))
    .say(0, { applied: 9 })
    .say(0, { ...compacted(9), log });
finds(
  "a log index is used as a position",
  inLeader("[10] with length 2"),
  (lab) => withTail(lab, many(1, 10)),
  "*panics < indexAsPosition",
);
finds(
  "a log index is used as a position after a restart",
  inLeader("[10] with length 2"),
  (lab) =>
    withTail(lab, many(1, 10))
      .say(0, { start: true, restart: true, traced: true })
      .say(0, { term: 1, votedFor: 0, ...compacted(9), log: many(1, 10) }),
  "*panics < offsetNotRestored",
);
finds(
  "Snapshot discards the whole log",
  panic("[1] with length 1", "raft.(*Raft).applier"),
  (lab) => withTail(lab, []),
  "*panics < snapshotDropsTail",
  "leaderRemoves",
);
finds(
  "the commit rule reads before the log",
  panic("[-2]", "raft.(*Raft).advanceCommit"),
  (lab) =>
    replicated(lab)
      .say(0, { nextIndex: [2, 1, 1] })
      .say(0, { nextIndex: [2, 2, 1], matchIndex: [0, 1, 0] }),
  "*panics < commitRuleReadsBelow",
);
finds(
  "the leader follows a hint off the log",
  inLeader("[-2]"),
  (lab) => committed(lab.cut(2)).cut().call("AppendEntries", 0, 2, after(3), { success: false }),
  "*panics < backsUpBelow",
);
finds(
  "a lock is released twice",
  panicIn(0, "sync.(*Mutex).Unlock", "raft.(*Raft).ticker").replace(
    /.*/,
    "fatal error: sync: unlock of unlocked mutex",
  ),
  agreed,
  "*panics < unlockedTwice",
);

/** A timeout's list of goroutines, the last of which is in these calls. */
const dump = (...calls: readonly string[]): string =>
  [timedOut, "", "goroutine 5 [sleep]:", "lab/raft.(*Raft).ticker(0x1)", "\traft/raft.go:9 +0x1"]
    .concat("created by lab/raft.Make in goroutine 6", "\traft/raft.go:8 +0x1", "", "goroutine 6 [chan send]:")
    .concat(calls.flatMap((call) => [`lab/raft.${call}(0x1)`, "\traft/raft.go:10 +0x1"]))
    .join("\n");
finds(
  "Make blocks on applyCh",
  dump("(*Raft).restore", "Make", "(*config).start1"),
  restarts,
  "*makeBlocks",
  "goesSilent (lastReceived)",
);
finds("a goroutine that Make started blocks", dump("Make.func1"), restarts, "*goesSilent (lastReceived)");
finds(
  "the log is compared past the end of the entries",
  inHandler("[1] with length 1"),
  (lab) => hits(committed(lab), "AppendEntries", { ...after(0, 0), entries: [a] }),
  "*panics < logPastEntries",
);
const twoUnanswered =
  (ms: number) =>
  (lab: Lab): Lab => {
    lab.elect(0, 1).repeat(2, (i) => lab.call("RequestVote", i + 1, 0, { term: 0 }), 1);
    return lab.wait(ms).say(1, { timer: true });
  };
finds(
  "two requests stay unanswered until the end",
  "no",
  twoUnanswered(1500),
  "*stopsReplying (lastReceived firstUnanswered)",
);
finds("two requests have only just arrived", "no", twoUnanswered(50));
