// Requests and replies that contradict a role or a term, and elections that heartbeats should have prevented.

import assert from "node:assert/strict";
import test from "node:test";

import type { Fields, Run } from "./support.test";
import { a, after, beats, entryOf, finds, noAgreement } from "./support.test";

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
finds("a heartbeat doesn't reset the timer", "no", thenS1Wins(beats(100), 40), "needlessElection < heartbeatIgnored");
finds(
  "a snapshot doesn't reset the timer",
  "no",
  thenS1Wins((lab) => {
    beats(100)(lab);
    lab.call("InstallSnapshot", 0, 1, { term: 1, lastIncludedIndex: 0, lastIncludedTerm: 0 }, {});
  }, 40),
  "needlessElection < snapshotLeavesTimer",
);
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
/** S0's next request arrives at S1, whose handler runs only after S1 has started an election. */
const handledLate: Run = (lab) => {
  lab.say(0, { send: { type: "AppendEntries", to: 1, id: 7, term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [] } });
  lab.say(1, { receive: { type: "AppendEntries", from: 0, id: 7 } }).wait(20);
  lab.say(1, { role: "candidate", term: 2, votedFor: 1 });
  lab.say(1, { send: { type: "AppendEntriesReply", to: 0, id: 7, term: 2, success: false } });
  lab.elect(1, 2).append(1, 2);
};
finds(
  "a heartbeat that wasn't handled yet doesn't hide a vote that left the timer running",
  "no",
  (lab) => handledLate(lab.elect(0, 1)),
  "needlessElection < voteLeavesTimer",
);
finds("a heartbeat that wasn't handled yet isn't blamed", "no", (lab) => {
  beats(100)(lab.elect(0, 1));
  handledLate(lab.wait(300));
});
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

finds("a refusal that sets votedFor is no reason to reset the timer", "no", (lab) => {
  lab.elect(0, 1).append(0, 1).cut(0).wait(400).say(2, { role: "candidate", term: 2, votedFor: 2 }).cut().wait(100);
  lab.call("RequestVote", 2, 0, { term: 2 }, { voteGranted: true }, { role: "follower", term: 2, votedFor: 2 });
  lab.call("RequestVote", 2, 1, { term: 2 }, { voteGranted: false }, { term: 2, votedFor: 2 });
  lab.say(2, { role: "leader" }).wait(20).elect(1, 3);
});
finds(
  "a leader deposes itself with its own heartbeat",
  "no",
  thenS1Wins(
    (lab) => lab.append(0, 1).call("AppendEntries", 0, 0, after(0, 0), { success: true }, { role: "follower" }),
    400,
  ),
  "needlessElection < sendsToItself",
);
finds(
  "prompt requests with entries don't show that heartbeats are held up",
  "no",
  thenS1Wins((lab) => {
    lab.say(0, { log: [a] }).repeat(3, () => lab.append(0, 1, { entries: [a] }, { log: [a] }));
    lab.cut(2).append(0, 1, after(1));
  }, 400),
);
finds(
  "a follower doesn't adopt the leader's term",
  "servers disagree on term",
  (lab) => lab.cut(2).elect(0, 1).cut().call("AppendEntries", 0, 2, after(0, 0), { term: 0, success: true }),
  "*ignoreTerm",
);
finds("the leader changes twice at the end of a long wait", "no", (lab) => {
  lab.elect(0, 1).repeat(80, () => lab.append(0, 1));
  lab.wait(400).elect(1, 2).append(1, 2).wait(400).elect(2, 3);
});
