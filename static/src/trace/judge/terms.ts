// Mistakes with terms: a higher one that changes nothing, and a leader of an older one who is obeyed.

import type { EventOf, ServerName } from "../../wire/protocol";
import type { Watch } from "./watch";

/** So often it must be seen: two messages can be taken in at the same time. */
const enough = 2;

/** A server sees a higher term and stays in its own (§5.1). */
export const ignoreTerm: Watch = (cluster, court) => {
  /** The leaders that have got an answer with a higher term, and how often they have answered others since with their old one. Only an
   *  answer shows that a server has read so far: messages can wait in front of it. */
  const outdated = new Map<ServerName, { readonly term: number; readonly peer: ServerName; readonly seq: number; answers: number }>();
  return {
    sent({ message }, told) {
      const { type, from, to, term } = message;
      if (term === undefined || (type !== "AppendEntriesReply" && type !== "RequestVoteReply")) return;
      const server = cluster.server(from);
      const requests = (type === "AppendEntriesReply" ? server.appends : server.votesAsked).answeredBy(to);
      if (requests.length === 0) return;
      const seen = outdated.get(from);
      if (seen !== undefined && term >= seen.term) outdated.delete(from);
      else if (seen !== undefined && requests.every(({ seq }) => seq > seen.seq) && ++seen.answers >= enough) {
        court.mistake("ignoreTerm", from, told, { peer: seen.peer, term: seen.term, ownTerm: term });
      }
      // Votes can be refused so on purpose, by who hears a leader; a leader is always followed.
      const higher = Math.min(...requests.map(({ message: request }) => request.term ?? 0));
      if (type === "AppendEntriesReply" && higher > term && server.term < higher) court.mistake("ignoreTerm", from, told, { peer: to, term: higher, ownTerm: Math.max(term, server.term) });
    },
    delivered({ seq, message: id, type, from, to }: EventOf<"delivered">, { inferred, guess = false }) {
      if (inferred || guess || type !== "AppendEntriesReply") return;
      const term = cluster.message(id)?.term ?? 0;
      const server = cluster.server(to);
      if (server.role === "leader" && !server.mayRestart && term > server.term && !outdated.has(to)) outdated.set(to, { term, peer: from, seq, answers: 0 });
    },
    crashed({ server }) {
      outdated.delete(server);
    },
  };
};

/** A server takes entries from a leader of an older term than its own (§5.1). */
export const obeyOldLeader: Watch = (cluster, court) => ({
  sent({ message: { type, from, to, success, term: ownTerm } }, told) {
    if (type !== "AppendEntriesReply" || success !== true || ownTerm === undefined) return;
    const requests = cluster.server(from).appends.answeredBy(to);
    const [request] = requests;
    if (request === undefined || !requests.every(({ message, ownTerm: before }) => (message.term ?? Infinity) < Math.min(ownTerm, before))) return;
    court.mistake("obeyOldLeader", from, told, { leader: to, term: request.message.term ?? 0, ownTerm });
  },
});

/** Most AppendEntries carry an old term in which their sender never campaigned, so it isn't one that the sender once led (§5.1). */
export const appendMisstatesTerm: Watch = (cluster, court) => {
  if (!cluster.traced || !cluster.logs("term")) return {};
  const campaigns = new Set<string>();
  let [right, wrong] = [0, 0];
  return {
    sent({ message: { type, from, to: peer, term } }, told) {
      if (type === "RequestVote") campaigns.add(`${from} ${term}`);
      const { role, term: ownTerm } = cluster.server(from);
      if (type !== "AppendEntries" || term === undefined || role !== "leader") return;
      if (term >= ownTerm || campaigns.has(`${from} ${term}`)) right++;
      else if (++wrong > right) court.observe("appendMisstatesTerm", from, told, { peer, term, ownTerm });
    },
    end() {
      if (wrong > right) court.reportObserved("appendMisstatesTerm", enough);
    },
  };
};
