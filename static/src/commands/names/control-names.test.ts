import assert from "node:assert/strict";
import { test } from "node:test";

import { acting } from "../context-fixture";
import { actionNamed } from "./control-names";

test("a name in a text leads to its action, also where that is of another moment", () => {
  assert.deepEqual(actionNamed("Crash S1", acting())?.intent, { kind: "command", command: { do: "crash", server: "S1" } });
  const thaw = actionNamed("Thaw S2", acting());
  assert.deepEqual(thaw?.intent, { kind: "command", command: { do: "thaw", server: "S2" } });
  assert.notEqual(thaw?.why, undefined, "nothing is frozen yet");
  assert.equal(actionNamed("First ending:", acting()), undefined);
});
