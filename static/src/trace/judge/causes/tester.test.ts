// Failures that only the tester's own message shows.

import assert from "node:assert/strict";
import test from "node:test";

import { Lab, reportOf } from "../../../testkit/lab-traces";
import type { Fields } from "./support.test";
import {
  a,
  after,
  agreed,
  applies,
  beats,
  committed,
  entry,
  finds,
  many,
  noAgreement,
  noLeader,
  replicated,
} from "./support.test";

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

finds(
  "the ApplyMsg holds something else than the command",
  noAgreement,
  (lab) => {
    replicated(lab, [entry("7")]);
    for (const server of [0, 1, 2]) lab.say(server, { commit: 1, ...applies(1) });
    leads(lab, { ...after(1), leaderCommit: 1 });
  },
  "*agreementUnseen < appliesOtherValue",
);
const missing = "cmd 101 missing in [100 100]";
const both = (lab: Lab): Lab => committed(lab, [entry("100"), entry("101")]).say(0, applies(1, "100"));
finds(
  "concurrent Starts return the same index",
  missing,
  (lab) => both(lab).say(0, applies(2, "101")),
  "*indexNotReturned",
);
finds(
  "the index was right, and another command is applied there",
  missing,
  (lab) => both(lab).say(0, applies(2, "100")),
  "appliesWrongEntry",
);
finds(
  "a follower takes the test's command",
  noAgreement,
  (lab) => lab.say(1, { first: 1, log: [entry("7", 0)] }),
  "*followerAppends",
);
finds(
  "a follower takes some other command",
  noAgreement,
  (lab) => lab.say(1, { first: 1, log: [entry("8", 0)] }),
  "followerAppends",
);
