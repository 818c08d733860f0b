// Picks the statement of a report that its reader most needs, for the headline.

import type { Cause, Change, ClusterAccount, MainFinding, Warning } from "./account";

/** Causes that say nothing went wrong, or nothing at all. */
const uneventful: readonly Cause[] = ["startup", "alreadyLeader", "unknown", "campaign"];
const planned: readonly Cause[] = [
  "transfer",
  "likelyTransfer",
  "shutdownTransfer",
  "clusterShutdown",
  "raftRestart",
  "removed",
];
/** Someone asked for these, and logs often end with one. */
const stops: readonly Cause[] = ["shutdown", "clusterShutdown"];

/** Warnings that matter even in a cluster with a leader, the gravest first. */
const grave: readonly Warning[] = ["crash", "diskError", "slowDisk", "quorumLost", "lateHeartbeat", "missedTick"];

/** A healthy cluster logs some of these as it starts, so they lead only a report that found no leader. */
const lesser: readonly Warning[] = [
  "noPeers",
  "notVoter",
  "staleLog",
  "refused",
  "timedOut",
  "lostConnection",
  "unreached",
  "failedElections",
  "denied",
  "alreadyVoted",
  "lateMessage",
  "clockDrift",
  "slowApply",
  "removed",
  "shutdown",
  "transfer",
  "other",
];

/** The first election after a start replaces no leader, and neither does stopping the cluster for good. */
export const isLeaderChange = ({ from, to, cause }: Change): boolean =>
  (cause.code === "clusterShutdown" ? to : (from ?? to)) !== null &&
  cause.code !== "alreadyLeader" &&
  cause.code !== "startup";

/** mainFinding returns null if nothing stands out. With several leader changes, it is the cause of one of them. */
export function mainFinding(clusters: readonly ClusterAccount[], hasLeader: boolean): MainFinding | null {
  const all = clusters.flatMap(({ changes }) => changes);
  const count = all.filter(isLeaderChange).length;
  const changes = all.filter((change) => !uneventful.includes(change.cause.code));
  const settled = changes.filter(({ certainty, cause }) => certainty.code !== "open" && !planned.includes(cause.code));
  if (count > 1) return commonest(settled.filter(isLeaderChange)) ?? commonest(changes.filter(isLeaderChange));

  const warnings = clusters.flatMap((cluster) => cluster.warnings);
  const firstOf = (codes: readonly Warning[]): MainFinding | null => {
    const code = codes.find((one) => warnings.some((warning) => warning.code === one));
    const [most] = warnings
      .filter((warning) => warning.code === code)
      .sort((a, b) => Number(b.fields["n"]) - Number(a.fields["n"]));
    return most === undefined ? null : { group: "warning", code: most.code, fields: most.fields };
  };
  return (
    commonest(settled) ??
    firstOf(count === 0 ? [...grave, "hasLeader"] : grave) ??
    commonest(changes) ??
    (hasLeader ? null : firstOf(lesser))
  );
}

const isStop = ({ cause }: Change): boolean => stops.includes(cause.code);

/** commonest returns the latest instance of the most frequent cause. A stop loses a tie with any other cause. */
function commonest(changes: readonly Change[]): MainFinding | null {
  const counts = new Map<string, number>();
  let best: MainFinding | null = null;
  for (const { cause } of [...changes.filter(isStop), ...changes.filter((change) => !isStop(change))]) {
    const count = (counts.get(cause.code) ?? 0) + 1;
    counts.set(cause.code, count);
    if (count >= (counts.get(best?.code ?? "") ?? 0)) best = { group: "cause", ...cause };
  }
  return best;
}
