// Each symptom with the different decisions that cause it, and with none. Advice must follow the decision.

import assert from "node:assert/strict";
import test from "node:test";

import { en, zh } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { Lab, reportOf } from "../lab";
import type { Finding } from "../report";
import { unworded } from "../worded";
import { sections, stallSections, unsavedSections } from "./finding";

type Fields = Readonly<Record<string, unknown>>;
type Run = (lab: Lab) => unknown;

const noAgreement = "one(7) failed to reach agreement";
const noLeader = "expected one leader, got none";
const languages = [translator(en, "en"), translator(zh, "zh-Hans")];
const seen = new Set<string>();

function entryOf(run: Run, failure: string | undefined) {
  const lab = new Lab().startTraced("TestIt");
  run(lab);
  const isFatal = /^(?:panic|apply error): |nil snapshot/.test(failure ?? "");
  const { text } = isFatal ? lab.print(failure ?? "", "exit status 2") : lab.end("TestIt", failure);
  return reportOf(text).entries[0] ?? assert.fail();
}

/** A finding as "code < cause (notes)", with a star if it failed the test. */
function brief({ failedTest, code, cause, notes = [] }: Finding): string {
  const noted = notes.length === 0 ? "" : ` (${notes.map((note) => note.code).join(" ")})`;
  return `${failedTest ? "*" : ""}${code}${cause ? ` < ${cause.code}` : ""}${noted}`;
}

function finds(name: string, failure: string | undefined, run: Run, ...want: readonly string[]): void {
  test(name, () => {
    const { findings } = entryOf(run, failure);
    assert.deepEqual([...new Set(findings.map(brief))], want);
    assert.deepEqual(
      findings.flatMap((finding) => unworded(finding, languages)),
      [],
    );
    for (const { code, cause } of findings) seen.add(code).add(cause?.code ?? code);
  });
}

const entry = (command: string, term = 1): Fields => ({ term, command });
const [a, b, c] = [entry("a"), entry("b"), entry("c")];
const after = (prevLogIndex: number, prevLogTerm = 1): Fields => ({ term: 1, prevLogIndex, prevLogTerm, entries: [] });
const applies = (index: number, command?: string): Fields => ({ apply: { index, command } });
const many = (count: number, from = 1): Fields[] => Array.from({ length: count }, (_, i) => entry(`c${from + i}`));
const compacted = (index: number): Fields => ({ snapshot: { index, term: 1 }, first: index + 1, log: [] });

/** S0 leads term 1, and has copied these entries to the connected followers. */
const replicated = (lab: Lab, log = [a]): Lab =>
  lab.elect(0, 1).say(0, { log }).append(0, 1, { entries: log }, { log });

const agreed = (lab: Lab): Lab => replicated(lab).say(0, { commit: 1, applied: 1 });

/** A candidate asks one voter, which moves to the candidate's term and refuses. */
function refused(lab: Lab, from: number, to: number, term: number, last: Fields, voter: Fields = {}): Lab {
  const state = { role: "follower", term, votedFor: null, ...voter };
  lab.say(from, { role: "candidate", term, votedFor: from });
  return lab.call("RequestVote", from, to, { term, ...last }, { voteGranted: false }, state);
}
const last = (lastLogIndex: number, lastLogTerm: number): Fields => ({ lastLogIndex, lastLogTerm });

// Elections.

/** S1 and S2 have the same log and no leader, and take turns to campaign. */
const inTurns =
  (request: Fields, voter: (candidate: number) => Fields = () => ({})): Run =>
  (lab) => {
    agreed(lab).cut(0).wait(1000);
    lab.repeat(8, (i) => refused(lab, 1 + (i % 2), 2 - (i % 2), i + 2, request, voter(1 + (i % 2))), 400);
  };
