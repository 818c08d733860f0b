import assert from "node:assert/strict";
import test from "node:test";

import { state } from "../../run/fixtures";
import { Past } from "../../run/past";
import type { Event, EventOf } from "../../wire/protocol";
import { en } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { narrate, toldAt } from "../../words/narration";
import { paxosRules } from "../../words/rules";
import { boxes, firedAt, litAt, stateRules } from "./figure-boxes";

const words = translator(en, "en");

const vote = { seq: 1, at: 10, kind: "vote", server: "S2", reason: "alreadyVoted", rule: "voteOncePerTerm", for: "S1", term: 3, granted: false, votedFor: "S4" } as const;
const crashed: Event = { seq: 2, at: 20, kind: "crashed", server: "S1", hardState: { currentTerm: 3 }, lastIndex: 0, fromIndex: 1, entries: [] };
const broken: Event = { seq: 3, at: 30, kind: "ruleSet", reason: "broken", rule: "heartbeat" };

function run(...events: readonly Event[]): Past {
  const past = new Past(state(), 0);
  for (const event of events) past.add(event, state());
  return past;
}

test("every rule has its place in the figure, and one only", () => {
  const placed = [...stateRules, ...boxes.flatMap(({ rules }) => rules)];
  const known = Object.keys(en).flatMap((key) => /^rule\.(\w+)\.text$/.exec(key)?.[1] ?? []);
  assert.deepEqual([...placed, ...paxosRules].sort(), [...known].sort());
});

test("what is told lights up its rule, with its numbers", () => {
  const past = run(vote);
  const fired = firedAt(past, narrate(vote, words), 1, words);
  assert.equal(fired?.rule, "voteOncePerTerm");
  assert.match(fired?.text ?? "", /S4 in term 3/);
});

test("what no rule decided leaves the rule before it lit", () => {
  const past = run(vote, crashed, broken);
  assert.equal(firedAt(past, narrate(crashed, words), 3, words)?.seq, 1);
  assert.equal(firedAt(past, narrate(broken, words), 3, words)?.seq, 1, "a rule that is broken has not fired");
  assert.equal(firedAt(past, undefined, 3, words)?.seq, 1);
  assert.equal(firedAt(run(crashed), undefined, 1, words), undefined);
});

test("every rule that fired in the moment is lit, with its own numbers, and none of another moment", () => {
  const before: EventOf<"timerSet"> = { seq: 1, at: 10, kind: "timerSet", server: "S2", timer: "election", deadline: 190, rule: "heardLeader", ...{ peer: "S1" } };
  const term: Event = { seq: 2, at: 20, kind: "term", server: "S2", reason: "higherTerm", from: 3, to: 4, peer: "S1", rule: "higherTerm", also: ["keepVoteInTerm"], ...{ votedFor: "S5" } };
  const own: Event = { ...vote, seq: 3, at: 20 };
  const timer: Event = { ...before, seq: 4, at: 20, deadline: 200_020, rule: "randomTimeouts" };
  const past = run(before, term, own, timer);
  const fired = firedAt(past, narrate(own, words), 4, words);
  const lit = litAt(past, fired, 4, words);
  assert.deepEqual([...lit.keys()].sort(), ["higherTerm", "keepVoteInTerm", "randomTimeouts", "voteOncePerTerm"]);
  assert.equal(lit.get("voteOncePerTerm"), fired);
  assert.match(lit.get("keepVoteInTerm")?.text ?? "", /S5.*from 3 to 4/);
  assert.match(lit.get("randomTimeouts")?.text ?? "", /200 ms/);
  assert.deepEqual([...litAt(past, fired, 3, words).keys()].includes("randomTimeouts"), false, "what is yet to come is dark");
  assert.equal(litAt(past, undefined, 4, words).size, 0);
});

test("what is told without a rule lights up what was decided in the same moment", () => {
  const delivered: Event = { seq: 1, at: 10, kind: "delivered", message: 5, type: "AppendEntries", from: "S1", to: "S2" };
  const timer: Event = { seq: 2, at: 10, kind: "timerSet", server: "S2", timer: "election", deadline: 190, rule: "heardLeader", ...{ peer: "S1" } };
  assert.equal(firedAt(run(delivered, timer), narrate(delivered, words), 2, words)?.rule, "heardLeader");
});

test("of what was decided in the moment of a sentence without a rule the weightiest is lit first", () => {
  const own: Event = { ...vote, seq: 1, at: 30 };
  const timer: Event = { seq: 2, at: 30, kind: "timerSet", server: "S2", timer: "election", deadline: 190, rule: "randomTimeouts" };
  const past = run(own, timer, broken);
  assert.equal(firedAt(past, narrate(broken, words), 3, words)?.rule, "voteOncePerTerm");
});

test("in manual mode, each step of an instant has its own caption and rules, even if later steps are known", () => {
  const delivered = { at: 10, kind: "delivered", message: 5, type: "RequestVote", from: "S1", to: "S2" } as const;
  const events: readonly Event[] = [
    { ...crashed, seq: 1, at: 10 },
    { ...delivered, seq: 2 },
    { ...vote, seq: 3 },
    { ...delivered, seq: 4, type: "AppendEntriesReply" },
    { seq: 5, at: 10, kind: "progress", server: "S2", peer: "S1", reason: "backtrack", rule: "backtrack", nextIndex: 2, matchIndex: 1, state: "probe" },
  ];
  const past = new Past(state({ manual: true }), 0);
  past.extend(events);
  const lit = (seq: number): string[] => [...litAt(past, firedAt(past, toldAt(past, seq, words), seq, words), seq, words).keys()];
  assert.deepEqual([lit(3), lit(5)], [["voteOncePerTerm"], ["backtrack"]]);
  assert.equal(toldAt(past, 3, words)?.seq, 3);
  assert.match(toldAt(past, 5, words)?.text ?? "", /S2 backs up and resends from index 2/);
  assert.equal(toldAt(run(...events), 5, words)?.seq, 1, "otherwise an instant is one step");
});
