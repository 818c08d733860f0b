// The verdict on a whole file. The page, `trace -check` and `attach -check` all show what this module decides.

import { decisionSections, performanceMistakes } from "./judge/finding";
import type { Test, TestResult } from "./parse/tests";
import type { Part } from "./parts";
import type { Found } from "./recording";

/** What checking a test's trace came to. A test has `warnings` if it has findings, and `isWarning` holds for all. */
export type Check = "findings" | "warnings" | "clean" | "unchecked" | "checking";

/** Entry is a test, or a cluster that belongs to no test. */
export type Entry = {
  readonly name: string;
  /** The result that the test runner printed. */
  readonly result: TestResult | undefined;
  /** Why the test failed, in its own words. */
  readonly messages: readonly string[];
  readonly check: Check;
  /** Its position among the parts. Undefined for a test that printed no trace. */
  readonly part: number | undefined;
};

export type Verdict = {
  readonly outcome: "failed" | "clean" | "unchecked" | "checking";
  /** The catalog key of the headline, and its values. */
  readonly headline: { readonly key: string; readonly fields: Readonly<Record<string, number>> };
  readonly entries: readonly Entry[];
};

export function isFailing({ result, check }: Entry): boolean {
  return result === "failed" || check === "findings";
}

/** verdictOf covers every test and cluster of a file, in order. A live trace never ends, so it is judged as it stands. */
export function verdictOf(parts: readonly Part[], tests: readonly Test[], live = false): Verdict {
  const entries = entriesOf(parts, tests, live);
  const count = (matches: (entry: Entry) => boolean): number => entries.filter(matches).length;
  const failing = count(isFailing);
  const checking = count(({ check }) => check === "checking");
  const clean = count(({ check }) => check === "clean");
  const warned = count(({ check }) => check === "warnings");
  const total = entries.length;
  const verdict = (outcome: Verdict["outcome"], key: string): Verdict => ({
    outcome,
    headline: { key, fields: { n: total, failing, clean, done: total - checking } },
    entries,
  });
  if (failing > 0 && total === 1) {
    return verdict("failed", entries[0]?.result === "failed" ? "ui.trace.verdict.failed" : "ui.trace.verdict.found");
  }
  if (failing > 0) return verdict("failed", checking > 0 ? "ui.trace.verdict.someSoFar" : "ui.trace.verdict.some");
  if (checking > 0) return verdict("checking", "ui.trace.verdict.checking");
  // A process that exits, as with log.Fatal, prints no result for its test. That is only a warning, because scripts rely on the exit status.
  const last = tests.at(-1);
  if (!live && clean + warned > 0 && last?.named && last.result === undefined)
    return verdict("clean", "ui.trace.verdict.unfinished");
  if (warned > 0) {
    return { outcome: "clean", headline: { key: "ui.trace.verdict.warnings", fields: { n: total, warned } }, entries };
  }
  if (!live && parts.length === 0) return verdict("unchecked", "ui.trace.verdict.noTrace");
  if (clean === 0) return verdict("unchecked", live ? "ui.trace.verdict.uncheckedSoFar" : "ui.trace.verdict.unchecked");
  if (live) return verdict("clean", "ui.trace.verdict.cleanSoFar");
  return verdict("clean", clean < total ? "ui.trace.verdict.partly" : "ui.trace.verdict.clean");
}

function entriesOf(parts: readonly Part[], tests: readonly Test[], live: boolean): readonly Entry[] {
  const entry = (name: string, test: Test | undefined, check: Check, part?: number): Entry => ({
    name,
    result: test?.result,
    messages: test?.result === "failed" ? test.messages : [],
    check,
    part,
  });
  const traced = new Set(parts.map(({ test }) => test));
  const entries: Entry[] = [];
  let next = 0;
  const addUntraced = (until: number): void => {
    for (; next < until; next++) {
      const test = tests[next];
      if (test !== undefined && !traced.has(test)) entries.push(entry(test.name, test, "unchecked"));
    }
  };
  parts.forEach(({ name, test, recording }, i) => {
    if (test !== undefined) addUntraced(tests.indexOf(test));
    const { checked, concluded } = recording;
    const found = recording.found.filter((one) => !isEnding(one));
    const isSerious = !found.every((one) => isWarning(one, test?.result));
    const settled = found.length > 0 ? "warnings" : checked ? "clean" : "unchecked";
    const check = isSerious ? "findings" : live || concluded ? settled : "checking";
    entries.push(entry(name, test, check, i));
  });
  addUntraced(tests.length);
  return entries;
}

/** isEnding reports whether a finding only says how a failed test ended, because nothing explains the failure. */
function isEnding({ diagnosis }: Found): boolean {
  return diagnosis?.code === "unexplained";
}

/** Slowness is a warning if the test passed. So is a decision that differs from Figure 2, unless the test failed. */
function isWarning({ diagnosis }: Found, result: TestResult | undefined): boolean {
  if (diagnosis === undefined || result === "failed") return false;
  return diagnosis.code in decisionSections || (result === "passed" && performanceMistakes.includes(diagnosis.code));
}

/** firsts are the first finding of each kind. What failed the test leads, and mistakes come before the violations that they cause. */
export function firsts(found: readonly Found[]): readonly Found[] {
  const seen = new Set<string>();
  const decisive = found.filter(({ failedTest }) => failedTest);
  const first = [...decisive, ...found].filter(({ fall, diagnosis }) => {
    const kind = diagnosis?.code ?? fall?.property ?? "";
    return !seen.has(kind) && seen.add(kind);
  });
  const rank = (one: Found): number => (one.failedTest || isEnding(one) ? 0 : 2) + (one.diagnosis ? 0 : 1);
  return first.sort((a, b) => rank(a) - rank(b) || a.at - b.at);
}

/** Focus is the moment to show for a finding, and the server at fault. */
export type Focus = { readonly at: number; readonly server: string | undefined };

/** The field that names the server at fault, for the sentences in which that isn't `server`. */
const blamed: Readonly<Record<string, string>> = {
  behindSnapshot: "peer",
  snapshotIgnored: "peer",
  rejectsAfterSnapshot: "peer",
  heartbeatsTooSlow: "leader",
  churnWithoutHeartbeats: "leader",
  commitNotSent: "leader",
};

export function focusOf({ at, diagnosis, fall }: Found): Focus {
  const reason = diagnosis?.cause ?? diagnosis;
  const named = reason?.fields[blamed[reason.code] ?? "server"];
  return { at, server: named?.toString() ?? diagnosis?.server ?? fall?.servers?.at(-1) };
}

/** openingFocus is where a trace opens: at the finding that leads its report, or at the decision that failed the test. */
export function openingFocus(found: readonly Found[]): Focus | undefined {
  const [first] = firsts(found);
  const cause = first?.failedTest ? first.diagnosis?.cause : undefined;
  return first && { ...focusOf(first), at: cause?.at ?? first.at };
}

/** ranked lists the first finding of each kind, and then the same mistakes on other servers. */
export function ranked(found: readonly Found[]): readonly Found[] {
  const first = firsts(found);
  return [...first, ...found.filter((one) => one.diagnosis !== undefined && !first.includes(one))];
}
