import assert from "node:assert/strict";
import test from "node:test";

import type { Intent } from "../commands/intent";
import { EventFocus } from "./event-focus";

const step: Intent = { kind: "command", command: { do: "step" } };

for (const panel of ["timeline", "events", "state", "rules"] as const) {
  test(`with ${panel} open, the card is about one event only after a step or a click on an event`, () => {
    const focus = new EventFocus();
    const isOnEventAfter = (intent: Intent): boolean => {
      focus.notice(intent, [panel]);
      return focus.isOnEvent([panel]);
    };
    focus.notice(step, []);
    focus.notice({ kind: "panel", panel }, []);
    assert.equal(focus.isOnEvent([panel]), false);
    assert.equal(isOnEventAfter(step), true);
    assert.equal(isOnEventAfter({ kind: "command", command: { do: "crash", server: "S1" } }), false);
    assert.equal(isOnEventAfter({ kind: "look", at: 5, seq: 2 }), true);
    assert.equal(isOnEventAfter({ kind: "panel", panel: "rules" }), true, "another tab shows the same event");
    assert.equal(focus.isOnEvent(["logs"]), false);
  });
}
