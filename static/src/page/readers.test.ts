import assert from "node:assert/strict";
import test from "node:test";

import type { Model } from "../views/model";
import { Readers } from "./readers";

/** Counts how often each view draws in 120 frames. */
function drawings(frameMs: number, open: number, closed: number, workload?: Model["state"]["workload"]) {
  const view = (keepsUp: boolean, isOnPage: boolean) => ({ keepsUp, isOnPage: () => isOnPage, count: 0 });
  const table = [view(true, true)];
  const shown = Array.from({ length: open }, () => view(false, true));
  const hidden = Array.from({ length: closed }, () => view(false, false));
  const readers = new Readers<ReturnType<typeof view>>();
  const model = { panels: [], state: workload ? { workload } : {} };
  for (let frame = 0; frame < 120; frame++) {
    for (const due of readers.due([...hidden, ...shown, ...table], model, frame * frameMs)) due.count++;
  }
  const counts = (views: typeof table): number[] => views.map(({ count }) => count);
  return { table: counts(table), open: counts(shown), closed: counts(hidden) };
}

test("at 12 frames a second, the log table draws in every frame, however many panels are open", () => {
  assert.deepEqual(drawings(83, 4, 0), { table: [120], open: [30, 30, 30, 30], closed: [] });
});

test("under a workload, the log table takes turns with the panels", () => {
  const workload = { clients: 3, rate: 60, reads: 0, level: "linearizable", keys: 3 } as const;
  assert.deepEqual(drawings(83, 2, 0, workload), { table: [40], open: [40, 40], closed: [] });
});

test("a closed panel takes no turn", () => {
  assert.deepEqual(drawings(83, 2, 3), { table: [120], open: [60, 60], closed: [0, 0, 0] });
});

test("at 60 frames a second, nothing changes faster than it can be read", () => {
  assert.deepEqual(drawings(16, 1, 0), { table: [24], open: [24], closed: [] });
});
