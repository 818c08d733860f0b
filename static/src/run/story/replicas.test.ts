import assert from "node:assert/strict";
import test from "node:test";

import { server, state } from "../fixtures";
import { noPlot, type Plot } from "./plot";
import { followReplicas } from "./replicas";

function commitVoters(plot: Plot, index: number, voters: readonly string[]): Plot {
  const entry = { index, term: 1, type: "config", data: { voters } };
  const earlier = Array.from({ length: index - 1 }, (_, i) => ({ index: i + 1, term: 1, type: "noop" }));
  const before = state({ servers: [server("S1", { role: "leader", log: [...earlier, entry] })] });
  const event = { seq: index, at: index, kind: "commit", server: "S1", index, term: 1, reason: "counted" } as const;
  return followReplicas(plot, { event, before, after: before });
}

test("a membership change that is committed again has one line, and another change has its own", () => {
  const once = commitVoters(noPlot, 1, ["S1", "S2", "S3"]);
  const twice = commitVoters(once, 2, ["S1", "S2", "S3"]);
  const { lines } = commitVoters(twice, 3, ["S1", "S2"]);
  assert.deepEqual(
    lines.map(({ all, event }) => `${all} voters at ${event.at}`),
    ["3 voters at 2", "2 voters at 3"],
  );
});
