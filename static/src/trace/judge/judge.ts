// Watches a trace: which safety property falls, and by which classic mistake.

import type { Kind, Micros, ServerName } from "../../wire/protocol";
import { appendDecisions } from "./appends";
import { linearizability } from "./clients";
import { Cluster } from "./cluster";
import type { Untold } from "./cluster";
import { commitMinority, commitUnverified, countOldTerm, settled } from "./commits";
import { leaderCompleteness, stateMachineSafety } from "./decisions";
import { durableBeforeReply } from "./durability";
import { electionSafety, termNeverFalls, voteOnce } from "./elections";
import { extraEntry, indexNotReturned, logNotTrimmed, makeBlocks, snapshotUnusable, tooMuchTraffic, unexpectedApply, unexportedField, unseenSuccess } from "./failures";
import { Court } from "./finding";
import type { Finding, Gap, Told, Unjudged } from "./finding";
import { neverApplied } from "./liveness/apply";
import { leaderChurn } from "./liveness/churn";
import { neverCommitted } from "./liveness/commit";
import { ending } from "./liveness/ending";
import { neverCatchesUp } from "./liveness/follower";
import { hangs } from "./liveness/hang";
import { noLeader } from "./liveness/no-leader";
import { watchesOf } from "./liveness/probe";
import type { Trial } from "./liveness/probe";
import { commitWithinLog, committedStays, leaderAppendOnly, logMatching, termsInOrder } from "./logs";
import { panics } from "./panics";
import { cutNoConflict, keepConflict, skipLogCheck, slowBacktrack } from "./replication";
import { campaignsBehind, voteDecisions } from "./refusals";
import { roleDecisions } from "./roles";
import { applyBeforeSnapshot } from "./snapshots";
import { applyLocked } from "./standstill";
import { appendMisstatesTerm, ignoreTerm, obeyOldLeader } from "./terms";
import { eagerTimer, sameTimeouts, shortTimeout } from "./timers";
import { unsavedState } from "./unsaved";
import { countLateVote, countVotes, voteOlderLog } from "./votes";
import type { Sees, Watch } from "./watch";

export type { Diagnosis, Fall, Finding, Mistake, Told, Unjudged } from "./finding";

/** These see each event first, so that the others can give what they observe as a cause. */
const decisions: readonly Watch[] = [roleDecisions, voteDecisions, campaignsBehind, appendDecisions, appendMisstatesTerm];

const mistakes: readonly Watch[] = [
  ...[voteOlderLog, countVotes, countLateVote, ignoreTerm, obeyOldLeader, skipLogCheck, keepConflict, cutNoConflict, slowBacktrack, countOldTerm, commitUnverified],
  ...[commitMinority, eagerTimer, sameTimeouts, shortTimeout, applyLocked, applyBeforeSnapshot, unsavedState, settled],
];

const probes = [hangs, noLeader, leaderChurn, neverCommitted, neverCatchesUp, neverApplied, ending];

/** These look into what a failed test reported. */
const inquiries = [unexportedField, makeBlocks, indexNotReturned, panics, unexpectedApply, snapshotUnusable, extraEntry, tooMuchTraffic, logNotTrimmed, unseenSuccess];

/** Wrong decisions that a failed test reports even if they explain nothing, and how often each must be seen. */
const unexplaining = { requestMisstatesLog: 1, voteKept: 2, voteRefused: 2, voteRefusedByLength: 1, voteForOldTerm: 1, ignoresReplyTerm: 1, staysCandidate: 3, appendMisstatesLog: 2, entriesMisaligned: 1, entriesMisplaced: 1, entriesDropped: 2, entryWrongTerm: 1, keepsTail: 1, followerAppends: 1, lockedDuringCall: 1, appliesWrongEntry: 1, appliesUncommitted: 1 } as const;

/** The properties, in the order in which package check of the program looks at them: of one event, the first that falls is told. What is
 *  gone from a disk comes first, since it makes others fall. */
const properties: readonly Watch[] = [
  durableBeforeReply,
  electionSafety,
  leaderCompleteness,
  termNeverFalls,
  logMatching,
  termsInOrder,
  leaderAppendOnly,
  committedStays,
  commitWithinLog,
  stateMachineSafety,
  voteOnce,
  linearizability,
];

/** The properties that need neither disks nor clients. */
export const replicaProperties = properties.filter((watch) => watch !== durableBeforeReply && watch !== linearizability);

