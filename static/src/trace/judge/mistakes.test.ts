// What students' servers say, and what the judge says to that: some lines of a trace for each mistake, and for what only looks like one.

import assert from "node:assert/strict";
import test from "node:test";

import { en, zh } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { Lines } from "../parse/lines";
import { partsOf } from "../parts";
import { sections } from "./finding";
import type { Diagnosis, Mistake } from "./finding";

type Line = { readonly t?: number; readonly server: string; readonly [field: string]: unknown };

/** What a server says of itself, or of what happens to it. */
const says = (server: string, what: object): Line => ({ server, ...what });
const at = (ms: number, ...lines: readonly Line[]): readonly Line[] => lines.map((line) => ({ t: ms * 1000, ...line }));

let ids = 0;
const leaves = (type: string, from: string, to: string, fields: object = {}, id = ++ids): Line => says(from, { send: { type, to, id, ...fields } });
/** A message that leaves, and arrives. */
const passes = (type: string, from: string, to: string, fields: object = {}): readonly Line[] => {
  const line = leaves(type, from, to, fields);
  return [line, says(to, { receive: { type, from, id: ids } })];
};

const starts = ["S1", "S2", "S3"].map((server) => says(server, { start: true, role: "follower", term: 0 }));

/** S1 is elected by S2, after 150 ms. */
const elected = (term = 1): readonly Line[] => [
  says("S1", { role: "candidate", term, votedFor: "S1" }),
  ...passes("RequestVote", "S1", "S2", { term, lastLogIndex: 0, lastLogTerm: 0 }),
  says("S2", { role: "follower", term, votedFor: "S1" }),
  ...passes("RequestVoteReply", "S2", "S1", { term, voteGranted: true }),
  says("S1", { role: "leader" }),
];

/** told prints the lines, one a millisecond where they have no time of their own, and gives what is found in them. */
function found(...trace: readonly (Line | readonly Line[])[]): readonly Diagnosis[] {
  let t = 0;
  const lines = new Lines();
  for (const line of [starts, ...trace].flat()) {
    t = Math.max(t + 1000, line.t ?? 0);
    lines.add(`${JSON.stringify({ ...line, t })}\n`);
  }
  lines.end();
  const parts = partsOf(lines);
  assert.equal(parts.length, 1);
  const recording = parts[0]?.recording ?? assert.fail();
  recording.advance(Infinity);
  recording.conclude();
  return recording.found.flatMap(({ diagnosis }) => diagnosis ?? []);
}

const seen = new Set<Mistake>();

/** tells demands that exactly these are found, by what the page says of them. */
function tells(name: string, trace: readonly (Line | readonly Line[])[], ...sentences: readonly string[]): void {
  test(name, () => {
    const all = found(...trace);
    assert.deepEqual(all.map(({ code, fields }) => translator(en, "en").t(`mistake.${code}.what`, fields)), sentences);
    for (const { code, fields } of all) {
      seen.add(code);
      for (const words of [translator(en, "en"), translator(zh, "zh-Hans")]) assert.doesNotMatch(words.t(`mistake.${code}.what`, fields), /[{}]/);
    }
  });
}

// Votes.

