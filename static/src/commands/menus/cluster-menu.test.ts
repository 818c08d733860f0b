import assert from "node:assert/strict";
import test from "node:test";

import { state } from "../../run/fixtures";
import { acting } from "../context-fixture";
import { presetTable } from "../preset-table";
import { setupForm, setupOf } from "../setup";
import { clusterGroups } from "./cluster-menu";
import { experiments } from "./experiments";

function formAfter(from: ReturnType<typeof state>, ...labels: readonly string[]): Record<string, string> {
  let setup = setupOf(from);
  for (const label of labels) {
    const actions = clusterGroups(setup, false, acting({ state: from })).flatMap((group) => group.actions);
    const intent = actions.find((action) => action.label === label)?.intent;
    assert.ok(intent !== undefined && "setup" in intent, label);
    setup = intent.setup;
  }
  const [start] = clusterGroups(setup, false, acting({ state: from })).at(-2)?.actions ?? [];
  assert.ok(start?.intent.kind === "newCluster");
  assert.equal(start.label, "Start a new cluster");
  return setupForm(start.intent.setup);
}

test("a new cluster keeps the choices that weren't changed", () => {
  const choices = ({ config: _, ...rest }: Record<string, string>): object => rest;
  assert.deepEqual(choices(formAfter({ ...state(), algorithm: "paxos" }, "9")), { servers: "9", algorithm: "paxos" });
  for (const {
    id,
    timers: [low, high, heartbeat],
    snapshotEvery,
  } of presetTable) {
    const options = { ...state().options, snapshotEvery };
    assert.deepEqual(choices(formAfter({ ...state(), electionTimeout: [low, high], heartbeat, options }, "7")), {
      servers: "7",
      system: id,
    });
  }
});

test("a cluster that only has Nomad's timers isn't called Nomad", () => {
  assert.equal(setupOf(state({ electionTimeout: [1_000_000, 2_000_000], heartbeat: 100_000 })).preset, undefined);
});

test("another number of servers keeps the settings, and the same number or a preset starts afresh", () => {
  const usual = state();
  const tuned = state({ network: { ...usual.network, loss: 0.3 }, options: { ...usual.options, preVote: true } });
  const { loss, preVote, heartbeat } = JSON.parse(formAfter(tuned, "7")["config"] ?? "{}");
  assert.deepEqual([loss, preVote, heartbeat], [0.3, true, usual.heartbeat]);
  for (const labels of [[], ["7", "etcd"], ["7", "Multi-Paxos"]])
    assert.equal(formAfter(tuned, ...labels)["config"], undefined, labels.join());
});

test("a preset and Multi-Paxos replace each other", () => {
  assert.deepEqual(formAfter(state(), "3", "etcd", "Multi-Paxos"), { servers: "3", algorithm: "paxos" });
  assert.deepEqual(formAfter(state(), "3", "Multi-Paxos", "Others…", "TiKV"), { servers: "3", system: "tikv" });
});

test("the cluster's menu repeats nothing from More actions", () => {
  const more = experiments(acting()).map(({ label }) => label);
  const actions = clusterGroups(setupOf(state()), false, acting()).flatMap((group) => group.actions);
  assert.deepEqual(
    actions.filter(({ label }) => more.includes(label)),
    [],
  );
});