finds("an equal log is refused", noLeader, inTurns(last(1, 1)), "*votesDenied < voteRefused");
finds("a request understates the log", noLeader, inTurns(last(1, 0)), "*votesDenied < requestMisstatesLog");
finds(
  "a vote outlives its term",
  noLeader,
  (lab) =>
    agreed(lab)
      .cut(0)
      .repeat(8, (i) => refused(lab, 1, 2, i + 2, last(1, 1), { votedFor: 0 }), 400),
  "*votesDenied < voteKept",
);
finds(
  "a voter stays in its term",
  noLeader,
  (lab) => lab.cut(0).repeat(8, (i) => refused(lab, 1, 2, i + 1, last(0, 0), { term: 0 }), 400),
  "*votesDenied < voteIgnoresTerm",
);
finds(
  "a newer but shorter log is refused",
  noLeader,
  (lab) => {
    lab.cut(0).say(1, { term: 2, log: [entry("x", 2)] });
    lab.say(2, { term: 2, log: [a, b] }).repeat(8, (i) => refused(lab, 1, 2, i + 3, last(1, 2)), 400);
  },
  "*votesDenied < voteRefusedByLength",
);

/** S2's log is behind, and only S1 can win. */
const staleCandidate = (lab: Lab): Lab =>
  agreed(lab.cut(2))
    .cut(0)
    .repeat(8, (i) => refused(lab, 2, 1, i + 2, last(0, 0)), 400);
const rightful = "(refusalsRight refused.behind couldWin)";
finds(
  "refusals keep the timer from running out",
  noLeader,
  staleCandidate,
  `*votesDenied < timerResetByRefusal ${rightful}`,
);
finds(
  "the timer doesn't run even without refusals",
  noLeader,
  (lab) => staleCandidate(lab).wait(2000),
  `*votesDenied < timerStopped ${rightful}`,
);

finds(
  "a former leader's timer may never have been restarted",
  noLeader,
  (lab) =>
    agreed(lab.cut(2))
      .cut(1)
      .repeat(8, (i) => refused(lab, 2, 0, i + 2, last(0, 0)), 400),
  `*votesDenied < exLeaderIdle ${rightful}`,
);
finds(
  "votes never arrive, because a field isn't exported",
  noLeader,
  (lab) =>
    lab
      .print(
        "labgob error: lower-case field voteGranted of RequestVoteReply in RPC or persist/snapshot will break your Raft",
      )
      .repeat(8, (i) => lab.campaign(i % 3, i + 1), 400),
  "*unexportedField",
);

/** All three servers campaign in each term, after these timeouts and this far apart. */
const splits =
  (timeout: (round: number) => number, apart = 0): Run =>
  (lab) => {
    for (let term = 1; term <= 8; term++) {
      lab.wait(timeout(term));
      for (const server of [0, 1, 2]) lab.wait(apart).say(server, { role: "candidate", term, votedFor: server });
      for (const from of [0, 1, 2]) lab.call("RequestVote", from, (from + 1) % 3, { term }, { voteGranted: false });
    }
  };
finds(
  "timeouts hardly differ",
  noLeader,
  splits((round) => 300 + 15 * (round % 2)),
  "*splitVotes < timeoutsAlike",
);
finds(
  "all servers draw the same random timeouts",
  noLeader,
  splits((round) => 300 + 30 * round),
  "*splitVotes < timeoutsInStep",
);
finds(
  "votes split although timeouts are random",
  noLeader,
  splits((round) => 300 + 30 * round, 40),
  "*splitVotes (timeoutsVary refusalsRight refused.voted)",
);
finds(
  "candidates don't reset their timers",
  undefined,
  (lab) => splits(() => 10)(lab),
  "sameTimeouts < campaignLeavesTimer",
);
finds(
  "a candidate waits for a disconnected server",
  noLeader,
  (lab) =>
    lab
      .cut(0)
      .repeat(
        6,
        (i) => lab.say(1, { role: "candidate", term: i + 1, votedFor: 1 }).call("RequestVote", 1, 0, { term: i + 1 }),
        400,
      ),
  "*votesUnanswered < asksInTurn",
);
finds(
  "replies arrive after the next election has begun",
  noLeader,
  (lab) =>
    lab.cut(0).repeat(20, (i) => {
      lab.say(1, { role: "candidate", term: i + 1, votedFor: 1 });
      if (i > 0) lab.say(1, { receive: { type: "RequestVoteReply", from: 2, id: i } });
      lab
        .call("RequestVote", 1, 0, { term: i + 1 })
        .say(1, { send: { type: "RequestVote", to: 2, id: i + 1, term: i + 1 } });
      lab.say(2, { receive: { type: "RequestVote", from: 1, id: i + 1 } }).say(2, { term: i + 1, votedFor: 1 });
      lab.say(2, { send: { type: "RequestVoteReply", to: 1, id: i + 1, voteGranted: true } });
    }),
  "*votesUnanswered < electionsTooShort",
);
finds("no majority is connected", noLeader, (lab) => lab.cut(0, 1).repeat(8, (i) => lab.campaign(i % 3, i + 1), 400));
finds(
  "a candidate repeats its request in the same term",
  noLeader,
  (lab) => {
    for (const server of [0, 1, 2]) lab.say(server, { role: "candidate", term: 1, votedFor: server });
    lab.repeat(12, (i) => lab.call("RequestVote", i % 3, (i + 1) % 3, { term: 1 }, { voteGranted: false }), 400);
  },
  "*noElection (idleCandidate)",
);

