// Safety of terms and votes: Election Safety, one vote in a term, and terms that never fall.

import type { ServerName } from "../../wire/protocol";
import type { Told } from "./finding";
import { asksAsFollower } from "./roles";
import type { Watch } from "./watch";

/** At most one leader is elected in a term (§5.2). */
export const electionSafety: Watch = (cluster, court) => {
  const leaders = new Map<number, { readonly server: ServerName; readonly seq: number }>();
  return {
    role(event, told) {
      const { server, term } = event;
      if (event.to !== "leader" || term === 0 || told.guess === true || cluster.isDoubtful(told)) return;
      const other = leaders.get(term);
      if (other !== undefined && other.server !== server) {
        const fields = { server, other: other.server, term };
        court.violation(event, "electionSafety", "twoLeaders", fields, { servers: [other.server, server], term, earlier: other.seq });
      } else leaders.set(term, { server, seq: event.seq });
    },
  };
};

/** A server votes for one candidate in a term, also if it crashes in between (§5.2). What it sends counts; where a trace tells no
 *  votes that are sent, its votes themselves, and then only until it crashes: the last one may not have left it. */
export const voteOnce: Watch = (cluster, court) => {
  /** By server and term; known is when it has said last whom its vote is for. */
  const votes = new Map<ServerName, Map<number, { readonly candidate: ServerName; readonly seq: number; known: number }>>();
  let sent = false;
  /** Whether it tells how servers answer. Once somebody leads without that, it doesn't. */
  let answered: boolean | undefined;
  const given = (told: Told, server: ServerName, candidate: ServerName, term: number): void => {
    if (term === 0 || (told.event.kind === "vote" && told.guess === true)) return; // no line tells which
    const { event } = told;
    let own = votes.get(server);
    if (own === undefined) votes.set(server, (own = new Map()));
    const first = own.get(term);
    if (first === undefined) own.set(term, { candidate, seq: event.seq, known: event.seq });
    else if (first.candidate !== candidate) {
      const fields = { server, other: first.candidate, candidate, term };
      court.violation(event, "voteOnce", "votedTwice", fields, { servers: [server, first.candidate, candidate], term, earlier: first.seq });
      if (cluster.server(server).begun > first.known) court.mistake("voteNotSaved", server, told, fields);
      // Checking votedFor wouldn't have stopped a server that had cleared it, or one that campaigns.
      else if (candidate !== server && !court.hasNamed("forgetVote", server)) court.mistake("voteTwice", server, told, fields);
    }
  };
  return {
    sent(event, told) {
      const { type, from, to, voteGranted } = event.message;
      if (type !== "RequestVote" && type !== "RequestVoteReply") return;
      // Of a message that only arrives, the term may be any. So may that of a reply that was logged late.
      if (event.message.term === undefined && (told.inferred || voteGranted === true)) return;
      if (type === "RequestVoteReply" && voteGranted === undefined) return;
      const term = event.message.term ?? cluster.server(from).term;
      if (!sent || (answered === false && type === "RequestVoteReply" && !told.inferred)) votes.clear();
      sent = true;
      if (type === "RequestVoteReply" && !told.inferred) answered = true;
      if (type === "RequestVote") {
        if (!asksAsFollower(cluster, event.message)) given(told, from, from, term);
      } else if (voteGranted === true) given(told, from, to, term);
    },
    vote(event, told) {
      const { server, for: candidate, term, granted, preVote } = event;
      const { mayRestart, termTold } = cluster.server(server);
      // The first may have been lost before it left, or be of an earlier term.
      if ((sent && answered !== false) || !granted || preVote === true || mayRestart || !termTold) return;
      given(told, server, candidate, term);
    },
    persisted({ server, hardState, seq }, { inferred }) {
      const vote = votes.get(server)?.get(hardState.currentTerm);
      if (!inferred && vote !== undefined && vote.candidate === hardState.votedFor) vote.known = seq;
    },
    role({ to }) {
      if (to === "leader") answered ??= false;
    },
    crashed({ server }) {
      if (!sent || answered === false) votes.delete(server);
    },
    wiped({ server }) {
      votes.delete(server);
    },
  };
};

/** currentTerm never falls while a server runs, and the vote of a term is not cleared (Figure 2). */
export const termNeverFalls: Watch = (cluster, court) => ({
  term(event, told) {
    const { server, to: term } = event;
    const own = cluster.server(server);
    const { term: currentTerm, since, begun } = own;
    if (term > currentTerm || told.inferred || begun > since.term) return; // what it finds when it begins, durableBeforeReply judges
    if (own.mayRestart && !own.hasSaved("term", term + 1)) return;
    court.violation(event, "termNeverFalls", "termFalls", { server, currentTerm, term }, { servers: [server], term, earlier: since.term });
    const isOffered = ({ name }: { readonly name: ServerName }): boolean => [...own.appends.answeredBy(name), ...own.votesAsked.answeredBy(name)].some(({ message }) => message.term === term);
    if (!own.mayRestart && [...cluster.all].some(isOffered)) court.mistake("lowersTerm", server, told, { term, currentTerm });
    else if (cluster.traced && term === 0 && !(own.appends.isEmpty && own.votesAsked.isEmpty)) court.mistake("zeroesTerm", server, told, { currentTerm });
  },
  persisted(event, told) {
    const { server, hardState } = event;
    const own = cluster.server(server);
    const { disk, begun } = own;
    const term = hardState.currentTerm;
    // Where no line tells of a disk, it is taken to hold the vote that a server names; voteOnce judges that.
    if (disk === undefined || term === 0 || term > disk.term || told.inferred || told.guess === true) return;
    if ((own.mayRestart || begun > disk.seq) && !own.hasSaved("vote", disk.term)) return; // a vote that has not left can be lost
    const about = { servers: [server], term, earlier: disk.seq };
    if (term < disk.term) court.violation(event, "termNeverFalls", "diskTermFalls", { server, currentTerm: disk.term, term }, about);
    // A vote that changes does harm only if it is granted, which voteOnce judges. Some programs store the leader in votedFor.
    else if (disk.votedFor !== undefined && hardState.votedFor === undefined && !own.isVoteUncast) {
      if (begun < disk.seq) court.mistake("forgetVote", server, told, { votedFor: disk.votedFor, term });
      else court.mistake("voteNotSaved", server, told, { other: disk.votedFor, term });
    }
  },
});
