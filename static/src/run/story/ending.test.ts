import assert from "node:assert/strict";
import test from "node:test";

import { withPoint } from "./ending";
import { end } from "./ending-kinds";
import { type Line, noPlot, type Request } from "./plot";

test("the point under a headline about one write isn't about another write", () => {
  const write = (id: number): readonly Request[] => [{ id } as Request];
  const lines = [{ kind: "heal", isDeed: true } as Line, { kind: "duplicate", requests: write(2) } as Line];
  const point = (id: number): string | undefined =>
    withPoint({ ...noPlot, lines }, end({ kind: "copying", requests: write(id) })).point?.kind;
  assert.deepEqual([point(3), point(2)], ["heal", "duplicate"]);
});

test("the point under a headline about a new leader is that leader's election", () => {
  const lines = [{ kind: "steppedDown" } as Line, { kind: "won" } as Line];
  const point = (result?: string): string | undefined =>
    withPoint({ ...noPlot, lines }, end({ kind: "unseated", result })).point?.kind;
  assert.deepEqual([point("S1"), point()], ["won", "steppedDown"]);
});
