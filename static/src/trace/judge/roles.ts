// Compares what a server sends with its role, and its role with the terms that it has seen (Figure 2, rules for servers).

import type { Message, ServerName } from "../../wire/protocol";
import type { Cluster } from "./cluster";
import type { Told } from "./finding";
import type { Watch } from "./watch";

/** On a busy machine, a reply can wait long for the lock. After this many round trips, it has been read. */
const roundTrips = 3;

/** asksAsFollower reports whether a RequestVote is for a term that its sender entered as a follower. */
export function asksAsFollower(cluster: Cluster, { from, term }: Message): boolean {
  const server = cluster.server(from);
  if (!cluster.logs("role") || !cluster.logs("term") || server.mayRestart || term !== server.term) return false;
  // Some programs have no candidate role, and so can't be told from followers.
  if (!server.adopted || ![...cluster.all].some(({ wasCandidate }) => wasCandidate)) return false;
  return server.loggedRole === "follower" && server.campaigned < term && server.votedFor !== from;
}

type Suspicion = {
  readonly code: "asksAsFollower" | "appendsAsFollower" | "staysLeader";
  readonly term: number;
  readonly peer: ServerName;
  readonly told: Told;
};

export const roleDecisions: Watch = (cluster, court) => {
  if (!cluster.logs("role") || !cluster.logs("term")) return {};
  /** Some programs log a role after they have acted on it, so a suspicion is only confirmed when the term ends. */
  const suspicions = new Map<ServerName, Suspicion>();
  /** By leader, its round trips in a row that ended in a reply with a higher term, and the id of the last reply. */
  const outdated = new Map<ServerName, { readonly ownTerm: number; readonly trips: number; readonly reply: number }>();

  const settle = ({ server }: { readonly server: ServerName }): void => {
    const suspicion = suspicions.get(server);
    if (suspicion === undefined) return;
    suspicions.delete(server);
    const { code, term, peer, told } = suspicion;
    const { campaigned, led } = cluster.server(server);
    // A candidate may have won even though its role was misread, unless another server leads the term.
    const mayHaveWon = led >= term || (campaigned >= term && ![...cluster.all].some((other) => other.led === term));
    if (code === "asksAsFollower" ? campaigned < term : !mayHaveWon) court.mistake(code, server, told, { term, peer });
  };
  const suspect = (code: Suspicion["code"], { from, to, term = 0 }: Message, told: Told): void => {
    if (!suspicions.has(from)) suspicions.set(from, { code, term, peer: to, told });
  };
  const checkAppend = (message: Message, told: Told): void => {
    const { term, led, campaigned, loggedRole, mayRestart } = cluster.server(message.from);
    if (message.term !== term || led === term || mayRestart || !cluster.logs("term")) return;
    if (loggedRole !== "leader") suspect("appendsAsFollower", message, told);
    else if (campaigned < term) suspect("staysLeader", message, told);
  };

  return {
    sent({ message }, told) {
      if (told.inferred) return;
      const { type, from, to } = message;
      if (type === "AppendEntriesReply") {
        const { role, term: ownTerm } = cluster.server(from);
        if (role === "candidate" && message.success === true && told.request?.term === ownTerm && cluster.traced)
          court.observe("staysCandidate", from, told, { leader: to, term: ownTerm });
      }
      if (type === "AppendEntries") checkAppend(message, told);
      else if (type === "RequestVote" && asksAsFollower(cluster, message)) suspect("asksAsFollower", message, told);
    },
    delivered({ message: id, type, from: peer, to }, told) {
      if (told.inferred || told.guess === true || type !== "AppendEntriesReply") return;
      const term = cluster.message(id)?.term ?? 0;
      const { term: ownTerm, role } = cluster.server(to);
      const request = term > ownTerm && role === "leader" ? cluster.requestOf(id) : undefined;
      // A server may drop the replies to its requests of an earlier term without reading them.
      if (request?.term !== ownTerm) return;
      const known = outdated.get(to);
      const { trips = 0, reply = 0 } = known?.ownTerm === ownTerm ? known : {};
      if (request.id < reply) return;
      outdated.set(to, { ownTerm, trips: trips + 1, reply: id });
      if (trips >= roundTrips) court.observe("ignoresReplyTerm", to, told, { peer, term, ownTerm });
    },
    role({ server, from, to, term }, told) {
      const { termLine, led, appends } = cluster.server(server);
      if (from === "leader" && to === "follower" && led === term && termLine !== told.line && cluster.traced)
        court.observe(appends.awaits(server) ? "sendsToItself" : "stepsDownInTerm", server, told, { term });
    },
    term: settle,
    crashed: settle,
    end() {
      for (const server of [...suspicions.keys()]) settle({ server });
    },
  };
};