// Roles and terms.

const asksLate: Run = (lab) => {
  lab.say(0, { role: "candidate", term: 1, votedFor: 0 }).elect(2, 2);
  lab.call("RequestVote", 0, 1, { term: 2 }, { voteGranted: false });
};
finds("a late request is not a second vote", undefined, asksLate, "asksAsFollower");
test("a decision that differs from Figure 2 is only a warning in a test that passed", () => {
  assert.deepEqual([entryOf(asksLate, undefined).check, entryOf(asksLate, "no").check], ["warnings", "findings"]);
});
finds("a program has no candidate role", undefined, (lab) => {
  lab.say(0, { role: "follower", term: 1, votedFor: null });
  lab.call("RequestVote", 0, 1, { term: 1 }, { voteGranted: true }, { term: 1, votedFor: 0 });
});
const deposed =
  (state: Fields): Run =>
  (lab) => {
    lab.elect(0, 1).say(1, { role: "candidate", term: 2, votedFor: 1 });
    lab.call("RequestVote", 1, 0, { term: 2 }, { voteGranted: true }, { term: 2, votedFor: 1, ...state });
    lab.say(1, { role: "leader" }).append(0, 2, {}, { term: 2 });
  };
finds("a leader adopts a term and stays", "term 2 has 2 (>1) leaders", deposed({}), "*staysLeader");
finds(
  "a follower counts a vote of the term before",
  "term 2 has 2 (>1) leaders",
  (lab) => {
    lab.say(1, { role: "candidate", term: 1, votedFor: 1 }).cut(0).elect(2, 2).cut();
    lab.call("RequestVote", 1, 0, { term: 1 }, { term: 1, voteGranted: true }, { term: 1, votedFor: 1 });
    lab.say(1, { role: "leader" });
  },
  "*countOldVote",
  "*twoLeaders",
);
finds("a winner's role is misread", undefined, (lab) => lab.campaign(0, 1).say(0, { role: "follower" }).append(0, 1));
finds("a former leader sends one more heartbeat", undefined, deposed({ role: "follower" }), "appendsAsFollower");
finds(
  "a leader ignores the term of replies",
  "no",
  (lab) => {
    lab.elect(0, 1).say(1, { term: 5, votedFor: null });
    lab.repeat(5, () => lab.call("AppendEntries", 0, 1, after(0, 0), { term: 5, success: false }));
  },
  "ignoresReplyTerm",
);
finds(
  "a vote for an earlier term",
  "no",
  (lab) => {
    lab.say(1, { term: 3 }).say(0, { role: "candidate", term: 2, votedFor: 0 });
    lab.call("RequestVote", 0, 1, { term: 2 }, { voteGranted: true });
  },
  "voteForOldTerm",
);
finds(
  "a term is copied from an old request",
  undefined,
  (lab) =>
    lab.elect(0, 1).say(1, { term: 2 }).call("AppendEntries", 0, 1, after(0, 0), { success: false }, { term: 1 }),
  "lowersTerm",
  "termFalls",
);
finds("a follower stores its leader in votedFor", undefined, (lab) =>
  lab
    .say(2, { role: "candidate", term: 1, votedFor: 2 })
    .cut(2)
    .elect(0, 1)
    .cut()
    .append(0, 1, {}, { role: "follower", votedFor: 0 }),
);

