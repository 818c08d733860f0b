// Why a follower doesn't catch up, and what it stores.

import assert from "node:assert/strict";
import test from "node:test";

import type { Fields, Run } from "./support.test";
import {
  a,
  after,
  agreed,
  b,
  c,
  compacted,
  entry,
  entryOf,
  finds,
  last,
  many,
  noAgreement,
  refused,
  replicated,
} from "./support.test";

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

finds("a follower skips the leader's placeholder", "no", (lab) =>
  lab.elect(0, 1).append(0, 1, { entries: [{ term: 0 }] }),
);
finds("a leader rejects its own heartbeats", noAgreement, (lab) =>
  replicated(lab, [entry("7")])
    .say(0, { commit: 1, applied: 1 })
    .repeat(40, () => lab.call("AppendEntries", 0, 0, after(1), { success: false })),
);
finds("a follower that has everything doesn't set success for heartbeats", "no", (lab) => {
  agreed(lab).say(1, { commit: 1, applied: 1 });
  lab.repeat(40, () => lab.call("AppendEntries", 0, 1, { ...after(1), leaderCommit: 1 }, { success: false }));
});
finds(
  "one wrong rejection doesn't explain the right ones that follow",
  noAgreement,
  behind((i) => (i === 2 ? after(0, 0) : after(3))),
  "*followerRejects < nextIndexStuck (rejected.short)",
);
/** S0 leads one short term after another, and S2 rightly rejects these requests in each. */
const shortTerms =
  (...prevLogIndexes: readonly number[]): Run =>
  (lab) => {
    replicated(lab.cut(2), [a, b, c]).say(0, { commit: 3, applied: 3 }).cut();
    lab.repeat(
      10,
      (i) => {
        lab.elect(0, i + 2);
        for (const index of prevLogIndexes)
          lab.wait(50).call("AppendEntries", 0, 2, { ...after(index), term: i + 2 }, { success: false });
      },
      300,
    );
  };
finds(
  "no leader ever backs up",
  noAgreement,
  shortTerms(3, 3),
  "*followerRejects < nextIndexStuck (rejected.short)",
  "leaderCampaigns",
);
test("elections that fail only at the end don't hide a longer stall", () => {
  const { findings } = entryOf((lab) => {
    shortTerms(3, 3)(lab);
    lab.wait(1000).repeat(5, (i) => refused(lab, 2, 0, i + 20, last(0, 0)), 300);
  }, noAgreement);
  assert.deepEqual([findings[0]?.code, findings.some(({ code }) => code === "votesDenied")], ["followerRejects", true]);
});
finds(
  "a wrong prevLogTerm makes the leader back up",
  noAgreement,
  (lab) => {
    replicated(lab, many(20)).say(0, { commit: 20, applied: 20 });
    lab.repeat(15, (i) => lab.call("AppendEntries", 0, 2, after(20 - i, 2), { success: false }));
  },
  "*stillBacktracking < appendMisstatesLog",
);
finds("no leader lasts long enough to back up", noAgreement, shortTerms(3, 3, 2), "*leaderCampaigns");
finds(
  "heartbeats at index 0 don't interrupt backing up",
  noAgreement,
  (lab) => {
    replicated(lab.cut(2), many(20)).say(0, { commit: 20, applied: 20 }).cut().say(2, { term: 1 });
    lab.repeat(15, (i) =>
      lab
        .call("AppendEntries", 0, 2, after(0, 0), { success: true })
        .call("AppendEntries", 0, 2, after(20 - i), { success: false }),
    );
  },
  "*stillBacktracking < slowBacktrack",
  "slowBacktrack",
);
