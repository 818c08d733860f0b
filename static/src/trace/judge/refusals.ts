// Compares each answer to a RequestVote with the one that Figure 2 requires.

import type { Message, Micros } from "../../wire/protocol";
import type { Cluster } from "./cluster";
import type { Cause, Fields } from "./finding";
import { unknown } from "./log";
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
  if (votedFor !== undefined && votedFor !== candidate && voter.term === term) {
    const isKept = cluster.logs("role") && cluster.server(votedFor).campaigned < term;
    return isKept ? { code: "voteKept", fields: { candidate, term, votedFor } } : "voted";
  }

  const log = cluster.logOf(voter);
  const before = voter.votesAsked.find(request)?.log;
  const actual = cluster.candidateLog(request);
  const last = actual === undefined ? lastOf(request) : endOf(actual);
  if (log === undefined || before === undefined || !isLogged(last)) return "unknown";
  if (log.lastTerm === unknown || before.lastTerm === unknown) return "unknown";
  if (isOlder(last, log) || isOlder(last, before)) return "behind";
  if (isLogged(lastOf(request)) && isOlder(lastOf(request), log)) return misstated(request, last.index, last.term);
  if (followsLeader) return "unknown";
  if (voter.term < term) return { code: "voteIgnoresTerm", fields: { candidate, term, ownTerm: voter.term } };
  if (!cluster.logs("votedFor") || votedFor === candidate) return "unknown";
  const logs = { lastLogIndex: last.index, lastLogTerm: last.term, ownIndex: log.end, ownTerm: log.lastTerm };
  return { code: last.index < log.end ? "voteRefusedByLength" : "voteRefused", fields: { candidate, term, ...logs } };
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
    if (term < ownTerm) court.observe("voteForOldTerm", from, told, { candidate: to, term, ownTerm });
    // A request that overstates its log wins a vote that the log itself would not.
    const actual = cluster.candidateLog(request);
    if (actual === undefined || log === undefined || log !== cluster.server(from).log) return;
    if (isOlder(endOf(actual), log) && isLogged(lastOf(request)) && !isOlder(lastOf(request), log))
      court.observe("requestMisstatesLog", to, told, misstated(request, actual.end, actual.lastTerm).fields);
  },
});
