// Decides what the report says first: how often the leader changed, and for how long there was none.

import type { Account, Cause, ClusterAccount, Ending, WarningAccount } from "./account";
import { isLeaderChange } from "./main-finding";
import { durationText } from "./time";

/** These leave the cluster without a leader for one round of votes. */
const transfers: readonly Cause[] = ["transfer", "shutdownTransfer"];

/** If the logs end like this, the trouble isn't over. */
const unresolved: readonly Ending[] = ["noLeader", "alarm", "forced"];

const longStall = 1000;

/** The cluster may have stood still without changing its leader, which the total would leave out. */
function mayBeOutage({ code, longest }: WarningAccount): boolean {
  const isStall = code === "lateHeartbeat" || code === "slowDisk";
  return code === "timeout" || code === "missedTick" || (isStall && longest >= longStall);
}

/** A total is stated only if the logs show every part of it. */
export function downtimeOf(clusters: readonly ClusterAccount[]): Account["downtime"] {
  const changes = clusters.flatMap((cluster) => cluster.changes).filter(isLeaderChange);
  const outages = changes.filter(({ cause }) => !transfers.includes(cause.code)).map(({ outage }) => outage);
  const known = outages.filter((outage) => outage !== null);
  if (outages.length === 0) return null;
  if (known.length === 0) return { code: "unknown", fields: {} };
  const hasOtherTrouble = clusters.some(
    (cluster) => cluster.warnings.some(mayBeOutage) || cluster.changes.some(({ to }) => to === null),
  );
  if (known.length < outages.length || hasOtherTrouble || clusters.length > 1) return { code: "partly", fields: {} };
  const duration = durationText(known.reduce((sum, { length }) => sum + length, 0));
  return { code: known.length === 1 ? "single" : "total", fields: { duration } };
}

/** The count comes before the ending, unless that is the bigger news. Without a change, any trouble at the end is. */
export function leadsWithCount({ headline, opening }: Pick<Account, "headline" | "opening">): boolean {
  if (headline.code === "changes") return !opening.some(({ code }) => unresolved.includes(code));
  return headline.code === "noChanges" && opening.length === 1 && opening[0]?.code === "leader";
}
