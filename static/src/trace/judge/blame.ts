// Decides which findings failed a test, by comparing them with the test's own message.

import { saysBadSnapshot, saysLateIndex, saysTraffic } from "./failures";
import type { Diagnosis, Fall, Mistake } from "./finding";
import { stallSections } from "./finding";

type Suspect = { readonly fall?: Fall; readonly diagnosis?: Diagnosis; readonly at: number };

/** Failure is a kind of message from a test, the mistakes that lead to it, and the properties that it shows violated. */
type Failure = {
  readonly says: RegExp;
  readonly mistakes: readonly Mistake[];
  readonly properties?: readonly string[];
  /** A mistake listed here leads to the failure only by violating one of these properties first. */
  readonly through?: { readonly [M in Mistake]?: readonly string[] };
};

const twoLeaders: readonly Mistake[] = [
  ...(["staysLeader", "winMinority", "countOldVote", "countLateVote", "voteTwice"] as const),
  ...(["voteNotSaved", "termNotSaved", "forgetVote", "asksAsFollower"] as const),
];

const badElection = ["electionSafety", "leaderCompleteness"];

/** In each list, the mistakes that lead to the failure most directly come first. */
const failures: readonly Failure[] = [
  { says: /^(?:panic|fatal error): (?!test timed out|all goroutines)/m, mistakes: ["panics"] },
  { says: saysTraffic, mistakes: ["tooMuchTraffic"] },
  { says: saysBadSnapshot, mistakes: ["snapshotUnusable"] },
  { says: saysLateIndex, mistakes: ["extraEntry", "entriesMisaligned", "entriesMisplaced"] },
  {
    says: /out of order/,
    mistakes: [
      "extraEntry",
      "applyBeforeSnapshot",
      "staleSnapshot",
      "appliedUnexpected",
      "noSnapshotSeen",
      "applyOutOfTurn",
    ],
  },
  {
    says: /has \d+ .*leaders|expected no leader/,
    mistakes: twoLeaders,
    properties: ["electionSafety"],
    through: { forgetVote: ["voteOnce"] },
  },
  { says: /committed without|but no majority/, mistakes: ["commitMinority", "appliesUncommitted"] },
  { says: /log size too large/i, mistakes: ["logNotTrimmed"] },
  {
    says: /apply error|values do not match|commit index=/,
    mistakes: [
      ...([
        "followerAppends",
        "appliesWrongEntry",
        "appliesUncommitted",
        "lowersTerm",
        "keepsTail",
        "entriesMisaligned",
        "entriesMisplaced",
        "entryWrongTerm",
        "commitUnverified",
        "commitMinority",
      ] as const),
      ...(["heartbeatUnchecked", "skipLogCheck", "keepConflict", "voteOlderLog", "requestMisstatesLog"] as const),
      ...([
        "countOldTerm",
        "logNotSaved",
        "ignoreTerm",
        "obeyOldLeader",
        "appendsAsFollower",
        "cutNoConflict",
      ] as const),
      ...twoLeaders,
    ],
    properties: ["stateMachineSafety"],
    through: {
      forgetVote: ["electionSafety"],
      voteTwice: ["electionSafety"],
      voteNotSaved: ["electionSafety"],
      countLateVote: badElection,
      voteOlderLog: badElection,
      requestMisstatesLog: badElection,
    },
  },
];

const electionStalls: readonly string[] = [
  "noElection",
  "votesIgnored",
  "votesDenied",
  "splitVotes",
  "votesUnanswered",
];

const churn: readonly string[] = ["churnWithoutHeartbeats", "churnDespiteHeartbeats", "leaderCampaigns"];

/** culpritsOf picks what failed the test. It picks nothing if no finding matches the test's message. */
export function culpritsOf<Found extends Suspect>(found: readonly Found[], message: string): readonly Found[] {
  const unexported = found.filter(({ diagnosis }) => diagnosis?.code === "unexportedField");
  if (unexported.length > 0) return unexported;
  const failure = failures.find(({ says }) => says.test(message));
  if (failure === undefined) return stallOf(found, message);
  const violation = found.find(({ fall }) => failure.properties?.includes(fall?.property ?? ""));
  const earlier = found.filter(({ at }) => at <= (violation?.at ?? Infinity));
  const didHarm = (code: Mistake): boolean =>
    failure.through?.[code]?.some((property) => earlier.some(({ fall }) => fall?.property === property)) ?? true;
  const suspects = failure.mistakes
    .filter(didHarm)
    .flatMap((code) => earlier.filter(({ diagnosis }) => diagnosis?.code === code));
  // A mistake about the same entry, or else on the same server, is the likeliest.
  const { index = NaN, servers = [] } = violation?.fall ?? {};
  const mistake =
    suspects.find(({ diagnosis }) => diagnosis?.fields["index"] === index) ??
    suspects.find(({ diagnosis }) => servers.includes(diagnosis?.server ?? "")) ??
    suspects[0];
  return [mistake, violation].filter((one): one is Found => one !== undefined);
}

/** Any other failure is put down to a stall that lasted until the end. A hung server explains all other stalls. */
function stallOf<Found extends Suspect>(found: readonly Found[], message: string): readonly Found[] {
  const wantsLeader = /one leader|no leader/i.test(message);
  const weightOf = ({ diagnosis }: Found): number => {
    if (diagnosis === undefined) return 0;
    const { code, cause } = diagnosis;
    if (code === "applyLocked" || code === "stopsReplying" || code === "goesSilent") return 5;
    // No follower accepts such a leader, so it also explains the elections that follow.
    if (code === "appendMisstatesTerm" || cause?.code === "appendMisstatesTerm") return 4.5;
    // One needless election rarely fails a test, unless the leader is blocked for seconds.
    if (code === "needlessElection") return cause?.code === "waitsForReply" ? 1 : 0;
    if (code === "leaderUnseen" || code === "agreementUnseen" || code === "commandNotAppended") return 1;
    if (code === "lockedDuringCall") return 1;
    // The tester limits each of its waits, so a timeout may cut it off during a stall that would have ended.
    if (message.includes("test timed out") && cause === undefined && !churn.includes(code)) return 0;
    // A follower that rejects what it should accept blocks agreement under any leader, however long that leader lasts.
    if (code === "followerRejects" && cause?.code === "rejectsMatch" && !wantsLeader) return 3.5;
    if (code in stallSections) return electionStalls.includes(code) ? 4 : cause === undefined ? 2 : 3;
    return wantsLeader && (code === "eagerTimer" || code === "sameTimeouts") ? 1 : 0;
  };
  const most = Math.max(1, ...found.map(weightOf));
  return found.filter((one) => weightOf(one) === most).slice(0, 1);
}