tells(
  "a second vote in a term",
  [says("S3", { term: 1, votedFor: "S1" }), says("S3", { votedFor: "S2" })],
  "S3 votes for S2 in term 1, but it already voted for S1 in that term.",
);
tells("a vote in each term", [says("S3", { term: 1, votedFor: "S1" }), says("S3", { term: 2, votedFor: "S2" })]);
tells(
  "a vote that is forgotten when the server becomes a follower",
  [says("S3", { role: "candidate", term: 1, votedFor: "S3" }), says("S3", { role: "follower", votedFor: null })],
  "S3 voted for S3 in term 1, then cleared its vote in the same term.",
);
tells(
  "a vote for a shorter log",
  [
    says("S2", { term: 1, log: [1, 1] }),
    says("S1", { role: "candidate", term: 2, votedFor: "S1", log: [1] }),
    passes("RequestVote", "S1", "S2", { term: 2, lastLogIndex: 1, lastLogTerm: 1 }),
    says("S2", { term: 2, votedFor: "S1" }),
  ],
  "S2 votes for S1, whose log is behind. The candidate's log ends at index 1 (term 1), while S2's ends at index 2 (term 1).",
);
tells(
  "a late vote of the term before",
  [
    says("S1", { role: "candidate", term: 1, votedFor: "S1" }),
    passes("RequestVote", "S1", "S2", { term: 1 }),
    says("S2", { term: 1, votedFor: "S1" }),
    says("S1", { term: 2, votedFor: "S1" }),
    ["S2", "S3"].map((peer) => leaves("RequestVote", "S1", peer, { term: 2 })),
    passes("RequestVoteReply", "S2", "S1", { term: 1, voteGranted: true }),
    says("S1", { role: "leader" }),
  ],
  "S1 wins term 2 after receiving S2's vote from term 1. It needs 2 votes in term 2, and has only 1.",
);
tells(
  "half of the votes taken for a majority",
  [
    says("S4", { start: true, role: "follower", term: 0 }),
    says("S1", { role: "candidate", term: 1, votedFor: "S1" }),
    ["S2", "S3", "S4"].map((peer) => leaves("RequestVote", "S1", peer, { term: 1 }, 900)),
    says("S2", { receive: { type: "RequestVote", from: "S1", id: 900 } }),
    says("S2", { term: 1, votedFor: "S1" }),
    passes("RequestVoteReply", "S2", "S1", { term: 1, voteGranted: true }),
    says("S1", { role: "leader" }),
  ],
  "S1 becomes the leader of term 1. It needs 3 votes, and has only 2.",
);
tells(
  "a vote that comes when the candidate has found a leader",
  [
    says("S1", { role: "candidate", term: 1, votedFor: "S1" }),
    passes("RequestVote", "S1", "S2", { term: 1 }),
    says("S2", { term: 1, votedFor: "S1" }),
    says("S1", { role: "follower" }),
    passes("RequestVoteReply", "S2", "S1", { term: 1, voteGranted: true }),
    says("S1", { role: "leader" }),
  ],
  "S1 becomes the leader of term 1 after it had already stepped down as a candidate in that term.",
);
tells("a majority", [elected()]);

// Terms.

const beats = (from: string, to: string, fields: object): readonly Line[] => passes("AppendEntries", from, to, { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0, ...fields });

tells(
  "a higher term that changes nothing",
  [elected(3), says("S3", { term: 1 }), beats("S1", "S3", { term: 3 }), passes("AppendEntriesReply", "S3", "S1", { term: 1, success: false })],
  "S3 sees term 3 in a message from S1 but stays in term 1.",
);
tells(
  "a leader that goes on although a follower has told it of a higher term",
  [
    elected(),
    says("S3", { term: 4 }),
    beats("S1", "S3", { term: 1 }),
    passes("AppendEntriesReply", "S3", "S1", { term: 4, success: false }),
    [5, 6].map((term) => [...passes("RequestVote", "S2", "S1", { term }), ...passes("RequestVoteReply", "S1", "S2", { term: 1, voteGranted: false })]).flat(),
  ],
  "S1 sees term 4 in a message from S3 but stays in term 1.",
);
tells(
  "a leader of an older term who is obeyed",
  [elected(), says("S3", { term: 2 }), beats("S1", "S3", { term: 1 }), passes("AppendEntriesReply", "S3", "S1", { term: 2, success: true })],
  "S3 is in term 2 but accepts a request that S1 sent as the leader of term 1.",
);
tells(
  "a log that is cut for a leader of an older term",
  [
    ...[says("S1", { log: [1, 1] }), says("S3", { role: "leader", term: 2, log: [1, 1] }), says("S2", { term: 2, log: [1, 1] })],
    ...[beats("S1", "S2", { term: 1, entries: [1] }), says("S2", { log: [1] }), passes("AppendEntriesReply", "S2", "S1", { term: 2, success: true })],
  ],
  "S2 is in term 2 but accepts a request that S1 sent as the leader of term 1.",
);

// Logs.

