import assert from "node:assert/strict";
import test from "node:test";

import { priorityOf, unfolded } from "./folding";
import type { Line } from "./plot";

/** An exclamation mark follows each action. */
function shown(story: string) {
  const lines = story
    .split(" ")
    .map((name) => ({ name, kind: name.replace("!", ""), isDeed: name.endsWith("!") }) as Line & { name: string });
  return unfolded(lines.map((line) => ({ ...line, priority: priorityOf(line, lines) })))
    .map(({ name }) => name)
    .join(" ");
}

test("a long story folds routine timeouts first, and never an action, a refused vote or the latest winner", () => {
  assert.equal(shown("crashLeader! campaign won"), "crashLeader! campaign won");
  assert.equal(shown("split! won caughtUp futile"), "split! won caughtUp");
  assert.equal(shown("restart! timeout! steppedDown denied campaign won caughtUp"), "restart! timeout! denied won");
  assert.equal(shown("crashLeader! restart! timeout! denied won"), "crashLeader! restart! timeout! denied won");
  assert.equal(shown("write! retry retry won committed"), "write! retry won");
  assert.equal(shown("write! appended committed campaign steppedDown won"), "write! committed won");
  assert.equal(shown("event! aborted campaign steppedDown won"), "event! aborted won");
  assert.equal(shown("crashLeader! write! won wonAgain inherited"), "crashLeader! write! wonAgain inherited");
});
