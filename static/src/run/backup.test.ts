import assert from "node:assert/strict";
import test from "node:test";

import { backUp, backupOf } from "./backup";

test("the browser keeps the longest copy of the current branch of its three latest runs", (t) => {
  let stored = "damaged";
  const setItem = (_: string, text: string): void => {
    stored = text;
  };
  Object.defineProperty(globalThis, "localStorage", { value: { getItem: () => stored, setItem }, configurable: true });
  t.after(() => Reflect.deleteProperty(globalThis, "localStorage"));

  const run = { id: "a", branch: 1, actions: 2, until: 50, scenario: "two actions" };
  backUp(run);
  backUp({ ...run, until: 40 });
  backUp({ ...run, actions: 1, scenario: "rewound" });
  backUp({ ...run, actions: 9000, scenario: "x".repeat(600_000) });
  assert.deepEqual(backupOf("a"), run);

  const undone = { ...run, branch: 2, actions: 1, until: 20 };
  backUp(undone);
  for (const id of ["b", "c"]) backUp({ ...run, id });
  assert.deepEqual(backupOf("a"), undone);
  backUp({ ...run, id: "d" });
  assert.equal(backupOf("a"), undefined);
});