tells(
  "a heartbeat that is taken for nothing but a sign of life",
  [
    elected(),
    says("S1", { log: [1] }),
    says("S3", { term: 1, log: [0] }),
    passes("RequestVote", "S3", "S2", { term: 1, lastLogIndex: 0, lastLogTerm: 0 }),
    beats("S1", "S3", { term: 1, prevLogIndex: 1, prevLogTerm: 1 }),
    passes("AppendEntriesReply", "S3", "S1", { term: 1, success: true }),
  ],
  "S3 accepts a heartbeat from S1 even though it's missing the preceding entry (index 1, term 1).",
);
tells(
  "entries that are taken behind another past",
  [
    says("S3", { term: 1, log: [1] }),
    elected(2),
    says("S1", { log: [2, 2] }),
    beats("S1", "S3", { term: 2, prevLogIndex: 1, prevLogTerm: 2, entries: [2] }),
    says("S3", { term: 2 }),
    passes("AppendEntriesReply", "S3", "S1", { term: 2, success: true }),
  ],
  "S3 accepts entries from S1 even though it's missing the preceding entry (index 1, term 2).",
);
tells(
  "an entry of its own that a follower keeps",
  [
    says("S3", { term: 1, log: [1] }),
    elected(2),
    says("S1", { log: [2] }),
    beats("S1", "S3", { term: 2, entries: [2] }),
    says("S3", { term: 2 }),
    passes("AppendEntriesReply", "S3", "S1", { term: 2, success: true }),
  ],
  "S3 acknowledges S1's entry 1 (term 2) but keeps its own entry from term 1 at that index.",
);
tells(
  "a log that is cut for a message that came late",
  [elected(), says("S1", { log: [1, 1] }), says("S2", { log: [1, 1] }), beats("S1", "S2", { term: 1, entries: [1] }), says("S2", { log: [1] })],
  "S2 deletes entry 2 (term 1) even though it matches S1's.",
);
tells("a log that is cut for another entry", [says("S3", { term: 1, log: [1, 1] }), elected(2), says("S1", { log: [2] }), says("S3", { term: 2, log: [2] })]);

const refusals = (...indexes: readonly number[]): readonly Line[] =>
  indexes.flatMap((prevLogIndex) => [...beats("S1", "S3", { term: 1, prevLogIndex, prevLogTerm: 1 }), ...passes("AppendEntriesReply", "S3", "S1", { term: 1, success: false })]);
const behind = [elected(), says("S1", { log: Array.from({ length: 9 }, () => 1) }), says("S3", { term: 1, log: [1] })];

tells(
  "nextIndex that creeps back",
  [...behind, refusals(9, 8, 7, 6)],
  "S1 backs up through S3's log one entry at a time: it takes 3 rejections to move nextIndex from 10 to 7.",
);
tells("nextIndex that leaps back", [...behind, refusals(9), beats("S1", "S3", { term: 1, prevLogIndex: 1, prevLogTerm: 1 })]);
tells(
  "nextIndex that creeps back, where no line tells of messages",
  [...behind, [10, 9, 8, 7].map((next) => says("S1", { nextIndex: { S3: next } }))],
  "S1 backs up through S3's log one entry at a time: it takes 3 rejections to move nextIndex from 10 to 7.",
);

// Commits.

