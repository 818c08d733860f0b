// Explains why a follower doesn't catch up. Did each request match the leader's log? Was each rejection right? What did
// the leader try next?

import type { Message } from "../../../wire/protocol";
import type { Cluster } from "../cluster";
import type { Cause, Court, Explanation, Note, Told } from "../finding";
import { noteOf } from "../finding";

/** Exchange is a leader's request, and the follower's reply. */
export type Exchange = { readonly request: Message; readonly reply: Message; readonly told: Told };

function wrongDecision(court: Court, { from, to }: Message, since: Told): Note<Cause> | undefined {
  return (
    court.causeAmong(["appendMisstatesLog", "entriesMisaligned", "nextOutOfRange"], since.event.at, [from], to) ??
    court.causeAmong(["rejectsMatch", "ignoreTerm", "entriesDropped"], since.event.at, [to])
  );
}

/** whyRejected explains the latest rejections, of which there is at least one. */
export function whyRejected(cluster: Cluster, court: Court, rejections: readonly Exchange[]): Explanation {
  const { request, told } = rejections.at(-1) as Exchange;
  const { from: server, to: peer, prevLogIndex = 0, prevLogTerm = 0 } = request;
  // A wrong decision that was not repeated can't be why the follower still rejects.
  const wrong = wrongDecision(court, request, (rejections[0] as Exchange).told);
  if (wrong !== undefined) return { cause: wrong };

  const follower = cluster.server(peer);
  const log = follower.logTold || cluster.logOf(follower) !== undefined ? follower.log : undefined;
  const fields = { server, peer, prevLogIndex, prevLogTerm, lastIndex: log?.end ?? 0 };
  const compacted = cluster.snapshotOf(peer);
  if (prevLogIndex < compacted) return { cause: noteOf("behindSnapshot", { ...fields, snapshot: compacted }, told) };
  const misaligned = court.causeAmong(["entriesMisaligned"], cluster.server(server).termAt, [server], peer);
  if (misaligned !== undefined) return { cause: misaligned };
  if (log === undefined || log.holds(prevLogIndex, prevLogTerm) || cluster.logsDisagree)
    return { notes: [noteOf("rejectionUnchecked", fields, told)] };

  const ownTerm = log.termAt(prevLogIndex);
  const notes = [noteOf(prevLogIndex > log.end ? "rejected.short" : "rejected.conflict", { ...fields, ownTerm }, told)];
  const tried = rejections.map((one) => one.request.prevLogIndex ?? 0);
  const [low, high] = [Math.min(...tried), Math.max(...tried)];
  const snapshot = cluster.snapshotOf(server);
  const needsSnapshot = snapshot > 0 && !log.holds(snapshot, cluster.server(server).log.termAt(snapshot));
  if (needsSnapshot && low <= snapshot + 1) return { notes, cause: noteOf("snapshotNotSent", { ...fields, snapshot }) };
  const { progress, termAt } = cluster.server(server);
  const miscounted = court.causeAmong(["countsRejection", "matchAhead"], termAt, [server], peer);
  // A leader doesn't back up past what it thinks the follower has.
  if (miscounted !== undefined && progress.get(peer)?.matchIndex === low) return { notes, cause: miscounted };
  if (low === high) return { notes, cause: noteOf("nextIndexStuck", fields) };
  const rises = tried.some((index, i) => index > (tried[i - 1] ?? index));
  return { notes, cause: rises ? noteOf("nextIndexCycles", { ...fields, from: low, to: high }) : undefined };
}

export function whySnapshotRepeats(
  cluster: Cluster,
  court: Court,
  exchanges: readonly Exchange[],
  since: Told,
): Explanation {
  const { request, told } = exchanges.filter((one) => one.request.type === "InstallSnapshot").at(-1) as Exchange;
  const { from: server, to: peer, lastIncludedIndex: snapshot } = request;
  const { log, logTold } = cluster.server(peer);
  const wrong = wrongDecision(court, request, since);
  if (wrong !== undefined || snapshot === undefined) return { cause: wrong };
  const fields = { server, peer, snapshot, lastIndex: log.end };
  if (logTold && log.end < snapshot) return { cause: noteOf("snapshotIgnored", fields, told) };
  const rejection = exchanges.find(
    ({ request: { prevLogIndex, prevLogTerm }, reply }, i) =>
      reply.success === false &&
      prevLogIndex === snapshot &&
      prevLogTerm === request.lastIncludedTerm &&
      exchanges[i - 1]?.request.lastIncludedIndex === snapshot,
  );
  if (rejection !== undefined) return { cause: noteOf("rejectsAfterSnapshot", fields, rejection.told) };
  // An inferred log doesn't show whether the snapshot was installed.
  if (!logTold && cluster.snapshotOf(peer) < snapshot) return {};
  const next = cluster.server(server).progress.get(peer)?.nextIndex;
  if (next !== undefined && next > snapshot) return { notes: [noteOf("snapshotInstalled", fields, told)] };
  return { cause: noteOf("snapshotNotCounted", fields, told) };
}