// Elections that the leader's heartbeats should have prevented.

const thenS1Wins =
  (reign: Run, waited: number): Run =>
  (lab) => {
    reign(lab.elect(0, 1));
    lab.wait(waited).elect(1, 2).append(1, 2);
  };
const beats =
  (ms: number): Run =>
  (lab) =>
    lab.repeat(3, () => lab.append(0, 1), ms);
finds("a heartbeat doesn't reset the timer", "no", thenS1Wins(beats(100), 40), "needlessElection < heartbeatIgnored");
finds(
  "heartbeats are too rare",
  "no",
  (lab) => lab.repeat(4, (i) => lab.elect(i % 2, i + 1).repeat(3, () => lab.append(i % 2, i + 1), 350), 320),
  "*churnDespiteHeartbeats < heartbeatsTooSlow",
);
finds("a timer runs out as a heartbeat arrives", "no", thenS1Wins(beats(100), 1));
finds(
  "a vote doesn't reset the timer",
  "no",
  (lab) => lab.elect(0, 1).append(0, 1).cut(0).wait(400).elect(2, 2).wait(20).elect(1, 3),
  "needlessElection < voteLeavesTimer",
);
finds(
  "the leader waits for a disconnected server",
  noAgreement,
  thenS1Wins((lab) => lab.append(0, 1).cut(2).wait(100).append(0, 1), 400),
  "*needlessElection < waitsForReply",
);
finds(
  "a slow leader isn't waiting for a disconnected server",
  "no",
  thenS1Wins((lab) => lab.append(0, 1).wait(500).append(0, 1).cut(2).wait(500).append(0, 1), 400),
);
finds(
  "the leader steps down in its own term",
  "no",
  thenS1Wins((lab) => lab.append(0, 1).say(0, { role: "follower" }), 400),
  "needlessElection < stepsDownInTerm",
);
finds(
  "a candidate accepts a leader and stays a candidate",
  "no",
  (lab) => {
    lab.say(2, { role: "candidate", term: 1, votedFor: 2 }).cut(2).elect(0, 1).cut();
    beats(100)(lab);
  },
  "staysCandidate",
);

// Commits.

const idles = (lab: Lab): Lab => lab.repeat(15, () => lab.append(0, 1, after(1)));
const progress = (...matchIndex: readonly number[]): Fields => ({ nextIndex: [1, 1, 1], matchIndex });
finds(
  "matchIndex is not updated",
  noAgreement,
  (lab) => idles(replicated(lab).say(0, progress(0, 0, 0))),
  "*neverCommitted < matchNotUpdated (ownTerm)",
);
finds(
  "matchIndex is right and isn't used",
  noAgreement,
  (lab) => idles(replicated(lab).say(0, progress(0, 1, 1))),
  "*neverCommitted < majorityNotCounted (ownTerm)",
);
finds(
  "the stall comes before an earlier mistake that had no effect",
  noAgreement,
  (lab) => idles(replicated(lab).say(1, { votedFor: null })),
  "*neverCommitted < commitRuleSkipped (ownTerm)",
  "forgetVote",
);

const noMajority = "2 committed but no majority";
/** S0 has copied entry 1, and appends entry 2 while it is cut off. */
const alone = (lab: Lab): Lab =>
  replicated(lab)
    .cut(0)
    .say(0, { log: [a, b] });
