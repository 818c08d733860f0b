// Decides what the report says first: how often the leader changed, and for how long there was none.

import type { Account, Cause, Change, ClusterAccount, Ending, Limit, Phrase, WarningAccount } from "./account";
import type { Entry } from "./fact";
import { isLeaderChange } from "./main-finding";
import { durationText } from "./time";

/** These leave the cluster without a leader for one round of votes. */
const transfers: readonly Cause[] = ["transfer", "shutdownTransfer"];

/** If the logs end like this, the trouble isn't over. */
const unresolved: readonly Ending[] = ["noLeader", "alarm", "forced"];

const longStall = 1000;

/** A new cluster writes its members in term 1, so no leader can have come before that of term 2. */
const firstTerm = 2;

/** The cluster may have stood still without changing its leader, which the total would leave out. */
function mayBeOutage({ code, longest }: WarningAccount): boolean {
  const isStall = code === "lateHeartbeat" || code === "slowDisk";
  return code === "timeout" || code === "missedTick" || (isStall && longest >= longStall);
}

const isOutage = (change: Change): boolean => isLeaderChange(change) && !transfers.includes(change.cause.code);

export const isUnmeasuredOutage = (change: Change): boolean => isOutage(change) && change.outage === null;

/** The first election in the logs ended an outage of unknown length, unless the cluster was new. */
function beginsInOutage([first]: readonly Change[], entries: readonly Entry[]): boolean {
  if (first?.cause.code !== "startup" || (first.term ?? Infinity) <= firstTerm) return false;
  const starts = entries.filter(({ fact, time }) => fact?.kind === "start" && time <= first.at);
  const storedTerms = starts.flatMap(({ fact }) => fact?.term ?? []);
  return storedTerms.length === 0 || storedTerms.some((term) => term >= firstTerm);
}

/** downtimeLimits has the reason why a cluster's outages get no total, or else is empty. */
export function downtimeLimits(
  { changes, warnings }: Pick<ClusterAccount, "changes" | "warnings">,
  entries: readonly Entry[],
): Phrase<Limit>[] {
  const outages = changes.filter(isOutage);
  if (outages.length === 0) return [];
  if (outages.every(isUnmeasuredOutage)) return [{ code: "noDuration", fields: {} }];
  const hasOtherTrouble =
    warnings.some(mayBeOutage) || changes.some(({ to }) => to === null) || beginsInOutage(changes, entries);
  return outages.some(isUnmeasuredOutage) || hasOtherTrouble ? [{ code: "noTotal", fields: {} }] : [];
}

/** A total is stated only if the logs show every part of it. */
export function downtimeOf([cluster, ...others]: readonly ClusterAccount[]): Account["downtime"] {
  if (cluster === undefined || others.length > 0) return null;
  if (cluster.limits.some(({ code }) => code === "noDuration" || code === "noTotal")) return null;
  const lengths = cluster.changes.filter(isOutage).flatMap(({ outage }) => outage?.length ?? []);
  if (lengths.length === 0) return null;
  const duration = durationText(lengths.reduce((sum, length) => sum + length, 0));
  return { code: lengths.length === 1 ? "single" : "total", fields: { duration } };
}

/** The count comes before the ending, unless that is the bigger news. Without a change, any trouble at the end is. */
export function leadsWithCount({ headline, opening }: Pick<Account, "headline" | "opening">): boolean {
  if (headline.code === "changes") return !opening.some(({ code }) => unresolved.includes(code));
  return headline.code === "noChanges" && opening.length === 1 && opening[0]?.code === "leader";
}
