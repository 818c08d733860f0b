// Safety of what the cluster has decided: later leaders have all that is committed, and all servers apply the same.

import type { Event, EventOf, ServerName } from "../../wire/protocol";
import type { Log } from "./log";
import type { Watch } from "./watch";

/** Entries that a leader has found committed at once: those from one index to another, in its log as it was then. */
type Commitment = { readonly from: number; readonly to: number; readonly log: Log; readonly in: number; readonly server: ServerName; readonly seq: number };

/** Elected is the winner of a term, with its log as it was then. */
type Elected = { readonly term: number; readonly server: ServerName; readonly seq: number; readonly log: Log; readonly told: boolean };

/** An entry committed in one term is in the logs of the leaders of all later ones (§5.4.3). */
export const leaderCompleteness: Watch = (cluster, court) => {
  const committed: Commitment[] = [];
  const leaders: Elected[] = []; // by term
  const lacks = (event: Event, leader: Elected, c: Commitment, index: number, earlier: number): void => {
    const fields = { leader: leader.server, leaderTerm: leader.term, index, term: c.log.termAt(index), server: c.server, committedIn: c.in };
    court.violation(event, "leaderCompleteness", "leaderLacks", fields, { servers: [leader.server, c.server], index, term: leader.term, earlier });
  };
  return {
    role(event, told) {
      if (event.to !== "leader" || cluster.isDoubtful(told)) return;
      const { server, term, seq } = event;
      const { log, logTold } = cluster.server(server);
      const leader = { term, server, seq, log, told: logTold };
      const later = after(leaders, term);
      const same = leaders[later - 1]?.term === term;
      if (!same || leaders[later - 1]?.server === server) leaders.splice(later - Number(same), Number(same), leader);
      if (!logTold || court.hasFallen("leaderCompleteness")) return;
      // Whoever has the last of them has those before it, too: else logs don't match.
      let i = committed.length - 1;
      while (i >= 0 && (committed[i]?.in ?? 0) >= term) i--;
      const last = committed[i];
      if (last === undefined || log.holds(last.to, last.log.termAt(last.to))) return;
      for (const c of committed) {
        const index = c.in < term ? firstLacking(log, c) : undefined;
        if (index !== undefined) return lacks(event, leader, c, index, c.seq);
      }
    },
    commit(event) {
      const { server, index, seq } = event;
      const { role, term, log, logTold } = cluster.server(server);
      const from = Math.max(committed.at(-1)?.to ?? 0, log.base) + 1;
      if (role !== "leader" || !logTold || index < from || index > log.end) return;
      const now = { from, to: index, log, in: term, server, seq };
      committed.push(now);
      for (const leader of leaders.slice(after(leaders, term))) {
        const lacking = leader.told ? firstLacking(leader.log, now) : undefined;
        if (lacking !== undefined) return lacks(event, leader, now, lacking, leader.seq);
      }
    },
    forced() {
      committed.length = 0; // a new cluster, which may have lost some
    },
  };
};

/** Where those begin who were elected in later terms. */
function after(leaders: readonly Elected[], term: number): number {
  let i = leaders.length;
  while ((leaders[i - 1]?.term ?? 0) > term) i--;
  return i;
}

/** The first of these entries that a log lacks. */
function firstLacking(log: Log, { from, to, log: holder }: Commitment): number | undefined {
  if (log.holds(to, holder.termAt(to))) return undefined;
  for (let index = from; index < to; index++) {
    if (!log.holds(index, holder.termAt(index))) return index;
  }
  return to;
}

/** Applied is what a server was the first to apply at an index; the term is 0 where the trace doesn't tell which entry that was. */
type Applied = { readonly event: EventOf<"apply">; readonly term: number };

/** What a server has applied, no other server ever applies otherwise (§5.4.3). */
export const stateMachineSafety: Watch = (cluster, court) => {
  const applied: (Applied | undefined)[] = []; // by index
  return {
    apply(event, { bare }) {
      const { server, index } = event;
      const { logTold, log, showsLog } = cluster.server(server);
      // A log that is inferred from messages may be wrong, so only the command on the line itself counts.
      if (!showsLog && bare === true) return;
      const term = showsLog && (logTold || log.base >= index) ? event.term : 0;
      const first = applied[index];
      if (first === undefined) {
        applied[index] = { event, term };
        return;
      }
      const { event: other } = first;
      const about = { servers: [other.server, server], index, term, earlier: other.seq };
      const fields = { server, other: other.server, index };
      const isKnown = first.term > 0 && term > 0;
      // A handler can apply an entry that it has only just stored, before the trace shows its new log.
      if (cluster.traced && cluster.server(server).mayDiffer(index) && !isOther(other, event)) return;
      if (isKnown && first.term !== term) court.violation(event, "stateMachineSafety", "appliedDiffer", { ...fields, term, otherTerm: first.term }, about);
      else if (!isOther(other, event)) return;
      else if (isKnown) court.violation(event, "stateMachineSafety", "appliedOther", { ...fields, term }, about);
      else court.violation(event, "stateMachineSafety", "commandsDiffer", fields, about);
    },
    installed(event, { inferred }) {
      const { server, lastIncludedIndex: index, lastIncludedTerm: term } = event;
      const first = applied[index];
      if (first === undefined || first.term === 0 || first.term === term || inferred) return;
      const { server: other, seq } = first.event;
      const fields = { server, other, index, term, otherTerm: first.term };
      court.violation(event, "stateMachineSafety", "snapshotDiffers", fields, { servers: [other, server], index, term, earlier: seq });
    },
    forced() {
      applied.length = 0;
    },
  };
};

/** Whether the commands differ, as far as they are told. */
function isOther({ data: a, type }: EventOf<"apply">, { data: b, type: other }: EventOf<"apply">): boolean {
  if (a === undefined || b === undefined) return false;
  return type !== other || a.key !== b.key || a.value !== b.value || a.expect !== b.expect || a.client !== b.client || a.serial !== b.serial;
}
