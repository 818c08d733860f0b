// Each way of being stuck, and next to it the correct behavior under the same faults.

import assert from "node:assert/strict";
import test from "node:test";
import { Lab, reportOf } from "../../../testkit/lab-traces";
import { unworded } from "../../../testkit/worded-findings";
import { en, zh } from "../../../words/catalogue";
import { translator } from "../../../words/i18n";
import { stallSections } from "../finding";

const languages = [translator(en, "en"), translator(zh, "zh-Hans")];

const seen = new Set<string>();

/** finds runs a failing test, and expects exactly these findings. The same run has no stall if it passes. */
function finds(name: string, run: (lab: Lab) => unknown, ...codes: readonly string[]): void {
  test(name, () => {
    const findings = (failure?: string) => {
      const lab = new Lab().start("TestIt");
      run(lab);
      return reportOf(lab.end("TestIt", failure).text).entries.flatMap((entry) => entry.findings);
    };
    const found = findings("one(100) failed to reach agreement");
    assert.deepEqual([...new Set(found.map(({ code }) => code))], codes);
    for (const finding of found) {
      seen.add(finding.code);
      assert.deepEqual(unworded(finding, languages), []);
    }
    assert.deepEqual(
      findings().filter(({ code }) => code in stallSections),
      [],
    );
  });
}

const entry = { term: 1, command: "a" };
const afterEntry = { prevLogIndex: 1, prevLogTerm: 1 };
const commits = { commit: 1, apply: { index: 1, command: "a" } };

/** S0 leads term 1, and has copied one entry to the connected followers. */
const replicated = (lab: Lab): Lab =>
  lab
    .elect(0, 1)
    .say(0, { log: [entry] })
    .append(0, 1, { entries: [entry] }, { log: [entry] });

// Elections.

finds("nobody campaigns", (lab) => lab.wait(5000), "noElection");
finds(
  "the followers don't replace a disconnected leader",
  (lab) => {
    lab.elect(0, 1).append(0, 1).disconnected.add(0);
    lab.repeat(40, () => lab.append(0, 1));
  },
  "noElection",
);
finds("a majority votes in vain", (lab) => lab.repeat(8, (i) => lab.campaign(i % 3, i + 1), 400), "votesIgnored");
finds("all votes are denied", (lab) => lab.repeat(8, (i) => lab.campaign(i % 3, i + 1, false), 400), "votesDenied");
finds(
  "every vote is split",
  (lab) =>
    lab.repeat(
      8,
      (i) => {
        const term = i + 1;
        for (const server of [0, 1, 2]) lab.say(server, { role: "candidate", term, votedFor: server });
        for (const from of [0, 1, 2]) lab.call("RequestVote", from, (from + 1) % 3, { term }, { voteGranted: false });
        lab.wait(i * 20);
      },
      300,
    ),
  "splitVotes",
);
finds(
  "no request arrives",
  (lab) => {
    lab.disconnected.add(0).add(1);
    lab.repeat(8, (i) => lab.campaign(i % 3, i + 1), 400);
  },
  "votesUnanswered",
);
finds("a disconnected server campaigns while the others have a leader", (lab) => {
  lab.elect(0, 1).append(0, 1).disconnected.add(2);
  lab.repeat(15, (i) => lab.append(0, 1).campaign(2, i + 2), 300);
});

// Changes of leader.

finds(
  "leaders send one heartbeat",
  (lab) => lab.repeat(6, (i) => lab.elect(i % 3, i + 1).append(i % 3, i + 1), 400),
  "churnWithoutHeartbeats",
);
finds(
  "followers ignore heartbeats",
  (lab) => lab.repeat(6, (i) => lab.elect(i % 3, i + 1).repeat(4, () => lab.append(i % 3, i + 1)), 10),
  "churnDespiteHeartbeats",
);
finds("the leader times out", (lab) => lab.repeat(6, (i) => lab.elect(0, i + 1), 400), "leaderCampaigns");
finds("no AppendEntries is logged", (lab) => lab.repeat(6, (i) => lab.elect(i % 3, i + 1), 400), "leaderChurn");
finds("each leader is disconnected in turn", (lab) =>
  lab.repeat(8, (i) => {
    const leader = i % 3;
    lab.elect(leader, i + 1).append(leader, i + 1);
    lab.disconnected.add(leader);
    lab.repeat(3, () => lab.append(leader, i + 1)).disconnected.clear();
  }),
);

// Commits.

