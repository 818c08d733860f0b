// A test's servers often keep printing for a moment after the next test has begun. Those lines must not count for the
// new cluster: they would add servers that it doesn't have, and terms that it never reached.

import type { Row } from "./row";
import { number } from "./row";
import type { Run, Runs } from "./runs";

/** The part of Lines that is needed here. lines.ts imports this file, so its type can't be imported. */
type Lines = {
  readonly at: Float64Array;
  readonly who: Uint8Array;
  readonly runs: Runs;
  row(i: number): Row;
  text(i: number): string;
  isStart(i: number): boolean;
  recipientOf(i: number): number | undefined;
};

/** A new cluster starts, and an old one falls silent, within this many microseconds. */
const overlap = 1_000_000;

/** How many lines at the start of a run are searched for terms of the previous cluster. */
const maxSearched = 300;

const smallestCluster = 3;

/** leftoversOf picks, from the lines of a run, those that the previous run's servers printed. */
export function leftoversOf(lines: Lines, own: readonly number[], previous: Run): readonly number[] {
  const end = (lines.at[own[0] ?? 0] ?? 0) + overlap;
  const late = own.findIndex((i) => (lines.at[i] ?? 0) > end);
  const early = late < 0 ? own : own.slice(0, late);
  const starts = new Map<number, number>();
  for (const i of early) if (lines.isStart(i) && !starts.has(lines.who[i] ?? 0)) starts.set(lines.who[i] ?? 0, i);
  // For each server, the line before which it still belongs to the previous run.
  const before = starts.size > 0 ? byStarts(lines, own, starts, previous) : byTerms(lines, early, previous);
  if (starts.size === 0) for (const server of vanished(lines, own, previous)) before.set(server, Infinity);
  return own.filter((i) => previous.servers.has(lines.who[i] ?? 0) && i < (before.get(lines.who[i] ?? 0) ?? 0));
}

/** Where starts are logged, a server is new from its start on. One that never starts, and that no new server talks to,
 *  is not part of the cluster. */
function byStarts(lines: Lines, own: readonly number[], starts: Map<number, number>, previous: Run) {
  const before = new Map(starts);
  const absent = new Set([...previous.servers].filter((server) => !starts.has(server)));
  for (const i of absent.size === 0 ? [] : own) {
    const who = lines.who[i] ?? 0;
    if (lines.isStart(i)) absent.delete(who);
    else if (i > (starts.get(who) ?? Infinity)) absent.delete(lines.recipientOf(i) ?? -1);
  }
  for (const server of absent) before.set(server, Infinity);
  return before;
}

/** Without starts, a server is old as long as it is in the term in which the previous run left it, or a later one,
 *  provided that it then drops to an earlier term. */
function byTerms(lines: Lines, early: readonly number[], previous: Run): Map<number, number> {
  const before = new Map<number, number>();
  const lastOld = new Map<number, number>();
  for (const i of early.slice(0, maxSearched)) {
    const who = lines.who[i] ?? 0;
    const term = number(lines.row(i)["term"]);
    const oldTerm = previous.terms.get(who) ?? 0;
    if (term === undefined || oldTerm === 0 || before.has(who)) continue;
    if (term >= oldTerm) lastOld.set(who, i);
    else before.set(who, (lastOld.get(who) ?? -1) + 1);
  }
  return before;
}

/** vanished finds the highest-numbered servers of a larger previous cluster: they print only at the very beginning, and
 *  no other server mentions them. */
function vanished(lines: Lines, own: readonly number[], previous: Run): readonly number[] {
  const start = lines.at[own[0] ?? 0] ?? 0;
  const silentFrom = start + Math.min(overlap, ((lines.at[own.at(-1) ?? 0] ?? 0) - start) / 2);
  const lastHeard = new Map<number, number>();
  for (const i of own) lastHeard.set(lines.who[i] ?? 0, lines.at[i] ?? 0);
  const numberOf = (server: number): number => Number(/^S(\d+)$/.exec(lines.runs.name(server))?.[1] ?? NaN);
  const servers = [...lastHeard.keys()].filter((server) => numberOf(server) >= 0);
  servers.sort((a, b) => numberOf(a) - numberOf(b));
  const isMentioned = (server: number): boolean => {
    const name = new RegExp(`\\b${lines.runs.name(server)}\\b`);
    const mentions = (i: number): boolean => lines.recipientOf(i) === server || name.test(lines.text(i));
    return own.some((i) => (lines.at[i] ?? 0) > silentFrom && mentions(i));
  };
  const hasGap = (count: number): boolean => numberOf(servers[count - 1] ?? 0) - numberOf(servers[0] ?? 0) >= count;
  let count = servers.length;
  while (count > smallestCluster || (count > 1 && hasGap(count))) {
    const server = servers[count - 1] ?? 0;
    if (!previous.servers.has(server) || (lastHeard.get(server) ?? 0) > silentFrom || isMentioned(server)) break;
    count--;
  }
  // Clusters have an odd size, so one quiet server next to an even number of others is a member.
  if (count % 2 === 0 && count < servers.length && !hasGap(count + 1)) count++;
  return servers.slice(count);
}
