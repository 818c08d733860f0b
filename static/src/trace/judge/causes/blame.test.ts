// A mistake leads the report only if it is tied to what failed the test.

import assert from "node:assert/strict";
import test from "node:test";

import type { Lab } from "../../../testkit/lab-traces";
import type { Run } from "./support.test";
import {
  a,
  after,
  agreed,
  applies,
  b,
  brief,
  c,
  committed,
  entry,
  entryOf,
  finds,
  last,
  noAgreement,
  noLeader,
  replicated,
} from "./support.test";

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
      lab.elect(0, term).say(0, { log: [a] });
      lab.repeat(3, () => lab.call("AppendEntries", 0, 1, { ...after(0, 0), term }, { success: false }));
    };
    lab.cut(2).repeat(10, (i) => reign(i + 1));
  },
  "*followerRejects < rejectsMatch",
  "leaderCampaigns",
);

const differs = "apply error: commit index=1 server=2 x != server=0 a";
const x = entry("x", 2);

/** S2 lacks the committed entry 1, but S1 still votes for S2, without setting votedFor. */
function outdatedVote(lab: Lab, term: number): Lab {
  lab.say(2, { role: "candidate", term, votedFor: 2 });
  return lab.call("RequestVote", 2, 1, { term, ...last(0, 0) }, { voteGranted: true }, { term, votedFor: null });
}
const withoutS2 = (lab: Lab): Lab =>
  replicated(lab.cut(2))
    .say(0, { commit: 1, ...applies(1, "a") })
    .cut(0);

test("of a server's wrong votes, the one that elected the outdated leader is blamed", () => {
  const { findings } = entryOf((lab) => {
    outdatedVote(outdatedVote(withoutS2(lab), 2), 3).say(2, { role: "leader" });
    lab.say(2, { log: [entry("x", 3)] }).say(2, applies(1, "x"));
  }, differs);
  const votes = findings.filter(({ code }) => code === "voteOlderLog");
  assert.deepEqual(
    votes.map(({ failedTest, fields }) => [failedTest, fields?.["term"]]),
    [[true, 3]],
  );
});
finds(
  "a wrong vote that elects nobody doesn't explain a wrong apply",
  differs,
  (lab) => outdatedVote(withoutS2(lab), 2).say(2, applies(1, "x")),
  "*commandsDiffer",
  "voteOlderLog",
);
finds(
  "followers reject a leader that lacks a committed entry",
  noAgreement,
  (lab) => {
    outdatedVote(withoutS2(lab), 2)
      .say(2, { role: "leader" })
      .say(2, { log: [x] });
    lab.repeat(15, () =>
      lab.call("AppendEntries", 2, 1, { ...after(0, 0), term: 2, entries: [x] }, { success: false }),
    );
  },
  "*voteOlderLog",
  "*leaderLacks",
  "followerRejects < rejectsMatch",
);

/** S1 stores entry 2 a second time, and later a server applies an unknown command at an index. */
const duplicates =
  (index: number): Run =>
  (lab) => {
    committed(lab, [a, b]).call(
      "AppendEntries",
      0,
      1,
      { ...after(1), entries: [b] },
      { success: true },
      { log: [a, b, b] },
    );
    for (const server of [0, 1]) lab.say(server, { commit: 2, ...applies(1, index === 1 && server === 1 ? "x" : "a") });
    if (index === 3)
      lab
        .say(0, { log: [a, b, c] })
        .say(0, applies(2, "b"))
        .say(1, applies(2, "b"))
        .say(1, applies(3, "b"))
        .say(0, applies(3, "c"));
  };
test("a misplaced entry explains a wrong apply at its index, but not one before it", () => {
  const leaderOf = (index: number) =>
    entryOf(duplicates(index), `apply error: commit index=${index} server=1`).findings[0]?.code;
  assert.deepEqual([leaderOf(3), leaderOf(1)], ["entriesMisplaced", "appliedOther"]);
});

finds(
  "a follower commits a conflicting entry, and the test stops before it replies",
  "apply error: commit index=1 server=2 a != server=0 x",
  (lab) => {
    lab
      .say(2, { term: 1, log: [a] })
      .cut(2)
      .elect(0, 2)
      .say(0, { log: [x] })
      .append(0, 2, { entries: [x] }, { log: [x] });
    lab.say(0, { commit: 1, ...applies(1, "x") }).cut();
    lab.call(
      "AppendEntries",
      0,
      2,
      { ...after(0, 0), term: 2, entries: [x], leaderCommit: 1 },
      undefined,
      { term: 2, commit: 1 },
      applies(1, "a"),
    );
  },
  "*keepConflict",
  "*appliedDiffer",
);
finds(
  "a stalled commit doesn't explain a missing leader",
  noLeader,
  (lab) => replicated(lab).repeat(15, () => lab.append(0, 1, after(1))),
  "neverCommitted < commitRuleSkipped (ownTerm)",
);

test("if nothing is tied to the failure, the report begins with how the test ended", () => {
  const { findings, check } = entryOf((lab) => agreed(lab).cut(2).append(0, 1, after(1)), "no");
  assert.deepEqual(findings.map(brief), ["unexplained (endState endState endStateCutOff endsSafely)"]);
  const state = { server: "S0", role: "leader", term: 1, lastIndex: 1, commitIndex: 1, applied: 1 };
  assert.deepEqual([findings[0]?.notes?.[0]?.fields, check], [state, "clean"]);
});

finds(
  "a commit that only looks wrong after an old leader has damaged the log",
  "apply error: commit index=1 server=1 a != server=2 x",
  (lab) => {
    lab
      .elect(0, 1)
      .cut(0)
      .say(0, { log: [a] })
      .elect(2, 2)
      .say(2, { log: [x] })
      .append(2, 2, { entries: [x] }, { log: [x] });
    lab
      .say(2, { commit: 1, ...applies(1, "x") })
      .say(1, { commit: 1 })
      .cut(2);
    lab.call("AppendEntries", 0, 1, { ...after(0, 0), entries: [a] }, { term: 2, success: true }, { log: [a] });
    lab
      .wait(300)
      .say(1, { log: [a, a] })
      .elect(1, 3)
      .say(1, { commit: 2 })
      .append(1, 3, after(1))
      .say(1, applies(1, "a"));
  },
  "*obeyOldLeader",
  "*appliedDiffer",
  "countOldTerm",
  "committedRemoved",
  "leaderLacks",
);
