// Which rules can be turned off, and how to say that they are.

import type { Translator } from "./i18n";

/** The rules of Multi-Paxos, in the order of its phases. All others are Raft's. */
export const paxosRules: readonly string[] = [
  "promiseHigher", "reportAccepted", "acceptPromised", "ownBallots", "majorityPromises", "stalePromise", "adoptHighest",
  "majorityAccepts", "staleAccepted", "countOnce", "durablePromise", "durableAccept", "oneProposer", "fillGaps", "applyInOrder",
];

/** These rules only explain why something happens. The simulation accepts a command to break one, and runs as before. */
const alwaysFollowed: readonly string[] = [
  "appendNew", "learnCommit", "applyCommitted", "electionTimeout", "startElection",
  "leaderSeen", "electionAgain", "heartbeat", "leaderAppends", "preVote",
];

/** hasSwitch reports whether to offer turning a rule off or on. Any rule that is broken, as in a stored run, can be restored. */
export function hasSwitch(rule: string, broken: readonly string[]): boolean {
  return !alwaysFollowed.includes(rule) || broken.includes(rule);
}

/** brokenClause says what servers do without a rule, such as "leases ignore clock drift". It also fits after "Make". */
export function brokenClause(rule: string, { t, first }: Translator): string {
  return first([`rule.${rule}.broken`], {}) ?? t("ui.rules.quoted", { name: first([`rule.${rule}.name`], {}) ?? rule });
}
