// Entries that are committed too early, or never.

import type { Lab } from "../../../testkit/lab-traces";
import type { Fields, Run } from "./support.test";
import { a, after, applies, b, entry, finds, noAgreement, replicated } from "./support.test";

const idles = (lab: Lab): Lab => lab.repeat(15, () => lab.append(0, 1, after(1)));
const progress = (...matchIndex: readonly number[]): Fields => ({ nextIndex: [1, 1, 1], matchIndex });
finds(
  "matchIndex is not updated",
  noAgreement,
  (lab) => idles(replicated(lab).say(0, progress(0, 0, 0))),
  "*neverCommitted < matchNotUpdated (ownTerm)",
);
finds(
  "the leader hangs before it records the replies",
  noAgreement,
  (lab) =>
    replicated(lab)
      .say(0, progress(0, 0, 0))
      .wait(1500)
      .call("RequestVote", 1, 0, { term: 2 }),
  "*neverCommitted < leaderHangs (ownTerm)",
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

const reachesS1 =
  (leaderCommit: number): Run =>
  (lab) => {
    lab.elect(0, 1).say(0, { log: [a] });
    const request = { ...after(0, 0), entries: [a], leaderCommit };
    lab.call("AppendEntries", 0, 1, request, { success: true }, { log: [a], commit: 1 });
  };
finds("a follower commits whatever it stores", noMajority, reachesS1(0), "*commitsAhead");
finds("leaderCommit is the end of the log", noMajority, reachesS1(1), "*appendMisstatesCommit");
finds("a reply without a result may be an acknowledgment", noMajority, (lab) => {
  lab.elect(0, 1).say(0, { log: [a] });
  lab.call("AppendEntries", 0, 1, { ...after(0, 0), entries: [a] }, {}).say(0, { ...progress(0, 1, 0), commit: 1 });
});
