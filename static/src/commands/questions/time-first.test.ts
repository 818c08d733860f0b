import assert from "node:assert/strict";
import test from "node:test";

import type { Answer } from "./answer";
import { isAboutTime } from "./time-first";

const without = { label: "In the replay", time: "56 ms", start: 0, share: 0.1 };
const slowWrite: Answer = {
  question: "write",
  code: "gaveUp",
  moment: 0,
  paused: true,
  summary: { lead: "" },
  gist: { point: "" },
  claims: [],
  reach: [],
  timeBar: { title: "", rows: [], without },
};

test("a rule or a step comes before the time bar, unless the question is about time", () => {
  assert.equal(isAboutTime(slowWrite), true);
  assert.equal(isAboutTime({ ...slowWrite, because: { code: "because" } }), false);
  const claims = [{ kind: "cause", code: "cut", text: "", remedies: [{ do: "healAll" } as const] }];
  assert.equal(isAboutTime({ ...slowWrite, claims }), false);
  assert.equal(isAboutTime({ ...slowWrite, claims, question: "slow" }), true);
});