finds(
  "matchIndex follows the leader's own log",
  noMajority,
  (lab) => alone(lab).say(0, { ...progress(0, 2, 0), commit: 2 }),
  "*commitMinority < matchAhead",
);
finds(
  "a minority is enough",
  noMajority,
  (lab) => alone(lab).say(0, { ...progress(0, 1, 1), commit: 2 }),
  "*commitMinority < minorityCounted",
);
finds(
  "matchIndex is left from an earlier term",
  noMajority,
  (lab) => {
    replicated(lab)
      .campaign(1, 2)
      .say(1, { role: "leader", ...progress(2, 0, 2) });
    lab.say(1, { log: [a, entry("b", 2)], commit: 2 });
  },
  "*commitMinority < matchNotReset",
);
finds(
  "a rejection counts as a copy",
  noMajority,
  (lab) => {
    lab
      .elect(0, 1)
      .append(0, 1)
      .say(0, { log: [a] });
    lab.call("AppendEntries", 0, 1, after(1), { success: false }).say(0, { commit: 1 });
  },
  "*commitMinority < countsRejection",
);
finds(
  "an uncommitted entry is applied",
  noMajority,
  (lab) => alone(lab).say(0, applies(1, "a")).say(0, applies(2, "b")),
  "*appliesUncommitted",
);
finds(
  "leaderCommit is copied past the log",
  undefined,
  (lab) =>
    replicated(lab.cut(2))
      .say(0, { commit: 1 })
      .cut()
      .say(2, { term: 1, log: [] })
      .say(0, { log: [a, b] })
      .call("AppendEntries", 0, 1, { ...after(1), leaderCommit: 2 }, { success: true }, { commit: 2 }),
  "commitUnbounded",
  "commitBeyondLog",
);

// Catching up.

/** S2 has missed entries 1 to 3, and rejects 15 requests. */
const behind =
  (request: (round: number) => Fields, before: Run = () => undefined): Run =>
  (lab) => {
    replicated(lab.cut(2), [a, b, c]).say(0, { commit: 3, applied: 3 }).cut().say(2, { term: 1 });
    before(lab);
    lab.repeat(15, (i) => lab.call("AppendEntries", 0, 2, request(i), { success: false }));
  };
const hasAll: Run = (lab) => lab.say(2, { log: [a, b, c] });
finds(
  "nextIndex doesn't move",
  noAgreement,
  behind(() => after(3)),
  "*followerRejects < nextIndexStuck (rejected.short)",
);
finds(
  "nextIndex is reset",
  noAgreement,
  behind((i) => after(3 - (i % 2))),
  "*followerRejects < nextIndexCycles (rejected.short)",
);
finds(
  "a matching log is rejected",
  noAgreement,
  behind(() => after(3), hasAll),
  "*followerRejects < rejectsMatch",
);
finds(
  "prevLogTerm is wrong",
  noAgreement,
  behind(() => after(3, 0), hasAll),
  "*followerRejects < appendMisstatesLog",
);
finds(
  "the entries start at prevLogIndex",
  noAgreement,
  behind(() => ({ ...after(1), entries: [a, b] })),
  "*followerRejects < entriesMisaligned",
);
finds(
  "no snapshot is sent",
  noAgreement,
  behind(
    () => after(3),
    (lab) => lab.say(0, compacted(3)),
  ),
  "*followerRejects < snapshotNotSent (rejected.short)",
);
finds(
  "the request starts inside the follower's snapshot",
  noAgreement,
  behind(
    () => after(1),
    (lab) => lab.say(2, { log: [a, b, c], commit: 3, applied: 3 }).say(2, compacted(3)),
  ),
  "*followerRejects < behindSnapshot",
);
const snapshots =
  (...changes: readonly Fields[]): Run =>
  (lab) => {
    replicated(lab.cut(2), [a, b, c, entry("d")])
      .say(0, { commit: 4, applied: 4 })
      .cut()
      .say(2, { term: 1 });
    const snapshot = { term: 1, lastIncludedIndex: 3, lastIncludedTerm: 1 };
    lab.repeat(15, () => lab.call("InstallSnapshot", 0, 2, snapshot, {}, ...changes));
  };
finds("a snapshot isn't installed", noAgreement, snapshots(), "*snapshotRepeated < snapshotIgnored");
finds(
  "an installed snapshot is sent again",
  noAgreement,
  snapshots(compacted(3)),
  "*snapshotRepeated < snapshotNotCounted",
);

// What a follower stores.

