// Sums up the warnings of whole logs. A disk that stalled an hour before an election is still the first suspect.

import type { Phrase, Warning } from "./account";
import type { Entry, Server } from "./fact";
import { is } from "./scene";
import { firstOfEachPeer } from "./symptoms";
import { clockText, durationText } from "./time";

export type Summary = { readonly phrase: Phrase<Warning>; readonly evidence: readonly Entry[] };

const timed = ["slowDisk", "lateHeartbeat", "slowApply"] as const;
const failures = { refused: "refused", closed: "lostConnection", timeout: "timedOut" } as const;

/** How many lines are cited for one kind of warning. */
const maxEvidence = 3;

export function warningsOf({ name: server, entries }: Server): Summary[] {
  const summaries: Summary[] = [];
  const add = (code: Warning, lines: readonly Entry[], fields: Phrase<Warning>["fields"] = {}): void => {
    const [first] = lines;
    if (first === undefined) return;
    const time = first.stamp === undefined ? "?" : clockText(first.stamp);
    const evidence = lines.slice(0, maxEvidence).sort((a, b) => a.index - b.index);
    summaries.push({ phrase: { code, fields: { server, n: lines.length, time, ...fields } }, evidence });
  };
  const lengthOf = (entry?: Entry): number => entry?.fact?.duration ?? 0;
  for (const kind of timed) {
    const lines = entries.filter((entry) => is(kind)(entry) && lengthOf(entry) > 0);
    lines.sort((a, b) => lengthOf(b) - lengthOf(a));
    add(kind, lines, { duration: durationText(lengthOf(lines[0])) });
  }
  const failed = entries.filter(({ fact, peer }) => fact?.failure !== undefined && peer !== undefined);
  for (const [failure, code] of Object.entries(failures)) {
    const lines = failed.filter(({ fact }) => fact?.failure === failure);
    const cited = firstOfEachPeer(lines);
    add(code, cited, { n: lines.length, servers: cited.map(({ peer }) => peer?.name ?? "") });
  }
  add("failedElections", entries.filter(is("retry")));
  return summaries;
}
