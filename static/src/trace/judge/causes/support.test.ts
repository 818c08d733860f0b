// What the tests in this folder share. They show each symptom with the different decisions that cause it, and with
// none, because advice must follow the decision.

import assert from "node:assert/strict";
import test from "node:test";
import { Lab, reportOf } from "../../../testkit/lab-traces";
import { unworded } from "../../../testkit/worded-findings";
import { en, zh } from "../../../words/catalogue";
import { translator } from "../../../words/i18n";
import type { Finding } from "../../report";

export type Fields = Readonly<Record<string, unknown>>;
export type Run = (lab: Lab) => unknown;

export const noAgreement = "one(7) failed to reach agreement";
export const noLeader = "expected one leader, got none";
const languages = [translator(en, "en"), translator(zh, "zh-Hans")];

export function entryOf(run: Run, failure: string | undefined) {
  const lab = new Lab().startTraced("TestIt");
  run(lab);
  const isFatal = /^(?:panic|fatal error|apply error): |nil snapshot/.test(failure ?? "");
  const { text } = isFatal ? lab.print(failure ?? "", "exit status 2") : lab.end("TestIt", failure);
  return reportOf(text).entries[0] ?? assert.fail();
}

/** A finding as "code < cause (notes)", with a star if it failed the test. */
export function brief({ failedTest, code, cause, notes = [] }: Finding): string {
  const noted = notes.length === 0 ? "" : ` (${notes.map((note) => note.code).join(" ")})`;
  return `${failedTest ? "*" : ""}${code}${cause ? ` < ${cause.code}` : ""}${noted}`;
}

export function finds(name: string, failure: string | undefined, run: Run, ...want: readonly string[]): void {
  test(name, () => {
    const { findings } = entryOf(run, failure);
    const briefs = findings.filter(({ code }) => code !== "unexplained").map(brief);
    assert.deepEqual([...new Set(briefs)], want);
    // In a failed test, a mistake leads only if it is tied to the failure.
    const isTied = want[0]?.startsWith("*") === true;
    if (failure !== undefined && findings.length > 0) assert.equal(findings[0]?.code === "unexplained", !isTied);
    assert.deepEqual(
      findings.flatMap((finding) => unworded(finding, languages)),
      [],
    );
  });
}

export const entry = (command: string, term = 1): Fields => ({ term, command });
export const [a, b, c] = [entry("a"), entry("b"), entry("c")];
export const after = (prevLogIndex: number, prevLogTerm = 1): Fields => ({
  term: 1,
  prevLogIndex,
  prevLogTerm,
  entries: [],
});
export const applies = (index: number, command?: string): Fields => ({ apply: { index, command } });
export const many = (count: number, from = 1): Fields[] =>
  Array.from({ length: count }, (_, i) => entry(`c${from + i}`));
export const compacted = (index: number): Fields => ({ snapshot: { index, term: 1 }, first: index + 1, log: [] });

/** S0 leads term 1, and has copied these entries to the connected followers. */
export const replicated = (lab: Lab, log = [a]): Lab =>
  lab.elect(0, 1).say(0, { log }).append(0, 1, { entries: log }, { log });

export const agreed = (lab: Lab): Lab => replicated(lab).say(0, { commit: 1, applied: 1 });

/** A candidate asks one voter, which moves to the candidate's term and refuses. */
export function refused(lab: Lab, from: number, to: number, term: number, last: Fields, voter: Fields = {}): Lab {
  const state = { role: "follower", term, votedFor: null, ...voter };
  lab.say(from, { role: "candidate", term, votedFor: from });
  return lab.call("RequestVote", from, to, { term, ...last }, { voteGranted: false }, state);
}
export const last = (lastLogIndex: number, lastLogTerm: number): Fields => ({ lastLogIndex, lastLogTerm });

export const committed = (lab: Lab, log = [a, b, c]): Lab => replicated(lab, log).say(0, { commit: log.length });
export const beats =
  (ms: number): Run =>
  (lab) =>
    lab.repeat(3, () => lab.append(0, 1), ms);
export const timedOut = "panic: test timed out after 1m0s\n\trunning tests:\n\t\tTestIt (1m0s)";
