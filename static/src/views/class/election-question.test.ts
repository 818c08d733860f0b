import assert from "node:assert/strict";
import test from "node:test";

import type { Answer } from "../../commands/questions/answer";
import { server, state as stateWith } from "../../run/fixtures";
import type { Room, Teacher } from "../../wire/class";
import { hindranceOf, isPast, situationOf, waits } from "./election-question";

const answer = (code: string, ...obstacles: readonly string[]): Answer => ({
  question: "leader", code, moment: 0, paused: true, summary: { lead: "In short." }, gist: { point: "" }, reach: [],
  claims: [
    { kind: "present", code: "noLeader", text: "Said." },
    ...obstacles.map((one) => ({ kind: one === "timer" ? "future" : "cause", code: one, text: `Because of ${one}.`, obstacle: true })),
    { kind: "tested", code: "fixed", text: "Tested." },
  ],
});

test("who wins waits for nothing but time, for a leader to go, or for help", () => {
  const led = stateWith({ servers: [server("S1", { role: "leader", currentTerm: 2 }), server("S2")] });
  assert.deepEqual(hindranceOf(answer("leads"), led), { leader: "S1" });
  assert.deepEqual(hindranceOf(answer("hindered", "slow"), led), { text: "In short." });
  assert.deepEqual(hindranceOf(answer("unable", "stalls"), led), { text: "Because of stalls." });
  for (const code of ["blocked", "newer", "unable", "nobody"]) assert.deepEqual(hindranceOf(answer(code), led), { text: "In short." });
  assert.equal(hindranceOf(answer("coming", "timer"), led), undefined);
  assert.deepEqual(hindranceOf(answer("coming", "manual", "timer"), led), { text: "Because of manual." });
  assert.notEqual(situationOf(led), situationOf(stateWith({ servers: [server("S1", { status: "crashed" }), server("S2")] })));
});

test("only the teacher's own page waits, until the run has answered", () => {
  const room: Teacher = { role: "teacher", code: "K7M2QX", url: "", followers: 0, students: [], shown: "teacher", ended: false };
  const wins = { id: 1, kind: "wins", options: ["S1", "S2"], open: true } as const;
  const asked: Room = { ...room, question: wins };
  assert.equal(waits(asked), true);
  assert.equal(waits({ ...room, question: { ...wins, open: false } }), true);
  for (const other of [undefined, room, { ...asked, ended: true }, { ...asked, shown: "a1" }, { ...room, question: { ...wins, open: false, right: 1 } }, { ...room, question: { ...wins, kind: "text" as const } }]) {
    assert.equal(waits(other), false);
  }
});

test("a cluster that was taken back stands in the past", () => {
  assert.equal(isPast({ playing: false, present: 5, travel: { end: 9 } }), true);
  assert.equal(isPast({ playing: true, present: 5, travel: { end: 9 } }), false);
  assert.equal(isPast({ playing: false, present: 5, travel: { end: 5 } }), false);
  assert.equal(isPast({ playing: false, present: 5, travel: {} }), false);
});
