// The rules of the algorithm, as a list to search in.

import type { Translator } from "./i18n";

export type Rule = {
  /** On the wire. */
  readonly rule: string;
  readonly name: string;
  readonly text: string;
  /** What goes wrong without it. */
  readonly without: string;
  /** Where the paper or the dissertation states it. */
  readonly section: string;
};

/** The rules of Multi-Paxos, in the order of its phases. All others are Raft's. */
export const paxosRules: readonly string[] = [
  ...["promiseHigher", "reportAccepted", "acceptPromised", "ownBallots", "majorityPromises", "stalePromise", "adoptHighest"],
  ...["majorityAccepts", "staleAccepted", "countOnce", "durablePromise", "durableAccept", "oneProposer", "fillGaps", "applyInOrder"],
];

/** These rules only explain why something happens. The simulation accepts a command to break one, and runs as before. */
const alwaysFollowed: readonly string[] = [
  ...["appendNew", "learnCommit", "applyCommitted", "electionTimeout", "startElection"],
  ...["leaderSeen", "electionAgain", "heartbeat", "leaderAppends", "preVote"],
];

/** hasSwitch reports whether to offer turning a rule off or on. Any rule that is broken, as in a stored run, can be restored. */
export function hasSwitch(rule: string, broken: readonly string[]): boolean {
  return !alwaysFollowed.includes(rule) || broken.includes(rule);
}

/** More broken rules are counted, not named: what says so stands on the stage, beside the ring. */
const mostNamed = 2;

/** brokenRules says which rules no server keeps. */
export function brokenRules(broken: readonly string[], words: Translator): string {
  if (broken.length > mostNamed) return words.t("ui.rules.standing.many", { n: broken.length });
  return words.t("ui.rules.standing", { rules: broken.map((rule) => brokenClause(rule, words)).join(words.t("ui.ring.comma")) });
}

/** brokenClause says what servers do without a rule, such as "leases ignore clock drift". It also fits after "Make". */
export function brokenClause(rule: string, { t, first }: Translator): string {
  return first([`rule.${rule}.broken`], {}) ?? t("ui.rules.quoted", { name: first([`rule.${rule}.name`], {}) ?? rule });
}

/** The rules whose absence teaches most: five of Raft, and five of Multi-Paxos. */
const keyRules: readonly string[] = [
  ...["voteOncePerTerm", "logUpToDate", "commitMajority", "durableVote", "readConfirmed"],
  ...["majorityPromises", "adoptHighest", "acceptPromised", "majorityAccepts", "durableAccept"],
];

/** rulesOf lists the rules that are about what is sought: all its words occur. Broken rules come first, then the key rules,
 *  and then the others in the order of the paper and the dissertation. */
export function rulesOf(sections: Readonly<Record<string, string>>, sought: string, broken: readonly string[], { first }: Translator): readonly Rule[] {
  const all = Object.entries(sections).map(([rule, section]) => ({
    rule,
    section,
    name: first([`rule.${rule}.name`], {}) ?? rule,
    text: first([`rule.${rule}.text`], {}) ?? "",
    without: first([`rule.${rule}.without`], {}) ?? "",
  }));
  const wanted = sought.toLowerCase().split(/\s+/);
  const found = all.filter((rule) => {
    const content = Object.values(rule).join(" ").toLowerCase();
    return wanted.every((word) => content.includes(word));
  });
  const last = ({ rule }: Rule): number => (broken.includes(rule) ? -1 : keyRules.includes(rule) ? keyRules.indexOf(rule) : keyRules.length);
  return found.sort((a, b) => last(a) - last(b) || a.section.localeCompare(b.section, "en", { numeric: true }));
}
