import assert from "node:assert/strict";
import test, { type TestContext } from "node:test";

import { backUp, backUpStep, backupOf, extendBackup, forgetSteps, restore } from "./backup";

const run = { id: "a", seed: 7, branch: 1, actions: 2, until: 50, scenario: "two actions" };
const step = { lesson: "election", step: "first", reached: "", learner: "ANN" };

function defineGlobal(t: TestContext, name: string, value: unknown): void {
  Object.defineProperty(globalThis, name, { value, configurable: true });
  t.after(() => Reflect.deleteProperty(globalThis, name));
}

function storage(t: TestContext, items: Readonly<Record<string, string>> = {}): Map<string, string> {
  const stored = new Map(Object.entries(items));
  defineGlobal(t, "localStorage", {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
  });
  return stored;
}

test("the browser keeps the longest copy of the current branch of its three latest runs", (t) => {
  storage(t, { "pg-backups": "damaged" });
  backUp(run);
  backUp({ ...run, until: 40 });
  backUp({ ...run, actions: 1, scenario: "rewound" });
  backUp({ ...run, actions: 9000, scenario: "x".repeat(600_000) });
  assert.deepEqual(backupOf("a"), { ...run, former: [] });

  const undone = { ...run, branch: 2, actions: 1, until: 20 };
  backUp(undone);
  extendBackup(run); // from a hidden tab that missed the undo
  extendBackup({ ...undone, until: 30 });
  for (const id of ["b", "c"]) backUp({ ...run, id });
  backUpStep("/s/lesson", step);
  assert.deepEqual(backupOf("a"), { ...undone, until: 30, former: [] });
  backUp({ ...run, id: "d" });
  assert.equal(backupOf("a"), undefined);
});

test("a class's backup follows it to another cluster and to a lesson", (t) => {
  storage(t);
  backUp(run);
  backUp({ ...run, seed: 8, actions: 0, scenario: "new cluster" });
  assert.equal(backupOf("a")?.scenario, "new cluster");
  backUpStep("/teach/a", step);
  assert.deepEqual([backupOf("a")?.scenario, backupOf("a")?.step], [undefined, step]);
});

test("backups under the old key are still found", (t) => {
  storage(t, { "pg-runs": '[{"id":"old","branch":1,"actions":2,"until":50,"scenario":"older"}]' });
  backUp(run);
  assert.equal(backupOf("old")?.scenario, "older");
});

test("a backup leaves the runs that prove a learner's goals alone", (t) => {
  const proofs = '{"election":[]}';
  const stored = storage(t, { "pg-runs": proofs });
  backUp(run);
  assert.equal(stored.get("pg-runs"), proofs);
});

test("an earlier step leads to the latest one of the same learner, lesson and class, until they sign out", (t) => {
  const stored = storage(t);
  backUp(run);
  backUpStep("/s/one", step);
  backUpStep("/s/two", { ...step, step: "second" });
  backUpStep("/s/bo", { ...step, learner: "BO" });
  backUpStep("/s/other", { ...step, lesson: "snapshots" });
  backUpStep("/class/BCDFGH/s/inclass", step);
  assert.equal(backupOf("one")?.id, "two");
  forgetSteps();
  assert.doesNotMatch([...stored.values()].join(), /ANN|BO/);
  assert.equal(backupOf("a")?.scenario, run.scenario);
});

test("two tabs that restore at the same time end up in one session, with their view and panels", async (t) => {
  storage(t);
  const opened: string[] = [];
  defineGlobal(t, "document", { documentElement: { dataset: { base: "/raft" } } });
  defineGlobal(t, "location", {
    pathname: "/raft/s/a/beside",
    search: "?panels=logs",
    replace: (url: string) => opened.push(url),
  });
  let created = 0;
  t.mock.method(globalThis, "fetch", async (path: string) => ({
    ok: true,
    headers: new Headers(),
    url: `http://host.test${path.replace(/a$/, () => `new${++created}`)}`,
  }));
  backUp(run);
  await Promise.all([restore("a"), restore("a")]);
  assert.deepEqual(opened, ["/raft/s/new1/beside?panels=logs", "/raft/s/new1/beside?panels=logs"]);
});