finds(
  "a repeated request is appended again",
  "no",
  (lab) =>
    replicated(lab).call("AppendEntries", 0, 1, { ...after(0, 0), entries: [a] }, { success: true }, { log: [a, a] }),
  "entriesMisplaced",
);
finds("Start appends on a follower", "no", (lab) => replicated(lab).say(1, { log: [a, b] }), "followerAppends");
finds("a repeated request changes nothing", "no", (lab) => replicated(lab, [a, b]).append(0, 1, { entries: [a] }));
finds(
  "only the first entry is stored",
  "no",
  (lab) =>
    lab
      .elect(0, 1)
      .say(0, { log: [a, b] })
      .append(0, 1, { entries: [a, b] }, { log: [a] }),
  "entriesDropped",
);
finds(
  "a conflicting entry is overwritten in place",
  "no",
  (lab) => {
    const x = entry("x", 2);
    lab
      .say(2, { term: 1, log: [a, b] })
      .cut(2)
      .elect(0, 2)
      .cut()
      .say(0, { log: [x] });
    lab.call(
      "AppendEntries",
      0,
      2,
      { ...after(0, 0), term: 2, entries: [x] },
      { success: true },
      { term: 2, log: [x, b] },
    );
  },
  "keepsTail",
  "entriesFollow",
);
finds(
  "an entry has no term",
  "no",
  (lab) => lab.elect(0, 1).say(0, { first: 1, log: [entry("a", 0)] }),
  "entryWrongTerm",
);

// Applies.

const committed = (lab: Lab, log = [a, b, c]): Lab => replicated(lab, log).say(0, { commit: log.length });
const outOfOrder = (wanted: number, got: number): string =>
  `apply error: server 0 apply out of order, expected index ${wanted}, got ${got}`;
const restarted = (lab: Lab, saved: Fields = {}): Lab =>
  committed(lab, many(10))
    .say(0, { applied: 9, snapshot: { index: 9, term: 1 }, saved })
    .say(0, { crash: true })
    .say(0, { start: true, restart: true })
    .say(0, { commit: 10 });
finds(
  "commands get the wrong index",
  outOfOrder(1, 2),
  (lab) => committed(lab).say(0, applies(2, "a")),
  "*appliedUnexpected < appliesWrongEntry",
);
finds(
  "an entry is skipped",
  outOfOrder(1, 2),
  (lab) => committed(lab).say(0, applies(2, "b")),
  "*appliedUnexpected < entrySkipped",
);
finds(
  "an entry is applied twice",
  outOfOrder(2, 1),
  (lab) => committed(lab).say(0, applies(1, "a")).say(0, applies(1, "a")),
  "*appliedUnexpected < appliedTwice",
);
finds(
  "lastApplied restarts at 0",
  outOfOrder(10, 1),
  (lab) => restarted(lab).say(0, applies(1)),
  "*appliedUnexpected < appliedFromStart",
);
finds(
  "the service finds no snapshot",
  outOfOrder(1, 10),
  (lab) => restarted(lab).say(0, applies(10)),
  "*appliedUnexpected < snapshotNotSaved",
);
finds(
  "a save erases the snapshot",
  outOfOrder(1, 10),
  (lab) => restarted(lab, { snapshot: 0 }).say(0, applies(10)),
  "*appliedUnexpected < unsavedSnapshot",
);
finds(
  "the applier stops one short",
  noAgreement,
  (lab) => committed(lab).say(0, { applied: 2 }).say(0, applies(2, "b")).wait(1200),
  "*neverApplied < lastEntryNotApplied",
);
finds("nothing is applied", noAgreement, (lab) => committed(lab).wait(1200), "*noApplySeen < nothingOnApplyCh");
test("a traced lab is never told what to print", () => {
  assert.deepEqual(entryOf((lab) => committed(lab), undefined).gaps, ["nothingApplied"]);
});
finds(
  "a saved log isn't loaded",
  undefined,
  (lab) =>
    replicated(lab)
      .say(1, { saved: { lastIndex: 1 } })
      .say(1, { crash: true })
      .say(1, { start: true, restart: true })
      .say(1, { log: [] }),
  "logNotSaved < notReloaded",
  "entryNotOnDisk",
);

// Hangs.

const timedOut = "panic: test timed out after 1m0s\n\trunning tests:\n\t\tTestIt (1m0s)";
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

// What only the tester can tell.

