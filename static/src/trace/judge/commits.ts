// Mistakes with what counts as committed.

import type { Message } from "../../wire/protocol";
import { isBlank } from "./appends";
import { noteOf } from "./finding";
import type { Told } from "./finding";
import type { Log } from "./log";
import { leaderOf } from "./replication";
import type { Watch } from "./watch";

/** A leader commits an entry of an earlier term by counting its copies (§5.4.2, Figure 8). */
export const countOldTerm: Watch = (cluster, court) => {
  /** The highest commitIndex that any server has told: what was committed before is no news of this leader. */
  let highest = 0;
  /** By leader, a commit of an old entry: one that comes to an entry of its own term at once has only gone there step by step. */
  const waiting = new Map<string, { readonly told: Told; readonly index: number; readonly term: number; readonly ownTerm: number }>();
  const settle = (server: string): void => {
    const found = waiting.get(server);
    if (found === undefined) return;
    waiting.delete(server);
    court.mistake("countOldTerm", server, found.told, { index: found.index, term: found.term, ownTerm: found.ownTerm });
  };
  /** Whether a majority has an entry of the leader's own term. Then the rule would have committed the older entries, too. */
  const isCovered = (log: Log, term: number): boolean => {
    const first = log.firstOfTerm(log.end);
    const holders = [...cluster.all].filter((other) => other.logTold && other.log.termAt(first) === term);
    return log.lastTerm === term && holders.length >= cluster.majority(cluster.size);
  };
  return {
    commit(event, told) {
      const { server, index } = event;
      const { role, term: ownTerm, log, logTold } = cluster.server(server);
      const term = log.termAt(index);
      const isOld = !told.inferred && role === "leader" && logTold && term > 0 && term < ownTerm && index > highest && !isCovered(log, ownTerm);
      highest = Math.max(highest, index);
      if (isOld) waiting.set(server, waiting.get(server) ?? { told, index, term, ownTerm });
      else waiting.delete(server);
    },
    sent({ message }) {
      if (waiting.size > 0) settle(message.from);
    },
    delivered({ to }) {
      if (waiting.size > 0) settle(to);
    },
    role({ server }) {
      settle(server);
    },
    crashed({ server }) {
      settle(server);
    },
    end() {
      for (const server of [...waiting.keys()]) settle(server);
    },
  };
};

/** A follower takes an entry for committed that is not its leader's (§5.3): it went by the end of its log, not by what the leader's
 *  message had compared. */
export const commitUnverified: Watch = (cluster, court) => {
  const commit = ({ server, index }: { readonly server: string; readonly index: number }, told: Told): void => {
    const own = cluster.server(server);
    if (own.role === "leader" || !own.logTold || told.inferred) return;
    const term = own.log.termAt(index);
    const leader = leaderOf(cluster.all, own);
    const leaderTerm = leader?.log.termAt(index) ?? 0;
    if (leader === undefined || term <= 0 || term > own.term || leaderTerm <= 0 || term === leaderTerm || court.hasFallen("logMatching")) return;
    // If the request did cover this index, then the bound was right, and the entry should have been replaced.
    const requests = own.appends.answeredBy(leader.name);
    if (requests.length > 0 && requests.every(({ message, unfounded }) => !unfounded && lastOf(message) >= index)) {
      // The tester can stop at the wrong apply before the reply is traced.
      if (cluster.exact) court.observe("keepConflict", server, told, { leader: leader.name, index, term: leaderTerm, ownTerm: term });
      return;
    }
    const fields = { leader: leader.name, index, term, leaderTerm };
    if (own.appends.mustRefuse) return court.suspect("commitUnverified", server, told, fields);
    const isUnverifiable = requests.length > 0 && requests.every(({ message }) => isBlank(message));
    court.mistake("commitUnverified", server, told, fields, isUnverifiable ? { cause: noteOf("blankHeartbeat", { server: leader.name, peer: server }) } : {});
  };
  return {
    commit,
    apply(event, told) {
      // If a handler applies the wrong entry itself, the tester exits before the trace shows the commit.
      const { commit: commitIndex, appends } = cluster.server(event.server);
      if (cluster.exact && event.index > commitIndex && !appends.isEmpty && court.hasFallen("stateMachineSafety")) commit(event, told);
    },
  };
};

/** What was held back is told once the answer has shown no cause of it. It looks at answers after those who find causes. */
export const settled: Watch = (_, court) => ({
  sent({ message: { type, from } }) {
    if (type === "AppendEntriesReply") court.settle(from);
  },
  crashed({ server }) {
    court.settle(server);
  },
  end() {
    court.settleAll();
  },
});

/** What has become of a leader's messages to one server in a term: the last entry that was sent, has arrived, and can be acknowledged;
 *  and when the leader wrote to it last, counted in messages. */
type Copies = { readonly term: number; sent: number; arrived: number; open: number; acknowledged: number; latest: number };

/** Whom a leader has passed over so many times, and who lacks the entry, it takes for no member any more. */
const passed = 4;

