import assert from "node:assert/strict";
import test from "node:test";
import type { Operation } from "./register";
import { effects, stretches } from "./register";

const operations: readonly Operation[] = [
  { client: "C1", op: "read", value: 1, start: 2, end: 8 },
  { client: "C2", op: "write", value: 1, start: 1, end: 9 },
  { client: "C3", op: "read", value: 1, start: 3, end: 7 },
];

test("a read sees the last write before its point, and equal points keep the history's order", () => {
  const seen = (points: readonly number[]): string =>
    effects(operations, points)
      .map(({ operation, value }) => `${operation.client}:${value}`)
      .join(" ");
  assert.equal(seen([6, 5, 4]), "C3:0 C2:1 C1:1");
  assert.equal(seen([5, 5, 5]), "C1:0 C2:1 C3:1");
  assert.deepEqual(stretches(effects(operations, [6, 5, 4]), 10), [
    { from: 0, to: 5, value: 0 },
    { from: 5, to: 10, value: 1 },
  ]);
});