const tooMany = "too many RPCs (99) for 1 second of idleness";
finds(
  "heartbeats are too frequent",
  tooMany,
  (lab) => beats(10)(lab.elect(0, 1)),
  "*tooMuchTraffic < heartbeatsTooFast",
);
finds(
  "heartbeats are not the reason",
  tooMany,
  (lab) => beats(100)(lab.elect(0, 1)),
  "*tooMuchTraffic (heartbeatPause)",
);
finds(
  "entries are sent again",
  "too many RPC bytes; got 9, expected 1",
  (lab) => replicated(lab).repeat(3, () => lab.append(0, 1, { entries: [a] })),
  "*tooMuchTraffic < entriesResent",
);
finds(
  "the log is never trimmed",
  "Log size too large",
  (lab) => committed(lab, many(30)).say(0, { applied: 30 }),
  "*logNotTrimmed",
);
const leads = (lab: Lab, args: Fields = {}): Lab => lab.repeat(20, () => lab.append(0, 1, args));
finds("GetState hides the leader", noLeader, (lab) => leads(lab.elect(0, 1)), "*leaderUnseen");
finds("Start appends nothing", noAgreement, (lab) => leads(lab.elect(0, 1)), "*commandNotAppended");
finds(
  "Start returns the wrong index",
  noAgreement,
  (lab) => {
    replicated(lab, [entry("7")]);
    for (const server of [0, 1, 2]) lab.say(server, { commit: 1, ...applies(1, "7") });
    leads(lab, { ...after(1), leaderCommit: 1 });
  },
  "*agreementUnseen",
);

// Unknown state.

