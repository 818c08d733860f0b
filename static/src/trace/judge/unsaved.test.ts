// What a trace from `playground lab` shows: the `saved`, `restart` and `snapshot` fields, and every change of state.

import assert from "node:assert/strict";
import test from "node:test";
import { Lab, reportOf } from "../../testkit/lab-traces";
import { en, zh } from "../../words/catalogue";
import { translator } from "../../words/i18n";

type Fields = Readonly<Record<string, unknown>>;

function codesOf(lab: Lab): readonly string[] {
  const findings = reportOf(lab.end("TestIt").text).entries.flatMap((entry) => entry.findings);
  for (const { code, fields } of findings.filter((finding) => finding.code.startsWith("unsaved"))) {
    for (const words of [translator(en, "en"), translator(zh, "zh-Hans")]) {
      assert.doesNotMatch(words.first([`mistake.${code}.what`], fields ?? {}) ?? "{", /[{}]/);
      assert.ok(words.first([`mistake.${code}.do`], {}));
    }
  }
  return [...new Set(findings.map(({ code }) => code))];
}

const entry = { term: 1, command: "a" };
const voted = { term: 1, votedFor: 0, lastIndex: 0 };
const appended = { term: 1, votedFor: 0, lastIndex: 1, lastTerm: 1 };
const nothing = { term: 0, votedFor: null, lastIndex: 0 };

/** S0 is elected and commits an entry. `saved` overrides what is persisted at each step. */
function run(saved: Fields): Lab {
  const { campaign = voted, vote = voted, start = appended, append = appended } = saved;
  const lab = new Lab().start("TestIt").say(0, { role: "candidate", term: 1, votedFor: 0, saved: campaign });
  lab.call("RequestVote", 0, 1, { term: 1 }, { voteGranted: true }, { term: 1, votedFor: 0, saved: vote });
  return lab
    .say(0, { role: "leader" })
    .say(0, { log: [entry], saved: start })
    .append(0, 1, { entries: [entry] }, { term: 1, log: [entry], saved: append })
    .say(0, { commit: 1 });
}

const cases: readonly (readonly [string, Fields, ...string[]])[] = [
  ["everything is persisted", {}],
  ["a candidate doesn't persist", { campaign: nothing }, "unsavedVote"],
  ["a voter persists its term, but not its vote", { vote: { ...voted, votedFor: null } }, "unsavedVote"],
  ["a leader doesn't persist its entry", { start: voted }, "unsavedLog"],
  ["a follower doesn't persist an entry", { append: voted }, "unsavedLog"],
  ["the disk still has a conflicting entry", { append: { ...appended, lastTerm: 0 } }, "unsavedLog"],
  ["a follower doesn't persist its term", { append: { ...appended, term: 0 } }, "unsavedTerm"],
  ["the persisted state is unknown", { campaign: null, vote: null, start: null, append: null }],
  ["only the persisted term is known", { vote: { term: 1 }, start: { term: 1 }, append: { term: 1 } }],
  ["a later term was persisted before the reply was logged", { vote: { term: 2, votedFor: 2 } }],
];
for (const [name, saved, ...codes] of cases) test(name, () => assert.deepEqual(codesOf(run(saved)), codes));

test("a leader that clears its vote has not forgotten to persist", () => {
  const lab = new Lab().start("TestIt").campaign(0, 1);
  lab.say(0, { role: "leader", votedFor: null, saved: { ...voted, votedFor: null } });
  assert.deepEqual(codesOf(lab), ["forgetVote"]);
});

test("servers that all restart empty have lost their state", () => {
  const lab = run({});
  for (const server of [0, 1, 2]) lab.say(server, { crash: true });
  for (const server of [0, 1, 2]) {
    lab.say(server, { start: true, restart: true }).say(server, { term: 0, votedFor: null, log: [] });
  }
  assert.ok(codesOf(lab).includes("termNotSaved"));
});

test("a snapshot replaces conflicting entries, even after the handler has replied", () => {
  const codes = (snapshot: Fields): readonly string[] => {
    const lab = new Lab().start("TestIt").elect(0, 1);
    lab.say(0, { log: [1, 1, 1] }).disconnected.add(0);
    lab.elect(1, 2).say(1, { log: [2, 2, { term: 2, command: "c" }] });
    lab.say(0, { role: "follower", term: 2, votedFor: null, ...snapshot, first: 3, log: [{ term: 2, command: "c" }] });
    return codesOf(lab);
  };
  assert.deepEqual(codes({}), ["entriesFollow"]);
  assert.deepEqual(codes({ snapshot: { index: 2, term: 2 } }), []);
  assert.deepEqual(codes({ snapshot: { index: 2 } }), []);
});

test("commitIndex may fall by Figure 2's own formula, but not otherwise", () => {
  const codes = (leaderCommit: number): readonly string[] => {
    const lab = new Lab().start("TestIt").elect(0, 1);
    lab.say(0, { log: [1, 1, 1] }).append(0, 1, { entries: [1, 1, 1] }, { log: [1, 1, 1] });
    lab.say(0, { commit: 2 }).append(0, 1, { prevLogIndex: 3, prevLogTerm: 1, leaderCommit: 2 }, { commit: 2 });
    lab.say(0, { commit: 3 }).append(0, 1, { prevLogIndex: 1, prevLogTerm: 1, leaderCommit }, { commit: 1 });
    return codesOf(lab);
  };
  assert.deepEqual(codes(3), []);
  assert.deepEqual(codes(1), ["lowersCommit", "commitFalls"]);
});