finds(
  "the leader never commits",
  (lab) => replicated(lab).repeat(20, () => lab.append(0, 1, afterEntry)),
  "neverCommitted",
);
finds("the leader has no majority", (lab) => {
  lab.elect(0, 1).append(0, 1).disconnected.add(1).add(2);
  lab.say(0, { log: [entry] }).repeat(20, () => lab.append(0, 1, { entries: [entry] }));
});
finds("an entry of an earlier term waits for a new one", (lab) =>
  replicated(lab)
    .elect(1, 2)
    .repeat(30, () => lab.append(1, 2, afterEntry)),
);

// Followers.

const behind = (lab: Lab, exchange: () => unknown): Lab => {
  lab.disconnected.add(2);
  replicated(lab).say(0, commits).say(1, commits).disconnected.clear();
  return lab.repeat(20, exchange);
};
const beat = { term: 1, entries: [], leaderCommit: 1 };
finds(
  "the leader doesn't back up",
  (lab) => behind(lab, () => lab.call("AppendEntries", 0, 2, { ...beat, ...afterEntry }, { success: false })),
  "followerRejects",
);
finds(
  "the leader only sends empty heartbeats",
  (lab) => behind(lab, () => lab.call("AppendEntries", 0, 2, { ...beat, prevLogIndex: 0 }, { success: true })),
  "entriesNotSent",
);
finds(
  "the leader sends the same snapshot",
  (lab) => behind(lab, () => lab.call("InstallSnapshot", 0, 2, { term: 1 }, {})),
  "snapshotRepeated",
);
finds(
  "the leader is still backing up at the end",
  (lab) => {
    lab.elect(0, 1).say(0, { log: Array(40).fill(1) });
    lab.repeat(20, (i) =>
      lab.call("AppendEntries", 0, 2, { term: 1, prevLogIndex: 40 - i, prevLogTerm: 1 }, { success: false }),
    );
  },
  "stillBacktracking",
  "slowBacktrack",
);
finds("the follower stays disconnected", (lab) =>
  behind(lab, () => {
    lab.disconnected.add(2);
    lab.append(0, 1, { ...beat, ...afterEntry });
  }),
);
finds(
  "a follower's log never changes, where no AppendEntries is logged",
  (lab) => {
    lab.elect(0, 1);
    for (const server of [0, 1, 2]) lab.say(server, { log: [entry] });
    for (const server of [0, 1]) lab.say(server, { log: [entry, entry], commit: 2, applied: 2 });
    lab.wait(4000);
  },
  "neverCatchesUp",
);
finds(
  "a handler hangs",
  (lab) => behind(lab, () => lab.call("AppendEntries", 0, 2, { ...beat, ...afterEntry })),
  "stopsReplying",
);

// Applies.

const committed = { ...afterEntry, leaderCommit: 1 };
finds(
  "followers commit and don't apply",
  (lab) =>
    replicated(lab)
      .say(0, commits)
      .repeat(20, () => lab.append(0, 1, committed, { commit: 1 })),
  "neverApplied",
);
finds(
  "followers ignore leaderCommit",
  (lab) =>
    replicated(lab)
      .say(0, commits)
      .repeat(20, () => lab.append(0, 1, committed)),
  "commitNotLearned",
);
finds(
  "the leader sends a stale leaderCommit",
  (lab) =>
    replicated(lab)
      .say(0, commits)
      .repeat(20, () => lab.append(0, 1, afterEntry)),
  "commitNotSent",
);
finds(
  "no line shows an apply",
  (lab) =>
    replicated(lab)
      .say(0, { commit: 1 })
      .repeat(20, () => lab.append(0, 1, committed, { commit: 1 })),
  "noApplySeen",
);
finds("a no-op is never passed to the service", (lab) => {
  const log = [entry, { term: 1 }];
  replicated(lab).say(0, commits).append(0, 1, committed, commits).say(0, { log });
  lab.append(0, 1, { ...committed, entries: [log[1]] }, { log }).say(0, { commit: 2 });
  lab.repeat(20, () => lab.append(0, 1, { prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 2 }, { commit: 2 }));
});

test("a trace without test results is diagnosed, too, but only after a longer stall", () => {
  const codes = (beats: number): readonly string[] => {
    const lab = replicated(new Lab().start());
    lab.repeat(beats, () => lab.append(0, 1, afterEntry));
    return reportOf(lab.text).entries.flatMap(({ findings }) => findings.map(({ code }) => code));
  };
  assert.deepEqual([codes(15), codes(25)], [[], ["neverCommitted"]]);
});

test("each way of being stuck has been shown above", () => {
  assert.deepEqual(
    Object.keys(stallSections).filter((code) => !seen.has(code)),
    ["goesSilent", "needlessElection"], // these need a traced lab: see ../causes.test.ts
  );
});