/** What the trace must tell for each property: one of these kinds. Some it never tells. */
const unjudged: readonly (readonly [property: string, why: Gap, ...needs: readonly Kind[]])[] = [
  ["leaderAppendOnly", "noLogs", "append"],
  ["logMatching", "noLogs", "append"],
  ["leaderCompleteness", "noLogs", "append"],
  ["leaderCompleteness", "noCommits", "commit"],
  ["stateMachineSafety", "noApplies", "apply"],
  ["committedStays", "noCommits", "commit"],
  ["commitWithinLog", "noCommits", "commit"],
  ["termsInOrder", "noLogs", "append"],
  ["voteOnce", "noVotes", "vote", "sent"],
  ["durableBeforeReply", "noRestarts", "restarted"],
  ["diskSurvives", "noDisks"],
  ["configurationSafety", "noMembers"],
  ["linearizability", "noClients", "invoke"],
];

/** What can't be judged wholly where lines of some kind are missing. */
const partly = { noTerms: "electionSafety", noStarts: "committedStays", noPrevTerm: "logMatching", someArrivals: "leaderCompleteness", noSnapshotApplies: "commitWithinLog", logsDisagree: "logMatching" } as const;

const nothing: readonly Finding[] = [];

type Look = (event: Told["event"], told: Told) => void;

/** Judge takes the events of one cluster, in order, and says at once what each shows. */
export class Judge {
  private readonly cluster: Cluster;
  readonly court = new Court();
  private readonly looks: { [K in Kind]?: Look[] } = {};
  /** The kinds of events that the trace has told. */
  private readonly kinds = new Set<Kind>();
  private readonly ends: ((at: Micros) => void)[] = [];

  /** The kinds of events that have happened, told or inferred. */
  private readonly happened: { [K in Kind]?: true } = {};
  /** Whether any event so far could have violated a property. */
  checked = false;

  /** With a trial, the judge also looks for the reason why the cluster was stuck at the end. */
  constructor(readonly servers: readonly ServerName[], untold: Untold = {}, trial?: Trial, watches = [...decisions, ...properties, ...mistakes]) {
    this.cluster = new Cluster(servers, untold);
    for (const watch of watches) this.add(watch(this.cluster, this.court));
    if (trial !== undefined) for (const sees of watchesOf(probes, this.cluster, trial, this.court)) this.add(sees);
    if (trial?.failure === undefined) return;
    for (const inquiry of inquiries) this.add(inquiry(this.cluster, trial, this.court));
    this.ends.push(() => {
      for (const [code, times] of Object.entries(unexplaining)) this.court.reportObserved(code as keyof typeof unexplaining, times);
    });
  }

  private add({ end, ...sees }: Sees): void {
    if (end !== undefined) this.ends.push(end);
    for (const [kind, look] of Object.entries(sees) as [Kind, Look][]) (this.looks[kind] ??= []).push(look);
  }

  take(told: Told): readonly Finding[] {
    const { event } = told;
    if (!told.inferred) this.kinds.add(event.kind);
    this.happened[event.kind] = true;
    this.checked ||= event.kind in checkable && isCheckable(told);
    const looks = this.looks[event.kind];
    if (looks !== undefined) for (let i = 0; i < looks.length; i++) looks[i]?.(event, told);
    this.cluster.follow(told);
    return this.court.found.length === 0 ? nothing : this.court.take();
  }

  hasSeen(kind: Kind): boolean {
    return this.happened[kind] === true;
  }

  /** end says what shows by its absence, once nothing follows. */
  end(at: Micros): readonly Finding[] {
    for (const end of this.ends) end(at);
    return this.court.take();
  }

  /** The properties that can't be judged by what the trace has told so far. */
  get unjudged(): readonly Unjudged[] {
    const [key] = this.court.crowded;
    return [
      ...unjudged.flatMap(([property, why, ...needs]) => (needs.some((kind) => this.kinds.has(kind)) ? [] : [{ property, why, fields: {} }])),
      ...this.cluster.gaps.map((why) => ({ property: partly[why], why, fields: {} })),
      ...(key === undefined ? [] : [{ property: "linearizability", why: "manyOperations", fields: { key } } as const]),
    ];
  }
}

const checkable = { role: true, vote: true, append: true, commit: true, apply: true, return: true };

/** A role or a vote can be checked only if its term is known. */
function isCheckable({ event, guess }: Told): boolean {
  if (event.kind === "role") return event.to === "leader" && event.term > 0 && guess !== true;
  return event.kind !== "vote" || (event.term > 0 && guess !== true);
}