/** A leader commits an entry that fewer than a majority have (§5.3). Whoever may have it counts. */
export const commitMinority: Watch = (cluster, court) => {
  const leaders = new Map<string, Map<string, Copies>>();
  /** Whether the trace tells when entries arrive. */
  let arrivals = false;
  /** Whether it tells who agrees: then whoever hasn't is not counted. */
  let answered = false;
  let messages = 0;
  const elected = new Map<string, number>();
  /** By leader, the last reply that it received, if that was a rejection. */
  const rejections = new Map<string, { readonly peer: string; readonly told: Told }>();
  const of = (leader: string, peer: string, term: number): Copies => {
    let peers = leaders.get(leader);
    if (peers === undefined) leaders.set(leader, (peers = new Map()));
    let copies = peers.get(peer);
    if (copies === undefined || copies.term < term) peers.set(peer, (copies = { term, sent: -1, arrived: 0, open: 0, acknowledged: 0, latest: 0 }));
    return copies;
  };
  return {
    sent({ message }, { open = false, inferred }) {
      const { type, from, to } = message;
      const term = message.term ?? cluster.server(from).term;
      if (type === "AppendEntriesReply" && message.success !== false) {
        const copies = of(to, from, cluster.server(to).term);
        copies.acknowledged = copies.sent;
        answered ||= !inferred;
      }
      if (open && type === "InstallSnapshot") of(from, to, term).open = Infinity;
      if (type !== "AppendEntries") return;
      const copies = of(from, to, term);
      copies.sent = Math.max(copies.sent, lastOf(message));
      if (open) copies.open = Math.max(copies.open, message.prevLogIndex === undefined ? Infinity : lastOf(message));
      copies.latest = ++messages;
    },
    delivered({ message: id, type, from, to }, told) {
      const { inferred, guess = false } = told;
      if (type === "AppendEntriesReply") {
        if (cluster.message(id)?.success === false && !inferred) rejections.set(to, { peer: from, told });
        else rejections.delete(to);
      }
      if (type === "InstallSnapshot") of(from, to, cluster.server(from).term).arrived = Infinity;
      const message = type === "AppendEntries" ? cluster.message(id) : undefined;
      if (message === undefined) return;
      arrivals ||= !inferred;
      const copies = of(from, to, message.term ?? cluster.server(from).term);
      const isKnown = message.prevLogIndex !== undefined; // else it may have brought any entry
      copies.arrived = Math.max(copies.arrived, !isKnown ? Infinity : guess ? copies.sent : lastOf(message));
    },
    commit(event, told) {
      const { server, index } = event;
      const { role, term, log, logTold } = cluster.server(server);
      if (told.inferred || role !== "leader" || !logTold || cluster.changed || cluster.logsDisagree || log.termAt(index) !== term) return;
      let [peers, lacks, answers] = [0, 0, false];
      for (const { name } of cluster.all) if (name !== server) answers ||= of(server, name, term).acknowledged > 0;
      for (const { name, logTold: peerTold, log: peerLog, speaks } of cluster.all) {
        if (name === server) continue;
        const { sent, arrived, open, acknowledged, latest } = of(server, name, term);
        const mayHaveCome = arrived >= index || (open >= index && (acknowledged >= index || !answered || !speaks));
        const isUnanswered = cluster.exact ? cluster.server(name).term <= term && cluster.server(name).acknowledgedIn(term) < index : answers && acknowledged < index;
        const isLacking = (arrivals && !mayHaveCome) || (isUnanswered && peerTold && !peerLog.holds(index, term));
        if (!cluster.exact && (sent < 0 || (isLacking && messages - latest >= passed * cluster.size))) continue;
        peers++;
        if (isLacking) lacks++;
      }
      const have = 1 + peers - lacks;
      const needed = cluster.majority(Math.min(event.voters ?? Infinity, peers + 1));
      if (have >= needed) return;
      const matches = [...cluster.server(server).progress.values()].map(({ matchIndex }) => matchIndex);
      const counted = 1 + matches.filter((match) => match >= index).length;
      const miscounted = matches.some((match) => match > 0) ? noteOf("minorityCounted", { server, index, counted, size: cluster.size }) : undefined;
      const since = elected.get(server) ?? 0;
      const rejection = rejections.get(server);
      const isAfterRejection = rejection !== undefined && matches.every((match) => match === 0) && event.at - rejection.told.event.at < 1_000;
      if (isAfterRejection) court.observe("countsRejection", server, rejection.told, { peer: rejection.peer });
      const cause = (counted < needed ? miscounted : undefined) ?? court.causeAmong(["countsRejection", "matchAhead", "matchNotReset"], since, [server]);
      court.mistake("commitMinority", server, told, { index, have, needed }, { cause });
    },
    role({ server, at }) {
      elected.set(server, at);
    },
    progress({ server, peer, matchIndex, at }, told) {
      const { term, progress } = cluster.server(server);
      const follower = cluster.server(peer);
      const acknowledged = follower.acknowledgedIn(term);
      if (!answered || follower.term > term || matchIndex <= Math.max(acknowledged, progress.get(peer)?.matchIndex ?? 0)) return;
      const code = at === elected.get(server) ? "matchNotReset" : rejections.get(server)?.peer === peer ? "countsRejection" : "matchAhead";
      court.observe(code, server, told, { peer, term, matchIndex, acknowledged });
    },
  };
};

/** The last entry that a message brings, or builds on. */
function lastOf({ prevLogIndex = 0, entries = [] }: Message): number {
  return prevLogIndex + entries.length;
}
