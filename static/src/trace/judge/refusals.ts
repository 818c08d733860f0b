// Compares each answer to a RequestVote with the one that Figure 2 requires.

import type { Message, Micros, ServerName } from "../../wire/protocol";
import type { Cluster } from "./cluster";
import type { Cause, Fields, Told } from "./finding";
import { Log, unknown } from "./log";
import type { Server } from "./server";
import { endOf, isLogged, isOlder, lastOf } from "./votes";
import type { Watch } from "./watch";

/** Refusal is the reason that Figure 2 gives for a refusal, or the mistake if it gives none. */
export type Refusal = "stale" | "voted" | "behind" | "unknown" | { readonly code: Cause; readonly fields: Fields };

/** A server that has heard from a leader this recently may ignore candidates (§6). */
const stickiness: Micros = 1_000_000;

/** whyRefused judges a refusal. Handlers run concurrently, so the state on arrival and the state now can both justify it. */
export function whyRefused(cluster: Cluster, request: Message, at: Micros): Refusal {
  const { from: candidate, to, term } = request;
  const voter = cluster.server(to);
  if (term === undefined || !cluster.logs("term")) return "unknown";
  if (voter.term > term) return "stale";
  const followsLeader = voter.role === "leader" || at - voter.heardLeader < stickiness;
  const { votedFor } = voter;
  const hasVoted = votedFor !== undefined && votedFor !== candidate && voter.term === term;
  if (hasVoted && isKept(cluster, voter, votedFor)) return { code: "voteKept", fields: { candidate, term, votedFor } };
  if (hasVoted && !voter.isVoteUncast) return "voted";
  // A higher term must be adopted even if the refusal is right. Only the tracer is sure to log it before the reply.
  const ignoresTerm = { code: "voteIgnoresTerm", fields: { candidate, term, ownTerm: voter.term } } as const;
  if (voter.term < term && cluster.traced && !followsLeader) return ignoresTerm;

  const empty = cluster.isBeforeEntries ? Log.empty : undefined;
  const log = cluster.logOf(voter) ?? empty;
  const before = voter.votesAsked.find(request)?.log ?? empty;
  const actual = cluster.candidateLog(request) ?? empty;
  const last = actual === undefined ? lastOf(request) : endOf(actual);
  if (log === undefined || before === undefined || !isLogged(last)) return "unknown";
  if (log.lastTerm === unknown || before.lastTerm === unknown) return "unknown";
  if (isOlder(last, log) || isOlder(last, before)) return "behind";
  if (isLogged(lastOf(request)) && isOlder(lastOf(request), log)) return misstated(request, last.index, last.term);
  if (followsLeader) return "unknown";
  if (voter.term < term) return ignoresTerm;
  if (hasVoted) return { code: "voteWasted", fields: { candidate, term, votedFor } };
  if (votedFor === candidate && cluster.traced && voter.shown.vote < term)
    return { code: "voteNotReplied", fields: { candidate, term } };
  // The tracer shows every vote that is granted, even if it can't read votedFor.
  const isUnspent = cluster.traced && cluster.logs("role") && voter.adopted && voter.campaigned < term;
  if (!(cluster.logs("votedFor") || isUnspent) || votedFor === candidate) return "unknown";
  const logs = { lastLogIndex: last.index, lastLogTerm: last.term, ownIndex: log.end, ownTerm: log.lastTerm };
  return { code: last.index < log.end ? "voteRefusedByLength" : "voteRefused", fields: { candidate, term, ...logs } };
}

/** isKept reports whether a vote is left over from an earlier term. Roles can't settle that: some candidates never change theirs. */
function isKept(cluster: Cluster, voter: Server, votedFor: ServerName): boolean {
  const { campaigned, askedIn } = cluster.server(votedFor);
  if (!cluster.logs("role") || Math.max(campaigned, askedIn) >= voter.term) return false;
  // A server that raises its own term and votes for itself is campaigning, even if it hasn't sent a request yet.
  return votedFor !== voter.name || (voter.adopted && voter.voteBefore === votedFor);
}

function misstated(request: Message, index: number, term: number): Extract<Refusal, object> {
  const { from: server, to: peer, lastLogIndex = 0, lastLogTerm = 0 } = request;
  return { code: "requestMisstatesLog", fields: { server, peer, lastLogIndex, lastLogTerm, index, term } };
}

export const voteDecisions: Watch = (cluster, court) => ({
  sent({ message: { type, from, to, voteGranted }, at }, told) {
    const { request } = told;
    if (type !== "RequestVoteReply" || request === undefined || told.inferred) return;
    if (voteGranted === false) {
      const refusal = whyRefused(cluster, request, at);
      if (typeof refusal === "string") return;
      court.observe(refusal.code, refusal.code === "requestMisstatesLog" ? to : from, told, refusal.fields);
    }
    const arrival = voteGranted === true ? cluster.server(from).votesAsked.find(request) : undefined;
    if (arrival === undefined) return;
    const { log, ownTerm } = arrival;
    const { term = Infinity } = request;
    if (term < ownTerm && cluster.server(from).termTold)
      court.observe("voteForOldTerm", from, told, { candidate: to, term, ownTerm });
    // A request that overstates its log wins a vote that the log itself would not.
    const actual = cluster.candidateLog(request);
    if (actual === undefined || log === undefined || log !== cluster.server(from).log) return;
    if (!isOlder(endOf(actual), log) || !isLogged(lastOf(request))) return;
    const fields = { lastLogIndex: actual.end, lastLogTerm: actual.lastTerm, ownIndex: log.end, ownTerm: log.lastTerm };
    if (!isOlder(lastOf(request), log))
      court.observe("requestMisstatesLog", to, told, misstated(request, actual.end, actual.lastTerm).fields);
    // voteOlderLog starts from votedFor, which some programs don't set when they grant a vote.
    else if (cluster.exact) court.mistake("voteOlderLog", from, told, { candidate: to, term, ...fields });
  },
});

/** A request leaves within this time of being built. */
const sendingTime: Micros = 50_000;

/** Where terms aren't logged, messages still show an ignored term: a server answers a RequestVote, and later campaigns in a term that is no higher. */
export const campaignsBehind: Watch = (cluster, court) => {
  if (!cluster.traced || cluster.logs("term")) return {};
  /** By voter, the request with the highest term that it has answered. */
  const answered = new Map<
    ServerName,
    { readonly candidate: ServerName; readonly term: number; readonly told: Told }
  >();
  return {
    sent({ message: { type, from, to, term = 0 }, at }, told) {
      const { askedIn, heardLeader, role } = cluster.server(from);
      const highest = answered.get(from);
      if (type === "RequestVoteReply") {
        const asked = told.request?.term ?? 0;
        if (asked > (highest?.term ?? 0) && role !== "leader" && at - heardLeader >= stickiness)
          answered.set(from, { candidate: to, term: asked, told });
      }
      if (type !== "RequestVote" || highest === undefined || term <= askedIn || term > highest.term) return;
      const fields = { candidate: highest.candidate, term: highest.term, ownTerm: term - 1 };
      if (at - highest.told.event.at > sendingTime) court.observe("voteIgnoresTerm", from, highest.told, fields);
    },
    crashed: ({ server }) => answered.delete(server),
  };
};