tells(
  "an entry of an old term that is committed by counting",
  [says("S1", { log: [1] }), elected(2), says("S2", { log: [1] }), says("S1", { commit: 1 }), beats("S1", "S2", { term: 2 })],
  "S1, the leader of term 2, commits entry 1 from term 1 by counting replicas. That entry can still be overwritten.",
);
tells("an entry of an old term that is committed with one of the leader's own", [
  ...[says("S1", { log: [1] }), elected(2), says("S1", { log: [1, 2] }), says("S2", { log: [1, 2] })],
  ...[says("S1", { commit: 1 }), says("S1", { commit: 2 }), beats("S1", "S2", { term: 2 })],
]);
tells("an entry of an old term that the leader before has committed", [
  ...[says("S3", { role: "leader", term: 1, log: [1] }), says("S1", { term: 1, log: [1] }), says("S3", { commit: 1 }), says("S3", { crash: true })],
  ...[elected(2), says("S1", { commit: 1 }), beats("S1", "S2", { term: 2 })],
]);
tells(
  "a commitIndex that goes by the end of the log",
  [says("S3", { term: 1, log: [1] }), elected(2), says("S1", { log: [2] }), says("S2", { log: [2] }), says("S1", { commit: 1 }), says("S3", { term: 2, commit: 1 })],
  "S3 treats its entry 1 (term 1) as committed, but S1's entry at that index is from term 2.",
);
const unfounded = [
  ...[says("S3", { term: 1, log: [1] }), elected(2), says("S1", { log: [2] }), says("S2", { log: [2] }), says("S1", { commit: 1 }), says("S3", { term: 2 })],
  ...[beats("S1", "S3", { term: 2, prevLogIndex: 1, prevLogTerm: 2, leaderCommit: 1 }), says("S3", { commit: 1 })],
];
tells(
  "a commitIndex that follows from a heartbeat that is not checked",
  [...unfounded, passes("AppendEntriesReply", "S3", "S1", { term: 2, success: true })],
  "S3 accepts a heartbeat from S1 even though it's missing the preceding entry (index 1, term 2).",
);
tells(
  "a commitIndex that follows a heartbeat that is refused",
  [...unfounded, passes("AppendEntriesReply", "S3", "S1", { term: 2, success: false })],
  "S3 treats its entry 1 (term 1) as committed, but S1's entry at that index is from term 2.",
);
tells(
  "an entry that is committed as soon as it is there",
  [elected(), beats("S1", "S2", { term: 1 }), passes("AppendEntriesReply", "S2", "S1", { term: 1, success: true }), leaves("AppendEntries", "S1", "S3", { term: 1 }), says("S1", { log: [1], commit: 1 })],
  "S1 commits entry 1. That takes 2 copies, and it has at most 1.",
);
tells(
  "entries that are committed by a majority, where no line tells what is sent",
  [elected(), ...[[1], [1, 1]].map((log) => [says("S1", { log }), ...beats("S1", "S2", {}), says("S2", { log }), ...passes("AppendEntriesReply", "S2", "S1"), says("S1", { commit: log.length })])]
    .flat()
    .filter((line) => !("send" in line)),
);
tells(
  "entries that are applied by two threads",
  [says("S2", { term: 1, log: [1, 1, 1], commit: 3 }), [1, 3, 2].map((index) => says("S2", { apply: { index } }))],
  "S2 applies entry 3 after entry 1.",
);

// Disks.

tells(
  "a term that is not saved",
  [elected(3), says("S1", { crash: true }), says("S1", { start: true, role: "follower", term: 0 })],
  "S1 was in term 3, but it restarted in term 0.",
);
tells(
  "a vote that is not saved",
  [elected(), says("S2", { crash: true }), says("S2", { start: true }), says("S2", { term: 1, votedFor: null })],
  "S2 voted for S1 in term 1, but forgot that vote when it restarted.",
);
tells(
  "entries that are not saved",
  [
    ...[elected(), says("S1", { log: [1] }), beats("S1", "S2", { term: 1, entries: [1] }), says("S2", { log: [1] })],
    ...[passes("AppendEntriesReply", "S2", "S1", { term: 1, success: true }), says("S2", { crash: true }), says("S2", { start: true, term: 1, log: [] })],
  ],
  "S2 acknowledged entry 1, but after a restart its log ends at entry 0.",
);
tells(
  "entries that are not saved, by a server that says so only when it gets others",
  [
    ...[elected(), says("S1", { log: [1, 1] }), beats("S1", "S2", { term: 1, entries: [1, 1] }), says("S2", { log: [1, 1] })],
    ...[passes("AppendEntriesReply", "S2", "S1", { term: 1, success: true }), says("S2", { crash: true }), says("S2", { start: true })],
    ...[beats("S1", "S2", { term: 1, entries: [1] }), says("S2", { log: [1] })],
  ],
  "S2 acknowledged entry 2, but after a restart its log ends at entry 1.",
);

const confirmed = [
  ...[elected(), says("S1", { log: [1] }), beats("S1", "S2", { term: 1, entries: [1] }), says("S2", { log: [1] })],
  ...[passes("AppendEntriesReply", "S2", "S1", { term: 1, success: true }), ["S1", "S2"].map((server) => says(server, { crash: true }))],
  ...[says("S3", { role: "leader", term: 2, log: [2] }), says("S2", { start: true }), says("S2", { term: 1, votedFor: "S1", log: [1] })],
];
tells("an entry that a new leader replaces after a restart", [...confirmed, beats("S3", "S2", { term: 2, entries: [2] }), says("S2", { term: 2, votedFor: null, log: [2] })]);
tells("an entry that a new leader replaces after a restart, where no line tells what arrives", [...confirmed, says("S2", { term: 2, votedFor: null, log: [2] })]);
tells(
  "a second vote by a server that still knew the first after its restart",
  [elected(), says("S2", { crash: true }), says("S2", { start: true }), says("S2", { term: 1, votedFor: "S1" }), passes("RequestVote", "S3", "S2", { term: 1 }), says("S2", { votedFor: "S3" }), passes("RequestVoteReply", "S2", "S3", { term: 1, voteGranted: true })],
  "S2 votes for S3 in term 1, but it already voted for S1 in that term.",
);
tells("a restart with all that was promised", [elected(), says("S2", { crash: true }), says("S2", { start: true, role: "follower", term: 1, votedFor: "S1" })]);

