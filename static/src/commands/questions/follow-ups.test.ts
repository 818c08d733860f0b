import assert from "node:assert/strict";
import test from "node:test";

import { replayCommands, withSubject } from "./follow-ups";

test("a replay branches just before its first change, and gives each command at its time", () => {
  const actions = [
    { at: 700, do: "restart", server: "S1" },
    { at: 700, do: "crash", server: "S2" },
  ] as const;
  assert.deepEqual(replayCommands({ from: 500, actions, until: 70_000_000 }), [
    { do: "pause" },
    { do: "branch", at: 499 },
    { do: "seek", at: 700 },
    { do: "restart", server: "S1" },
    { do: "crash", server: "S2" },
    { do: "seek", at: 60_000_700 },
    { do: "seek", at: 70_000_000 },
  ]);
});

test("a replay can leave out a command at time 0", () => {
  assert.deepEqual(replayCommands({ from: 0, until: 9 })?.[1], { do: "rewind", at: 0, actions: 0 });
});

test("a replay with another initial configuration, or with very many commands, is not offered", () => {
  assert.equal(replayCommands({ from: 0, until: 9, config: {} }), undefined);
  const actions = Array.from({ length: 300 }, (_, at) => ({ at, do: "healAll" }) as const);
  assert.equal(replayCommands({ from: 0, actions, until: 400 }), undefined);
});

test("Why was it slow? is about the last operation, or else about the last election", () => {
  assert.deepEqual(withSubject({ ask: "slow" }, [{ id: 3 }, { id: 4 }]), { ask: "slow", operation: 4 });
  assert.deepEqual(withSubject({ ask: "slow" }, [{ id: 3 }], true), { ask: "slow", term: 0 });
  assert.deepEqual(withSubject({ ask: "slow" }, []), { ask: "slow", term: 0 });
  assert.deepEqual(withSubject({ ask: "slow", server: "S2" }, [{ id: 3 }]), { ask: "slow", server: "S2" });
});
