// Compares what a server sends with its role, and its role with the terms that it has seen (Figure 2, rules for servers).

import type { Message, Micros, ServerName } from "../../wire/protocol";
import type { Cluster } from "./cluster";
import type { Told } from "./finding";
import type { Watch } from "./watch";

/** A server has handled a reply within this time. */
const handlingTime: Micros = 30_000;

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
  /** The first reply with a higher term that each server has received in its current term. */
  const outdated = new Map<ServerName, { readonly peer: ServerName; readonly term: number; readonly at: Micros }>();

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
    sent({ message, at }, told) {
      if (told.inferred) return;
      const { type, from, to, term = Infinity } = message;
      if (type === "AppendEntriesReply") {
        const { role, term: ownTerm } = cluster.server(from);
        if (role === "candidate" && message.success === true && told.request?.term === ownTerm && cluster.traced)
          court.observe("staysCandidate", from, told, { leader: to, term: ownTerm });
      }
      if (type === "AppendEntries") checkAppend(message, told);
      else if (type !== "RequestVote") return;
      else if (asksAsFollower(cluster, message)) suspect("asksAsFollower", message, told);
      const seen = outdated.get(from);
      if (seen === undefined || at - seen.at < handlingTime) return;
      outdated.delete(from);
      if (term < seen.term && term === cluster.server(from).term)
        court.observe("ignoresReplyTerm", from, told, { peer: seen.peer, term: seen.term, ownTerm: term });
    },
    delivered({ message: id, type, from, to, at }, { inferred, guess }) {
      if (inferred || guess === true || !type.endsWith("Reply") || type === "PreVoteReply") return;
      const term = cluster.message(id)?.term ?? 0;
      const server = cluster.server(to);
      // A server may drop the replies to its requests of an earlier term without reading them.
      if (term <= server.term || server.role === "follower" || cluster.requestOf(id)?.term !== server.term) return;
      if (!outdated.has(to)) outdated.set(to, { peer: from, term, at });
    },
    role({ server, from, to, term }, told) {
      const { termLine, led } = cluster.server(server);
      if (from === "leader" && to === "follower" && led === term && termLine !== told.line && cluster.traced)
        court.observe("stepsDownInTerm", server, told, { term });
    },
    term: settle,
    crashed(event) {
      settle(event);
      outdated.delete(event.server);
    },
    end() {
      for (const server of [...suspicions.keys()]) settle({ server });
    },
  };
};
