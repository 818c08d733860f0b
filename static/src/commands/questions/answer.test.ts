import assert from "node:assert/strict";
import test from "node:test";

import { parseAnswer, pathOf } from "./answer";

const now = { looking: false, shown: 2_000_000.5, travel: { branch: 3 } };

test("a question is asked about the present moment, or about the one that is looked at", () => {
  assert.equal(pathOf({ ask: "commit", server: "S2", index: 4 }, "zh", now), "why?ask=commit&server=S2&index=4&lang=zh");
  assert.equal(pathOf({ ask: "leader" }, "en", { ...now, looking: true }), "why?ask=leader&branch=3&at=2000000&lang=en");
  assert.equal(pathOf({ ask: "vote", event: 9, at: 3_000_000 }, "en", { ...now, looking: true }), "why?ask=vote&event=9&branch=3&at=3000000&lang=en", "not before it happened");
  assert.equal(pathOf({ ask: "vote", event: 9, at: 3_000_000 }, "en", now), "why?ask=vote&event=9&lang=en");
});

test("an answer is taken as it comes, and nothing else is", () => {
  const down = { kind: "cause", code: "down", text: "S1 is down.", obstacle: true, events: [{ seq: 3, at: 5 }] };
  const claims = [{ ...down, lead: "Do this:", remedies: [{ do: "restart", server: "S1" }], deeds: ["Restart S1"] }];
  const json = { question: "leader", code: "blocked", moment: 1, paused: true, summary: { lead: "S1 is down." }, gist: { point: "S1 is down.", step: 0 }, reach: [], claims };
  assert.deepEqual(parseAnswer(JSON.stringify(json)), json);
  const badClaims = [{ text: 1 }, { remedies: ["restart"] }, { events: [3] }].map((bad) => JSON.stringify({ ...json, claims: [{ ...down, ...bad }] }));
  for (const wrong of [undefined, "", "{", "[]", ...badClaims]) {
    assert.equal(parseAnswer(wrong), undefined, wrong);
  }
});