// Timers.

const timer = (server: string): Line => says(server, { timer: true });

tells(
  "a timer that clients set anew",
  [
    at(150, ...elected(), ...beats("S1", "S2", { term: 1 })),
    at(200, timer("S2"), says("S1", { crash: true })),
    [2000, 3000, 4000].flatMap((ms) => at(ms, timer("S2"))),
  ],
  "S2 resets its election timer even though it hasn't heard from a leader or granted a vote in 3799 ms.",
);
tells(
  "a timer that refused candidates set anew",
  [
    ...[elected(), beats("S1", "S2", { term: 1 }), timer("S2"), says("S1", { crash: true })],
    ...[20, 40].map((ms) => [
      ...at(ms, ...passes("RequestVote", "S3", "S2", { term: 1 }), timer("S2")),
      ...passes("RequestVoteReply", "S2", "S3", { term: 1, voteGranted: false }),
    ]),
  ],
  "S2 resets its election timer even though it hasn't heard from a leader or granted a vote in 29 ms.",
);
tells("a timer that is set anew by right", [
  ...[elected(), beats("S1", "S2", { term: 1 }), timer("S2"), beats("S1", "S2", { term: 1 }), timer("S2")],
  ...[says("S2", { role: "candidate", term: 2, votedFor: "S2" }), timer("S2"), says("S2", { term: 3, votedFor: "S2" }), timer("S2")],
]);
tells(
  "equal timeouts",
  [1, 2, 3, 4].flatMap((term) => at(term * 200, ...["S1", "S2", "S3"].map((server) => says(server, { role: "candidate", term, votedFor: server })))),
  "Every server times out after exactly 200 ms, so they all campaign at once. The vote splits in 3 consecutive terms.",
);
const impatientFrom = (start: number): readonly Line[] =>
  [1, 3].flatMap((term) => {
    const elects = start + (term - 1) * 1000;
    return [
      ...at(elects, ...elected(term)),
      ...[100, 200, 300, 400].flatMap((ms) => at(elects + ms, ...beats("S1", "S2", { term }))),
      ...at(elects + 480, says("S2", { role: "candidate", term: term + 1, votedFor: "S2" })),
    ];
  });
const impatient = impatientFrom(90);
tells("timeouts that are long, but that heartbeats don't reset", impatientFrom(480));
tells("timeouts where no line tells when heartbeats arrive", impatient.filter((line) => !("receive" in line)));
tells(
  "timeouts that are shorter than heartbeats",
  impatient,
  "S2 times out after 79 ms, but S1 only sends heartbeats every 100 ms.",
);

// What a reply says, and when it is logged.

const asks = (from: string, to: string, term: number, id: number): readonly Line[] => [
  says(from, { role: "candidate", term, votedFor: from }),
  leaves("RequestVote", from, to, { term }, id),
  says(to, { receive: { type: "RequestVote", from, id } }),
];
tells("a vote whose reply is logged in a later term", [
  ...[asks("S1", "S2", 1, 901), says("S2", { term: 1, votedFor: "S1" }), asks("S2", "S3", 2, 902)],
  leaves("RequestVoteReply", "S2", "S1", { voteGranted: true }, 901),
]);
tells(
  "two votes whose replies log no term",
  [
    ...[asks("S1", "S2", 1, 903), asks("S3", "S2", 1, 904), says("S2", { term: 1 })],
    ...[leaves("RequestVoteReply", "S2", "S1", { voteGranted: true }, 903), leaves("RequestVoteReply", "S2", "S3", { voteGranted: true }, 904)],
  ],
  "S2 votes for S3 in term 1, but it already voted for S1 in that term.",
);
tells(
  "an older log, where the request for the vote doesn't log it",
  [says("S1", { term: 1, log: [1, 1] }), says("S2", { term: 2, log: [2] }), asks("S1", "S2", 3, 905), says("S2", { term: 3, votedFor: "S1" })],
  "S2 votes for S1, whose log is behind. The candidate's log ends at index 2 (term 1), while S2's ends at index 1 (term 2).",
);
const acknowledged = [elected(), says("S1", { log: [1] }), beats("S1", "S2", { term: 1, entries: [1] }), passes("AppendEntriesReply", "S2", "S1", { success: true })];
const restarts = [says("S2", { crash: true }), says("S2", { start: true })];
tells(
  "a forgotten persist, where the log is only printed when it is persisted",
  [...acknowledged, restarts, says("S2", { term: 1, votedFor: "S1", log: [] })],
  "S2 acknowledged entry 1, but after a restart its log ends at entry 0.",
);
tells("an entry that a later leader may have replaced before the restart", [
  ...[...acknowledged, beats("S3", "S2", { term: 2, entries: [2] }), restarts, says("S2", { term: 2, log: [] })],
]);