test("state that the tracer takes back accuses nobody, even earlier in the run", () => {
  const run = (unknown?: readonly string[]) =>
    entryOf((lab) => replicated(lab).say(1, { commit: 5 }).say(1, { unknown }), undefined);
  assert.deepEqual(run().findings.map(brief), ["commitBeyondLog"]);
  for (const unknown of ["commit", "log", "indexes"]) {
    assert.deepEqual(run([unknown]).findings, [], unknown);
    assert.ok(run([unknown]).gaps.includes("stateUnread"), unknown);
  }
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

// State that the messages contradict.

const asksWithOldLog =
  (voteGranted: boolean, ...then: readonly Fields[]): Run =>
  (lab) => {
    lab.cut(2);
    replicated(lab).cut().say(2, { role: "candidate", term: 2, votedFor: 2 });
    const voter = { role: "follower", term: 2, votedFor: 2 };
    lab.call("RequestVote", 2, 1, { term: 2, ...last(0, 0) }, { voteGranted }, voter);
    for (const change of then) lab.say(1, change);
  };
finds("votedFor is set, and the vote is granted", undefined, asksWithOldLog(true), "voteOlderLog");
finds("votedFor is set, but the vote is refused", undefined, asksWithOldLog(false));
finds("a vote that was never granted is cleared", undefined, asksWithOldLog(false, { votedFor: null }));
finds(
  "a refused candidate uses up the vote",
  noLeader,
  (lab) => {
    lab.cut(2);
    replicated(lab).say(0, { role: "follower", term: 2, votedFor: null }).cut().wait(1000);
    const round = (term: number): void => {
      refused(lab, 2, 1, term, last(0, 0), { votedFor: 2 });
      refused(lab.wait(40 * term), 0, 1, term, last(1, 1), { votedFor: 2 });
    };
    lab.repeat(8, (i) => round(i + 3), 400);
  },
  "*splitVotes < voteWasted",
);
finds(
  "rivals campaign without changing their role",
  noLeader,
  (lab) => {
    const round = (term: number): void => {
      lab.wait(40 * term);
      for (const server of [1, 2]) lab.say(server, { role: "follower", term, votedFor: server });
      for (const from of [1, 2])
        lab.call("RequestVote", from, 3 - from, { term, ...last(0, 0) }, { voteGranted: false });
    };
    lab.cut(0).repeat(8, (i) => round(i + 1), 400);
  },
  "*splitVotes < timeoutsInStep",
);

finds("a RequestVote leaves after its sender has won", noAgreement, (lab) => {
  lab
    .cut(2)
    .elect(0, 1)
    .say(0, { log: [a] })
    .cut();
  lab.say(2, { role: "follower", term: 1, votedFor: null, log: [a] });
  lab.call("RequestVote", 0, 2, { term: 1, ...last(0, 0) }, { voteGranted: false });
});

// Real mistakes that didn't fail the test.

finds(
  "a cleared vote that is never cast again doesn't explain a wrong apply",
  "apply error: commit index=1 server=1 b != server=0 a",
  (lab) => agreed(lab).say(2, { votedFor: null }),
  "forgetVote",
);
finds(
  "a follower rejects a matching log under one leader after another",
  noAgreement,
  (lab) => {
    const reign = (term: number): void => {
      lab.elect(0, term);
      lab.repeat(3, () => lab.call("AppendEntries", 0, 1, { ...after(0, 0), term }, { success: false }));
    };
    lab.cut(2).repeat(10, (i) => reign(i + 1));
  },
  "*followerRejects < rejectsMatch",
  "leaderCampaigns",
);

// Terms that only the messages show.

finds(
  "a voter that rightly refuses stays in its term",
  noLeader,
  (lab) => {
    lab.cut(2);
    agreed(lab).cut(0).wait(1000);
    lab.repeat(8, (i) => refused(lab, 2, 1, i + 2, last(0, 0), { term: 1, votedFor: 0 }), 400);
  },
  "*votesDenied < voteIgnoresTerm",
);

test("without traced state, a voter's next campaign shows whether it adopted the term", () => {
  const causeOf = (step: number): string | undefined => {
    const lab = new Lab().print("=== RUN   TestIt");
    for (const server of [0, 1, 2]) lab.say(server, { start: true, traced: true });
    const ask = (from: number, term: number): Lab =>
      lab.wait(200 + 7 * term).call("RequestVote", from, 3 - from, { term, ...last(0, 0) }, {});
    lab.repeat(8, (i) => [ask(1, 1 + i * (1 + step)), ask(2, 1 + i * (1 + step) + step)]);
    const [finding] = reportOf(lab.end("TestIt", noLeader).text).entries[0]?.findings ?? [];
    return (finding ?? assert.fail()).cause?.code;
  };
  assert.equal(causeOf(0), "voteIgnoresTerm");
  assert.equal(causeOf(1), undefined);
});

const sendsTerm =
  (term: number): Run =>
  (lab) => {
    lab.elect(0, 1).elect(0, 2);
    lab.repeat(3, () => lab.call("AppendEntries", 0, 1, { ...after(0, 0), term }, { success: false }));
  };
finds("a leader leaves the term out of its requests", noAgreement, sendsTerm(0), "*appendMisstatesTerm");
finds("requests from a leader's earlier term leave late", noAgreement, sendsTerm(1));

// More of the tester's own messages.

const nilSnapshot = "2024/01/02 10:00:00 nil snapshot";
const handsOver = (lab: Lab): Lab => agreed(lab).say(2, { apply: { index: 0, snapshot: true } });
finds("a snapshot has no data", nilSnapshot, handsOver, "*snapshotUnusable");
finds("the last snapshot is long past", nilSnapshot, (lab) => handsOver(lab).wait(500).append(0, 1, after(1)));

test("the tester's fatal error fails the test, even if no exit status follows", () => {
  const { text } = handsOver(new Lab().startTraced("TestIt")).print(nilSnapshot);
  assert.equal(reportOf(text).entries[0]?.result, "failed");
});

const lateIndex = "got index 2 but expected 1";
finds("a no-op takes index 1", lateIndex, (lab) => replicated(lab, [entry("noop"), entry("100")]), "*extraEntry");
finds(
  "a no-op at index 1 isn't applied",
  "apply error: server 0 apply out of order 2",
  (lab) => replicated(lab, [entry("noop"), entry("100")]),
  "*extraEntry",
);
finds("the test's command has index 1", lateIndex, (lab) => replicated(lab, [entry("100"), entry("100")]));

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

test("the catalog has no cause that isn't shown above or among the classic mistakes", () => {
  const codes = Object.keys(en).flatMap((key) => /^mistake\.(\w+)\.what$/.exec(key)?.[1] ?? []);
  const elsewhere = { ...sections, ...unsavedSections, ...stallSections, lowersCommit: "" };
  assert.deepEqual(
    codes.filter((code) => !seen.has(code) && !(code in elsewhere)),
    [],
  );
});
