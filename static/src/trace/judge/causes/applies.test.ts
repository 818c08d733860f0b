// Entries that are applied wrongly, or never.

import assert from "node:assert/strict";
import test from "node:test";

import type { Lab } from "../../../testkit/lab-traces";
import type { Fields } from "./support.test";
import { a, applies, committed, compacted, entryOf, finds, many, noAgreement, replicated } from "./support.test";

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

finds(
  "a snapshot that is installed after a restart never reaches the service",
  "apply error: server 2 apply out of order, expected index 1, got 4",
  (lab) => {
    committed(lab.cut(2), many(4)).cut().say(2, { term: 1 }).say(2, { crash: true }).say(2, { start: true });
    lab.call(
      "InstallSnapshot",
      0,
      2,
      { term: 1, lastIncludedIndex: 3, lastIncludedTerm: 1 },
      {},
      { term: 1, ...compacted(3) },
    );
    lab.say(2, { first: 4, log: many(1, 4), commit: 4 }).say(2, applies(4, "c4"));
  },
  "*appliedUnexpected < applyBeforeSnapshot",
);
finds(
  "indexes count from 0",
  noAgreement,
  (lab) => committed(lab, [a]).say(0, applies(0, "a")).wait(1200),
  "*neverApplied < appliesWrongEntry",
);