// Snapshots.

const entries = (count: number): readonly object[] => Array.from({ length: count }, (_, i) => ({ term: 1, command: i }));
const applied = (...indexes: readonly number[]): readonly Line[] => indexes.map((index) => says("S2", { apply: { index } }));
const handsOver = (index: number): Line => says("S2", { apply: { snapshot: true, index } });
const installed = [
  ...[elected(), says("S1", { log: entries(4) }), says("S2", { log: entries(3), commit: 1 }), applied(1)],
  ...[passes("InstallSnapshot", "S1", "S2", { term: 1, lastIncludedIndex: 3, lastIncludedTerm: 1 }), says("S2", { first: 3, log: [{ term: 1 }] })],
  ...[passes("InstallSnapshotReply", "S2", "S1"), says("S2", { first: 3, log: [{ term: 1 }, { term: 1, command: 3 }], commit: 4 })],
];
tells("a snapshot, and then the entry after it", [...installed, handsOver(3), applied(4)]);
tells("the entry after a snapshot, where no line shows snapshots being handed over", [...installed, applied(4), at(500, says("S1", { commit: 4 }))]);
tells("the same at the end of a test that passed", [...installed, applied(4), says("S1", { test: { result: "passed" } })]);
tells("the same where only lastApplied is logged", [...installed.filter((line) => !JSON.stringify(line).includes('"apply"')), says("S2", { applied: 4 })]);
tells(
  "a run that ends at the entry after a snapshot",
  [...installed, applied(4)],
  "S2 receives a snapshot, skips from entry 1 to entry 4, and the run ends there. The trace shows no snapshot being handed to the service in between.",
);
tells(
  "an entry before its snapshot",
  [...installed, applied(4), handsOver(3)],
  "S2 applies entry 4 before it hands the leader's snapshot to the service. The service has only reached entry 1.",
);
tells(
  "a snapshot that takes the service back",
  [elected(), says("S2", { log: entries(4), commit: 4 }), applied(1, 2, 3), handsOver(2), applied(4)],
  "S2 has applied through entry 3, then hands the service an older snapshot, through entry 2, and continues with entry 4.",
);

// Locks.

tells(
  "an apply that waits for a lock",
  [
    ...[elected(), says("S1", { log: [1, 1] }), beats("S1", "S2", { term: 1, entries: [1, 1] }), says("S2", { log: [1, 1] })],
    ...[passes("AppendEntriesReply", "S2", "S1", { term: 1, success: true }), says("S1", { commit: 2 }), says("S2", { commit: 2 }), says("S2", { apply: { index: 1 } })],
    ...[100, 200, 300, 400, 500].map((ms) => at(ms, leaves("AppendEntries", "S1", "S2", { term: 1, prevLogIndex: 2, prevLogTerm: 1, entries: [] }))),
  ],
  "S2 knows the log is committed through entry 2, but it hangs after applying entry 1. In 481 ms, it receives 5 requests and answers none.",
);

test("each mistake has been made above, and has advice in both languages", () => {
  const all = Object.keys(sections) as Mistake[];
  assert.deepEqual(all.filter((code) => !seen.has(code)), []);
  for (const code of all) for (const words of [en, zh]) assert.ok(`mistake.${code}.do` in words && `mistake.${code}.what` in words, code);
});
