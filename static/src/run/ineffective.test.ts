import assert from "node:assert/strict";
import test from "node:test";

import type { Entry, Operation } from "../wire/protocol";
import { en, zh } from "../words/catalogue";
import { translator } from "../words/i18n";
import { entryLines, entryText } from "../words/labels";
import { server } from "./fixtures";
import { ineffective } from "./ineffective";

const entry = (index: number, type: string, serial: number, expect?: string): Entry => ({
  index,
  term: 1,
  type,
  data: { client: "C1", serial, key: "x", value: "3", ...(expect === undefined ? {} : { expect }) },
});
const answered = (serial: number, outcome: string, index: number): Operation => ({
  id: serial,
  client: "C1",
  serial,
  op: "write",
  key: "x",
  value: "3",
  invoked: 0,
  returned: 1,
  outcome,
  index,
});

test("a compare-and-set shows its condition", () => {
  assert.equal(entryText(entry(1, "cas", 1, "1"), translator(en, "en")), "if x=1, x=3");
  assert.deepEqual(entryLines(entry(1, "cas", 1), translator(zh, "zh-Hans")), ["若 x=∅", "x=3"]);
  assert.deepEqual(entryLines(entry(1, "write", 1), translator(en, "en")), ["x=3"]);
});

test("a failed compare-and-set and a skipped retry did nothing, once a server has applied them", () => {
  const log = [entry(1, "write", 1), entry(2, "write", 1), entry(3, "cas", 2, "1"), entry(4, "cas", 3, "3")];
  const operations = [answered(1, "ok", 1), answered(2, "mismatch", 3), answered(3, "ok", 4)];
  const history = (reason?: string) => ({
    reached: () => 1,
    event: () =>
      ({
        seq: 1,
        at: 0,
        kind: "apply",
        server: "S1",
        index: 2,
        term: 1,
        type: "write",
        ...(reason && { reason }),
      }) as const,
  });
  const voids = (lastApplied: number, past = history("again")) =>
    ineffective(server("S1", { log, lastApplied }), { now: 0, operations, messages: [] }, past);
  assert.deepEqual(voids(4), [2, 3]);
  assert.deepEqual(voids(2), [2]);
  assert.deepEqual(voids(0), [], "a restarted server hasn't replayed its log yet");
  assert.deepEqual(voids(4, history()), [3], "the retry was applied while the rule was broken");

  const reply = {
    id: 9,
    type: "ClientReply",
    from: "S1",
    to: "C1",
    sent: 0,
    client: "C1",
    serial: 1,
    outcome: "ok",
    index: 1,
  };
  const inFlight = { now: 0, operations: [], messages: [reply] };
  assert.deepEqual(ineffective(server("S1", { log, lastApplied: 2 }), inFlight, history("again")), [2]);
});
