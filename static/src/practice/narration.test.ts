import assert from "node:assert/strict";
import test from "node:test";
import { stretchAt } from "./narration";

test("a note stays long enough to be read, and a long wait is cut short", () => {
  const notes = [
    { at: 30_000, text: "x".repeat(80) },
    { at: 45_000, text: "Soon" },
    { at: 3_045_000, text: "Done" },
  ];
  const run = { scenario: "", from: 0, at: 3_060_000, notes };
  const seconds = (from: number, to: number): number => Math.round((to - from) / 1e6 / stretchAt(run, from).speed);
  assert.deepEqual([seconds(0, 30_000), seconds(30_000, 45_000), seconds(45_000, 3_045_000)], [2, 4, 6]);
  assert.deepEqual(
    [0, 45_000, run.at].map((time) => stretchAt(run, time).text),
    [undefined, "Soon", "Done"],
  );
});

test("a note gets its time even if the next one is at the very end", () => {
  const notes = [
    { at: 0, text: "x".repeat(80) },
    { at: 10_000, text: "Done" },
  ];
  assert.equal(stretchAt({ scenario: "", from: 0, at: 10_000, notes }, 0).speed, 0.01 / 4);
});
