// Puts the lines of a cluster in one order. Each host has its own clock, and some logs have whole seconds only.

import type { Entry, Server } from "./fact";

/** Order says that one line must have been printed before another, whatever their timestamps say. */
type Order = readonly [earlier: Entry, later: Entry];

/** The most that a timestamp can be behind the moment of its line. */
export const slackOf = ({ stamp }: Entry): number => (stamp?.coarse === false ? 0 : 1000);

/**
 * fillTerms gives hashicorp/raft's leader lines their term. The library prints it when it starts the election,
 * and recent versions also when it wins.
 */
export function fillTerms({ entries }: Server): void {
  let source: Entry | undefined;
  for (const entry of entries) {
    const { fact } = entry;
    if (fact?.kind === "won" && fact.term !== undefined) source = entry;
    if (fact?.kind !== "role") continue;
    if (
      fact.role === "leader" &&
      fact.term === undefined &&
      source !== undefined &&
      entry.time - source.time < 30_000
    ) {
      entry.fact = { ...fact, term: source.fact?.term, inferred: source.fact?.kind !== "won" };
    }
    source = fact.role === "candidate" ? entry : undefined;
  }
}

function ordersOf(servers: readonly Server[]): Order[] {
  // A key that appears twice is ambiguous: the cluster may have been rebuilt.
  const causes = new Map<string, Entry | undefined>();
  const entries = servers.flatMap(({ entries: own }) => own.filter(({ fact, stamp }) => fact?.term && stamp));
  for (const entry of entries) {
    const { kind, role, term } = entry.fact ?? {};
    if (kind !== "vote" && role !== "leader" && role !== "candidate") continue;
    const key = `${role ?? kind} ${entry.server?.id} ${term}`;
    causes.set(key, causes.has(key) ? undefined : entry);
  }
  const causeKinds: Record<string, string> = { leader: "leader", vote: "candidate", voteReceived: "vote" };
  const orders = entries.flatMap((entry): Order[] => {
    const { kind = "", term, via } = entry.fact ?? {};
    const cause =
      kind === "higherTerm" ? { leader: "leader", vote: "candidate", reply: "" }[via ?? "reply"] : causeKinds[kind];
    const earlier = causes.get(`${cause} ${entry.peer?.id} ${term}`);
    return earlier === undefined ? [] : [[earlier, entry]];
  });
  const wins = entries.filter(({ fact }) => fact?.role === "leader");
  const termOf = ({ fact }: Entry): number => fact?.term ?? 0;
  const isRebuilt = wins.some(
    (win, i) => win.server === wins[i - 1]?.server && termOf(win) <= termOf(wins[i - 1] as Entry),
  );
  wins.sort((a, b) => termOf(a) - termOf(b));
  if (wins.some((win, i) => i > 0 && termOf(win) === termOf(wins[i - 1] as Entry)) || isRebuilt) return [];
  for (let i = 1; i < wins.length; i++) orders.push([wins[i - 1] as Entry, wins[i] as Entry]);
  return orders.filter(([earlier, later]) => earlier.server !== later.server);
}

/** alignClocks shifts each log forward by the least amount that puts causes before effects, and returns the shifts. */
export function alignClocks(servers: readonly Server[]): ReadonlyMap<Server | undefined, number> {
  const orders = ordersOf(servers);
  const shifts = new Map<Server | undefined, number>();
  // Clocks that drift or jump fit no single shift. Then only large disagreements are corrected, or none.
  for (const tolerance of [0, 2000]) {
    let moved = true;
    for (let round = 0; moved && round <= servers.length && round < 20; round++) {
      moved = false;
      for (const [earlier, later] of orders) {
        const needed = earlier.time + (shifts.get(earlier.server) ?? 0) - later.time - slackOf(later) - tolerance;
        if (needed <= (shifts.get(later.server) ?? 0) + 1e-3) continue;
        shifts.set(later.server, needed);
        moved = true;
      }
    }
    if (!moved) break;
    shifts.clear();
  }
  for (const [server, shift] of shifts) for (const entry of server?.entries ?? []) entry.time += shift;
  return shifts;
}

/** rankOf orders lines that happen within the same second: a campaign, its votes, the win, and news of the win. */
function rankOf({ fact }: Entry): number {
  if (fact?.term === undefined) return -1;
  const { kind, role, via, term } = fact;
  if (kind === "leader" || via === "leader") return 4 * term + 3;
  return 4 * term + (role === "leader" || kind === "voteReceived" ? 2 : role === "candidate" ? 0 : 1);
}

/** interleave merges the servers' logs, and keeps each one in its own order. */
export function interleave(servers: readonly Server[]): Entry[] {
  const logs = servers.filter(({ entries }) => entries.length > 0).map(({ entries }) => ({ entries, next: 0 }));
  const precedes = (a: Entry, b: Entry): boolean => {
    const isClose = a.time <= b.time + slackOf(b) && b.time <= a.time + slackOf(a);
    const isTied = a.time === b.time || (isClose && Math.abs(a.time - b.time) < 1000 && a.fact?.term && b.fact?.term);
    return isTied ? rankOf(a) < rankOf(b) : a.time < b.time;
  };
  const merged: Entry[] = [];
  for (;;) {
    let best: (typeof logs)[number] | undefined;
    let first: Entry | undefined;
    for (const log of logs) {
      const entry = log.entries[log.next];
      if (entry === undefined || (first !== undefined && !precedes(entry, first))) continue;
      best = log;
      first = entry;
    }
    if (best === undefined || first === undefined) return merged;
    best.next++;
    first.index = merged.push(first) - 1;
  }
}
