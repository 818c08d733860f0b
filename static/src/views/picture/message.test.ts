import assert from "node:assert/strict";
import test from "node:test";

import { type MessageLook, pill } from "./message";

test("a refusal without a word keeps its outline, because a cross alone means a lost message", () => {
  const markup = (kind: MessageLook["kind"]): string => pill({ text: "", family: "vote", kind }).strings.join();
  assert.match(markup("refusal"), /class="hollow violation"/);
  assert.doesNotMatch(markup("reply"), /hollow|violation/);
});
