// Safety of each server's log: what may be appended to it and removed from it, and how far it is committed and applied.

import type { Entry, Event, ServerName } from "../../wire/protocol";
import { unknown } from "./log";
import type { Watch } from "./watch";

/** A leader never removes entries from its log (§5.3). One that may have restarted has led until then only if it goes on to lead its term; and
 *  what it had before its election may have been gone by then. */
export const leaderAppendOnly: Watch = (cluster, court) => {
  /** By server, what it has removed, and where its log ended when it was elected. */
  const removed = new Map<ServerName, { readonly index: number; readonly term: number; readonly earlier: number; readonly leads: number }>();
  const elected = new Map<ServerName, number>();
  const tell = (event: Event, server: ServerName, { index, term, earlier, leads }: { readonly index: number; readonly term: number; readonly earlier: number; readonly leads: number }): void =>
    court.violation(event, "leaderAppendOnly", "leaderRemoves", { server, index, term: leads }, { servers: [server], index, term, earlier });
  return {
    role({ server, to }) {
      if (to === "leader") elected.set(server, cluster.server(server).log.end);
    },
    truncate(event, { inferred }) {
      const { server, fromIndex: index } = event;
      const { role, term: leads, since, log, mayRestart } = cluster.server(server);
      if (role !== "leader" || inferred) return;
      const what = { index, term: known(log.termAt(index)), earlier: since.role, leads };
      if (!mayRestart) tell(event, server, what);
      else if (index > (elected.get(server) ?? Infinity)) removed.set(server, what);
    },
    sent(event) {
      const { type, from, term } = event.message;
      const what = type === "AppendEntries" ? removed.get(from) : undefined;
      if (what !== undefined && term === what.leads) tell(event, from, what);
    },
  };
};

/** Seen is an entry as it was first seen in a log, with the term of the one before it. */
type Seen = { readonly entry: Entry; readonly before: number; readonly server: ServerName; readonly seq: number };

/** Entries with the same index and term are the same, and so is all before them (§5.3). It is enough to compare each with the one
 *  before it; the rest follows. */
export const logMatching: Watch = (cluster, court) => {
  const first: (Seen | undefined)[] = []; // by index
  const others = new Map<string, Seen>();
  const seen = ({ index, term }: Entry): Seen | undefined => {
    const at = first[index];
    return at === undefined || at.entry.term === term ? at : others.get(`${index} ${term}`);
  };
  return {
    append(event, { inferred, guess = false }) {
      if (inferred) return;
      const { server, index: start, entries } = event;
      const { log, logTold, since } = cluster.server(server);
      if (start !== log.end + 1 && logTold) {
        const fields = { server, index: start, lastIndex: log.end };
        court.violation(event, "logMatching", "gapInLog", fields, { servers: [server], index: start, term: entries[0]?.term ?? 0, earlier: since.log });
        return;
      }
      let before = start === log.end + 1 && !guess ? log.lastTerm : unknown;
      for (const entry of entries) {
        const { index, term } = entry;
        const known = seen(entry);
        if (known === undefined) {
          const now = { entry, before, server, seq: event.seq };
          if (first[index] === undefined) first[index] = now;
          else others.set(`${index} ${term}`, now);
        } else {
          const about = { servers: [known.server, server], index, term, earlier: known.seq };
          const fields = { server, other: known.server, index, term };
          if (!same(known.entry, entry)) return court.violation(event, "logMatching", "entriesDiffer", fields, about);
          if (known.before !== before && known.before !== unknown && before !== unknown) {
            return court.violation(event, "logMatching", "entriesFollow", { ...fields, beforeTerm: before, otherTerm: known.before }, about);
          }
        }
        before = term;
      }
    },
  };
};

/** Whether two entries hold the same, as far as the trace says what they hold. */
function same(a: Entry, b: Entry): boolean {
  const one = a.data;
  const other = b.data;
  if (isUntold(a) || isUntold(b)) return true;
  if (a.type !== b.type) return false;
  if (one === other || one === undefined || other === undefined) return true;
  if (one.voters !== undefined || other.voters !== undefined) return JSON.stringify(one) === JSON.stringify(other);
  return one.key === other.key && one.value === other.value && one.expect === other.expect && one.client === other.client && one.serial === other.serial;
}

/** Of an entry of a trace there may be known no more than its term. */
function isUntold({ type, data }: Entry): boolean {
  return type === "entry" && data === undefined;
}

/** Terms never fall along a log (§5.3), and none is above its server's own (§5.1). */
export const termsInOrder: Watch = (cluster, court) => ({
  append(event, { inferred, guess = false }) {
    if (inferred) return;
    const { server, entries } = event;
    const { log, term: currentTerm, termTold, since } = cluster.server(server);
    let beforeTerm = event.index === log.end + 1 && !guess ? log.lastTerm : unknown;
    for (const [i, { index, term }] of entries.entries()) {
      const about = { servers: [server], index, term };
      if (term < beforeTerm) {
        return court.violation(event, "termsInOrder", "termsFall", { server, index, term, beforeTerm }, { ...about, earlier: i === 0 ? since.log : 0 });
      }
      if (term > currentTerm && termTold) {
        return court.violation(event, "termsInOrder", "termAhead", { server, index, term, currentTerm }, { ...about, earlier: since.term });
      }
      beforeTerm = term;
    }
  },
});

