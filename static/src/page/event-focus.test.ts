import assert from "node:assert/strict";
import test from "node:test";

import { EventFocus } from "./event-focus";

test("with the timeline open, the card is about one event only after a step or a click on an event", () => {
  const focus = new EventFocus();
  const isOnEvent = (): boolean => focus.isOnEvent(["timeline"]);
  focus.notice({ kind: "command", command: { do: "step" } });
  focus.notice({ kind: "panel", panel: "timeline" });
  assert.equal(isOnEvent(), false);
  focus.notice({ kind: "command", command: { do: "step" } });
  assert.equal(isOnEvent(), true);
  focus.notice({ kind: "command", command: { do: "crash", server: "S1" } });
  assert.equal(isOnEvent(), false);
  focus.notice({ kind: "look", at: 5, seq: 2 });
  assert.equal(isOnEvent(), true);
  assert.equal(focus.isOnEvent(["logs"]), false);
});
