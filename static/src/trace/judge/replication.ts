// Mistakes with copies of the log: what is agreed to without a look, cut without need, or found one by one.

import type { ServerName } from "../../wire/protocol";
import type { Server } from "./server";
import type { Told } from "./finding";
import { unknown } from "./log";
import type { Watch } from "./watch";

/** A follower agrees to an AppendEntries that builds on an entry which it does not have (§5.3): often to heartbeats, which are
 *  taken for nothing but a sign of life. */
export const skipLogCheck: Watch = (cluster, court) => ({
  sent({ message: { type, from, to, success } }, told) {
    if (type !== "AppendEntriesReply" || success !== true) return;
    const { appends, snapshotOffered } = cluster.server(from);
    const requests = appends.answeredBy(to);
    const [request] = requests;
    if (request === undefined || cluster.logsDisagree || !requests.every(({ unfounded }) => unfounded)) return;
    const { prevLogIndex: index = 0, prevLogTerm: term = 0 } = request.message;
    if (index <= snapshotOffered) return; // a snapshot may have been installed first
    const isHeartbeat = requests.every(({ message }) => message.entries?.length === 0);
    court.mistake(isHeartbeat ? "heartbeatUnchecked" : "skipLogCheck", from, told, { leader: to, index, term });
  },
});

/** A follower agrees to entries, and keeps its own others in their places (§5.3). */
export const keepConflict: Watch = (cluster, court) => ({
  sent({ message: { type, from, to, success, term: replyTerm } }, told) {
    if (type !== "AppendEntriesReply" || success !== true) return;
    const { log, logTold, term: ownTerm, appends } = cluster.server(from);
    const requests = appends.answeredBy(to);
    if (!logTold || cluster.logsDisagree || requests.length === 0 || replyTerm !== ownTerm) return;
    const leader = cluster.server(to).log; // a message may tell no more than how many entries it has
    let kept: { readonly index: number; readonly term: number; readonly ownTerm: number } | undefined;
    for (const { message } of requests) {
      const other = message.term === ownTerm ? message.entries?.find(({ index, term }) => log.termAt(index) > 0 && log.termAt(index) !== term && leader.termAt(index) === term) : undefined;
      if (other === undefined) return;
      kept = { index: other.index, term: other.term, ownTerm: log.termAt(other.index) };
    }
    if (kept !== undefined) court.mistake("keepConflict", from, told, { leader: to, ...kept });
  },
});

/** A follower removes an entry that its leader has, too (§5.3): often for an old message that holds less than the log by now. */
export const cutNoConflict: Watch = (cluster, court) => ({
  truncate(event, told) {
    const { server, fromIndex: index } = event;
    const own = cluster.server(server);
    const term = own.log.termAt(index);
    const leader = leaderOf(cluster.all, own);
    if (own.begun > own.since.log || told.inferred || (own.mayRestart && !own.hasSaved("index", index))) return; // what it has found after its start
    if (!own.logTold || term === unknown || leader === undefined || leader.log.termAt(index) !== term) return;
    if (court.causeAmong(["snapshotDropsTail"], event.at, [server]) !== undefined) return;
    // A request from another server that claims the same term can conflict with the entry.
    const isRival = ({ name }: Server): boolean => name !== leader.name && own.appends.answeredBy(name).some(({ message }) => message.term === own.term);
    if ([...cluster.all].some(isRival)) return;
    court[own.appends.mustRefuse ? "suspect" : "mistake"]("cutNoConflict", server, told, { leader: leader.name, index, term, lastIndex: own.log.end });
  },
});

/** The leader of the term in which a server is, if both that and its log are told. */
export function leaderOf(servers: Iterable<Server>, { name, term }: Server): Server | undefined {
  if (term === 0) return undefined;
  for (const server of servers) if (server.role === "leader" && server.term === term && server.name !== name && server.logTold) return server;
  return undefined;
}

/** So many steps were of no use before it is told; where the follower's log is not known, they must be more. */
const wasted = { known: 3, unknown: 8 };

type Way = { term: number; next: number; from: number; steps: number; known: number };

/** A leader looks for the place where the logs agree one entry at a time (§5.3). Sure is only what a hint of the follower would have
 *  spared: entries behind the end of its log, or of a term that it has been found to differ in. */
export const slowBacktrack: Watch = (cluster, court) => {
  const ways = new Map<ServerName, Map<ServerName, Way>>();
  let sent = false;
  const tries = (told: Told, leader: ServerName, peer: ServerName, term: number, next: number): void => {
    let all = ways.get(leader);
    if (all === undefined) ways.set(leader, (all = new Map()));
    let way = all.get(peer);
    if (way === undefined) all.set(peer, (way = { term, next, from: next, steps: 0, known: 0 }));
    if (way.term === term && next === way.next) return;
    if (way.term !== term || next !== way.next - 1) {
      way.term = term;
      way.next = way.from = next;
      way.steps = way.known = 0;
      return;
    }
    const follower = cluster.server(peer);
    const own = cluster.server(leader).log;
    way.next = next;
    way.steps++;
    const index = next - 1;
    const other = follower.log.termAt(index);
    const isSpared = follower.logTold && own.termAt(index) !== other && (index > follower.log.end || (other > 0 && other === follower.log.termAt(index + 1)));
    if (isSpared) way.known++;
    const isSure = follower.logTold ? way.known >= wasted.known : way.steps >= wasted.unknown && own.termAt(index) === own.termAt(way.from - 1);
    if (isSure) court.mistake("slowBacktrack", leader, told, { peer, from: way.from, to: next, steps: way.steps });
  };
  return {
    sent({ message: { type, from, to, term = 0, prevLogIndex, entries } }, told) {
      if (type !== "AppendEntries" || prevLogIndex === undefined) return;
      if (prevLogIndex === 0 && entries?.length === 0) return; // some heartbeats leave it out
      if (!sent) ways.clear();
      sent = true;
      tries(told, from, to, term, prevLogIndex + 1);
    },
    progress({ server, peer, nextIndex }, told) {
      if (!sent) tries(told, server, peer, cluster.server(server).term, nextIndex);
    },
  };
};
