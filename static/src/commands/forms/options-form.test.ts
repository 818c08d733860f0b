import assert from "node:assert/strict";
import test from "node:test";

import { server, state } from "../../run/fixtures";
import { configureCommand } from "./options-form";
import type { Fields } from "./options-form";

const now = state();
const same = { low: "150", high: "300", heartbeat: "50", clockDrift: "0", snapshotEvery: "0", snapshotChunk: "0", maxBatch: "0", maxInFlight: "0" };

function fields(entered: Readonly<Record<string, string>>): Fields {
  const all = new Map(Object.entries({ ...same, ...entered }));
  return { get: (name) => all.get(name) ?? null };
}

test("what was left as it is sends nothing", () => {
  assert.equal(configureCommand(fields({}), now), undefined);
  const on = state({ options: { ...now.options, preVote: true, snapshotEvery: 5 } });
  assert.equal(configureCommand(fields({ preVote: "on", snapshotEvery: "5" }), on), undefined);
});

test("only what is different is sent, times in microseconds", () => {
  assert.deepEqual(configureCommand(fields({ high: "300.5" }), now), { do: "configure", electionTimeout: [150_000, 300_500] });
  assert.deepEqual(configureCommand(fields({ heartbeat: "20" }), now), { do: "configure", heartbeat: 20_000 });
  assert.deepEqual(configureCommand(fields({ checkQuorum: "on", leaderLease: "on", clockDrift: "500" }), now), {
    do: "configure",
    checkQuorum: true,
    leaderLease: true,
    clockDrift: 500,
  });
});

test("a box that is not ticked any more switches its option off", () => {
  const on = state({ options: { ...now.options, preVote: true, maxBatch: 4 } });
  assert.deepEqual(configureCommand(fields({}), on), { do: "configure", preVote: false, maxBatch: 0 });
});

test("what is entered for one server is compared with its own options, and sent for it alone", () => {
  const own = state({ servers: [server("S1", { options: { preVote: true, heartbeat: 20_000 } })] });
  assert.equal(configureCommand(fields({ preVote: "on", heartbeat: "20" }), own, "S1"), undefined);
  assert.deepEqual(configureCommand(fields({ heartbeat: "20" }), own, "S1"), { do: "configure", preVote: false, server: "S1" });
});

test("waiting for the disk is turned on and off for one server", () => {
  for (const waitForDisk of [true, false]) {
    const before = state({ servers: [server("S2", { options: waitForDisk ? {} : { waitForDisk: true } })] });
    const form = fields(waitForDisk ? { waitForDisk: "on" } : {});
    assert.deepEqual(configureCommand(form, before, "S2"), { do: "configure", waitForDisk, server: "S2" });
  }
});

test("a form about Multi-Paxos lacks Raft's options, and changes none of them", () => {
  const form: Fields = { get: (name) => new Map(Object.entries({ low: "150", high: "300", heartbeat: "20", maxInFlight: "2" })).get(name) ?? null };
  const paxos = state({ algorithm: "paxos", options: { ...now.options, snapshotEvery: 0 } });
  assert.deepEqual(configureCommand(form, paxos), { do: "configure", heartbeat: 20_000, maxInFlight: 2 });
});
