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

/** The rules whose absence teaches most: five of Raft, and five of Multi-Paxos. */
const keyRules: readonly string[] = [
  ...["voteOncePerTerm", "logUpToDate", "commitMajority", "durableVote", "readConfirmed"],
  ...["majorityPromises", "adoptHighest", "acceptPromised", "majorityAccepts", "durableAccept"],
];

/** rulesOf lists the rules that are about what is sought: all its words occur. Broken rules come first, then the key rules,
 *  and then the others in the order of the paper and the dissertation. */
export function rulesOf(
  sections: Readonly<Record<string, string>>,
  sought: string,
  broken: readonly string[],
  { first }: Translator,
): readonly Rule[] {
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
  const last = ({ rule }: Rule): number =>
    broken.includes(rule) ? -1 : keyRules.includes(rule) ? keyRules.indexOf(rule) : keyRules.length;
  return found.sort((a, b) => last(a) - last(b) || a.section.localeCompare(b.section, "en", { numeric: true }));
}
