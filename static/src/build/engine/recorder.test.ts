import assert from "node:assert/strict";
import test from "node:test";

import type { Body } from "./api";
import { Recorder } from "./recorder";

test("a message that is still on a cut link when the replay ends will never arrive", () => {
  const recorder = new Recorder();
  const body = { type: "RequestVote", from: "S1", term: 1 } as Body;
  for (const id of [2, 3]) recorder.departure({ id, to: `S${id}`, body, request: undefined, sent: 0, due: 90 }, true);
  const arrivals = recorder.events(50, [["S1", "S3"]]).map((one) => one.kind === "sent" && [one.arrives, one.dies]);
  assert.deepEqual(arrivals, [
    [90, undefined],
    [undefined, 90],
  ]);
});
