// Why no leader is elected.

import assert from "node:assert/strict";
import test from "node:test";

import { Lab, reportOf } from "../../../testkit/lab-traces";
import type { Fields, Run } from "./support.test";
import { a, after, agreed, b, entry, finds, last, noAgreement, noLeader, refused, replicated } from "./support.test";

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
  "a candidate keeps its own vote in a rival's term, and isn't taken for a rival",
  noLeader,
  (lab) =>
    lab.cut(0).repeat(
      12,
      (i) => {
        const [candidate, voter] = i % 2 === 0 ? [1, 2] : [2, 1];
        refused(lab.wait(i * 17), candidate, voter, i + 1, last(0, 0), { role: "candidate", votedFor: voter });
      },
      300,
    ),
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
finds("refusals keep the timer from running out", noLeader, staleCandidate, `*votesDenied ${rightful}`);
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
  `*votesDenied ${rightful}`,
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