/** A server removes no entry that it knows to be committed, and its commitIndex never falls while it runs (§5.3). */
export const committedStays: Watch = (cluster, court) => ({
  truncate(event, { inferred }) {
    const { server, fromIndex: index } = event;
    const own = cluster.server(server);
    const { commit: commitIndex, since, log } = own;
    if (index > commitIndex || inferred || (own.mayRestart && !own.hasSaved("index", index))) return;
    const about = { servers: [server], index, term: known(log.termAt(index)), earlier: since.commit };
    court.violation(event, "committedStays", "committedRemoved", { server, index, commitIndex }, about);
  },
  commit(event, told) {
    const { server, index, term } = event;
    const { commit: commitIndex, since, mayRestart, appends } = cluster.server(server);
    if (index >= commitIndex || told.inferred || mayRestart) return;
    // Figure 2's min(leaderCommit, index of last new entry) lowers commitIndex if the request ends early. That does no harm.
    const requests = [...cluster.all].flatMap(({ name }) => appends.answeredBy(name));
    if (requests.some(({ message: { leaderCommit = 0, prevLogIndex = NaN, entries = [] } }) => leaderCommit > commitIndex && prevLogIndex + entries.length === index)) return;
    court.violation(event, "committedStays", "commitFalls", { server, index, commitIndex }, { servers: [server], index, term, earlier: since.commit });
    if (requests.some(({ message }) => message.leaderCommit === index)) court.mistake("lowersCommit", server, told, { index, commitIndex });
  },
  installed(event, { inferred }) {
    const { server, lastIncludedIndex: index, lastIncludedTerm: term } = event;
    const { commit: commitIndex, since, mayRestart } = cluster.server(server);
    if (index >= commitIndex || inferred || mayRestart) return;
    court.violation(event, "committedStays", "snapshotFalls", { server, index, commitIndex }, { servers: [server], index, term, earlier: since.commit });
  },
});

/** What is committed is in the log, and entries are applied one after the other (Figure 2). Whether they were committed by then can't be
 *  judged: many programs tell of commitIndex less often than of what they apply. */
export const commitWithinLog: Watch = (cluster, court) => {
  /** By server, the entries that it passed over when it went on last. */
  const passed = new Map<ServerName, { readonly after: number; readonly before: number }>();
  return {
    commit(event, told) {
      const { server, index, term } = event;
      const own = cluster.server(server);
      const { log, logTold, since } = own;
      if (!logTold || told.inferred || index <= Math.max(log.end, own.snapshotOffered) || own.mayDiffer(index)) return;
      const about = { servers: [server], index, term, earlier: since.log };
      court.violation(event, "commitWithinLog", "commitBeyondLog", { server, index, lastIndex: log.end }, about);
      const isCopied = [...cluster.all].some(({ name }) => own.appends.answeredBy(name).some(({ message }) => message.leaderCommit === index));
      if (isCopied) court.suspect("commitUnbounded", server, told, { index, lastIndex: log.end });
    },
    apply(event, told) {
      const { server, index, term } = event;
      const { applied: lastApplied, appliedTold, snapshotDue, appliedBeforeSnapshot, since, log, logTold } = cluster.server(server);
      if (!appliedTold || index === lastApplied + 1 || ((snapshotDue || told.guess === true) && index > lastApplied)) return; // see snapshots.ts
      // Who goes on further ahead may have got a snapshot, and who goes back may have restarted, without a line that says so. It is
      // sure if the server has the entries between, or comes to them later.
      const [skips, gap] = [index > lastApplied && logTold && log.termAt(lastApplied + 1) !== unknown, passed.get(server)];
      if (index > lastApplied) passed.set(server, { after: lastApplied, before: index });
      const followsSnapshot = since.loaded === since.applied;
      if (!skips && !followsSnapshot && (gap === undefined || index <= gap.after || index >= gap.before)) return;
      const about = { servers: [server], index, term, earlier: since.applied };
      court.violation(event, "commitWithinLog", "appliedOutOfTurn", { server, index, lastApplied }, about);
      const isRolledBack = followsSnapshot && appliedBeforeSnapshot > lastApplied && index === appliedBeforeSnapshot + 1;
      const cause = court.causeAmong(["appliesWrongEntry"], event.at, [server]);
      court.mistake(isRolledBack ? "staleSnapshot" : "applyOutOfTurn", server, told, { index, lastApplied, before: appliedBeforeSnapshot }, { cause });
    },
    crashed({ server }) {
      passed.delete(server);
    },
  };
};

/** A term that may not be known; 0 then, as where there is none. */
function known(term: number): number {
  return Math.max(term, 0);
}
