// Decides which findings failed a test. A program can have many mistakes, and most do no harm in a given run. So a
// mistake is blamed only if it is tied to the test's failure: by its server, entry, term or time.

import type { Micros } from "../../wire/protocol";
import { saysBadSnapshot, saysLateIndex, saysMissing, saysTraffic, saysWrongApply } from "./failures";
import type { Court, Diagnosis, Fall, Mistake } from "./finding";
import { stallSections } from "./finding";

type Suspect = { readonly fall?: Fall; readonly diagnosis?: Diagnosis };

/** Scene is what went wrong, as far as the test's message and the violations show. */
type Scene = {
  /** The entry that servers disagree on, or NaN. */
  readonly index: number;
  readonly at: Micros;
  /** The servers that the message or a violation names. */
  readonly servers: readonly unknown[];
  /** The terms that have two leaders, or a leader that lacks a committed entry. */
  readonly terms: readonly number[];
  readonly falls: readonly Fall[];
};

/** Facts are the time and the fields of a mistake. A number that it lacks fails every comparison. */
type Facts = Readonly<
  Record<"at" | "index" | "first" | "sentIndex" | "prevLogIndex" | "lastIndex" | "term", number> &
    Partial<Record<"server" | "peer" | "candidate" | "command", string>>
>;

type Tie = (mistake: Facts, scene: Scene) => boolean;

const second: Micros = 1_000_000;

/** A mistake can show in a reply this long after the request has done its harm. */
const sameRequest: Micros = 20_000;

/** The finding is about the test's message itself. */
const always: Tie = () => true;
const onServer: Tie = ({ server, peer }, { servers }) => servers.includes(server) || servers.includes(peer);
/** The tester notices a wrong commit or a wrong leader within a few seconds. */
const recent: Tie = ({ at }, scene) => scene.at - at < 5 * second;
const commits: Tie = ({ index }, scene) => index >= scene.index;
const accepts: Tie = (mistake, scene) => commits(mistake, scene) && onServer(mistake, scene);
const stores: Tie = (mistake, scene) =>
  [mistake.index, mistake.first, mistake.sentIndex, mistake.prevLogIndex].some((index) => index <= scene.index) &&
  onServer(mistake, scene);
const loses: Tie = ({ index, lastIndex }, scene) =>
  Math.min(index, lastIndex + 1) <= scene.index && scene.index <= Math.max(index, lastIndex);
const elects: Tie = ({ term, candidate }, { terms, servers }) =>
  terms.includes(term) && (candidate === undefined || servers.includes(candidate));
const reusesTerm: Tie = ({ term }, { terms }) => terms.some((other) => other <= term);
const misleadsVoters: Tie = ({ server, at }, { falls }) =>
  falls.some((fall) => leaderOf(fall) === server && fall.at >= at && fall.at - at < 3 * second);
/** A false or outdated leader does its harm as soon as a follower obeys it. */
const harms: Tie = ({ server, peer, at }, { falls }) =>
  falls.some((fall) => {
    const isSameServer = fall.servers?.some((name) => name === server || name === peer);
    return fall.property !== "voteOnce" && Math.abs(fall.at - at) < (isSameServer ? second : sameRequest);
  });

/** Suspects are the mistakes that can lead to a failure, each with what would tie it to that failure. The first that is tied leads. */
type Suspects = { readonly [M in Mistake]?: Tie };

const wrongWins: Suspects = {
  staysLeader: elects,
  winMinority: elects,
  countOldVote: elects,
  countLateVote: elects,
  termNotSaved: reusesTerm,
  voteTwice: elects,
  voteNotSaved: elects,
  forgetVote: elects,
};

const outdatedWins: Suspects = { voteOlderLog: elects, requestMisstatesLog: misleadsVoters };

const justNow: Tie = (mistake, scene) => onServer(mistake, scene) && recent(mistake, scene);

/** Each kind of message from a test, its suspects, and the property that it shows violated. */
const failures: readonly (readonly [says: RegExp, suspects: Suspects, property?: string])[] = [
  [/^(?:panic|fatal error): (?!test timed out|all goroutines)/m, { panics: always }],
  [saysTraffic, { tooMuchTraffic: always }],
  [saysBadSnapshot, { snapshotUnusable: always }],
  [saysMissing, { indexNotReturned: always }],
  [saysLateIndex, { extraEntry: always, followerAppends: recent, entriesMisaligned: recent, entriesMisplaced: recent }],
  [
    /out of order/,
    {
      extraEntry: always,
      applyBeforeSnapshot: justNow,
      staleSnapshot: justNow,
      appliedUnexpected: always,
      noSnapshotSeen: justNow,
      applyOutOfTurn: justNow,
    },
  ],
  [/has \d+ .*leaders/, wrongWins, "electionSafety"],
  [/expected no leader/, { staysLeader: justNow, winMinority: justNow, countOldVote: justNow }],
  [
    /committed without|but no majority/,
    { commitMinority: recent, appliesUncommitted: recent, appendMisstatesCommit: recent, commitsAhead: recent },
  ],
  [/term is 0/, { zeroesTerm: recent }],
  [/log size too large/i, { logNotTrimmed: always, stateTooLarge: always }],
  [
    saysWrongApply,
    {
      // A server that has lost entries makes the right decisions of others look wrong.
      logNotSaved: loses,
      snapshotShiftsLog: stores,
      snapshotDropsTail: loses,
      followerAppends: stores,
      appliesWrongEntry: stores,
      appliesUncommitted: accepts,
      lowersTerm: harms,
      zeroesTerm: harms,
      keepsTail: stores,
      entriesMisaligned: stores,
      entriesMisplaced: stores,
      entryWrongTerm: ({ index }, scene) => index === scene.index,
      commitUnverified: accepts,
      commitMinority: commits,
      heartbeatUnchecked: accepts,
      skipLogCheck: accepts,
      keepConflict: stores,
      ...outdatedWins,
      countOldTerm: (mistake, scene) => commits(mistake, scene) && scene.terms.some((term) => term > mistake.term),
      ignoreTerm: harms,
      obeyOldLeader: harms,
      appendsAsFollower: harms,
      cutNoConflict: loses,
      ...wrongWins,
      staysLeader: harms,
      appendMisstatesCommit: (mistake, scene) => commits(mistake, scene) && recent(mistake, scene),
      commitsAhead: accepts,
    },
    "stateMachineSafety",
  ],
];

function leaderOf({ property, fields }: Fall): unknown {
  return property === "leaderCompleteness" ? fields?.["leader"] : undefined;
}

/** culpritsOf picks what failed a test that ended at an instant. It picks nothing if no finding is tied to the failure. */
export function culpritsOf(found: readonly Suspect[], message: string, end: Micros, court: Court): readonly Suspect[] {
  const diagnoses = found.flatMap(({ diagnosis }) => diagnosis ?? []);
  const falls = found.flatMap(({ fall }) => fall ?? []);
  const blame = (suspects: Suspects, fall?: Fall): readonly Suspect[] => {
    const scene = sceneOf(message, fall, falls, end);
    const isTied = (one: Diagnosis): boolean =>
      one.at <= scene.at + sameRequest && suspects[one.code]?.({ ...one.fields, at: one.at } as Facts, scene) === true;
    // Only a server's first mistake of a kind is among the findings, and a later one may be what did the harm.
    const tied = (Object.keys(suspects) as Mistake[])
      .flatMap((code) => [...diagnoses.filter((one) => one.code === code), ...court.instancesOf(code)])
      .filter(isTied);
    // Once the logs are damaged, right decisions can look wrong. So a mistake from before then is the likelier cause.
    const damaged = scene.falls.find(({ index }) => index !== undefined)?.at ?? Infinity;
    const diagnosis = tied.find(({ at }) => at <= damaged + sameRequest) ?? tied[0];
    return [...(diagnosis ? [{ diagnosis }] : []), ...(fall ? [{ fall }] : [])];
  };
  const fatal = blame({ unexportedField: always, makeBlocks: always });
  if (fatal.length > 0) return fatal;
  // Students edit the tester's messages, but it still exits as soon as two servers apply different commands.
  const endsInWrongApply = falls.some((fall) => fall.property === "stateMachineSafety" && end - fall.at < sameRequest);
  const [, suspects, property] =
    failures.find(([says]) => says.test(message)) ??
    failures.find(([says]) => says === saysWrongApply && endsInWrongApply) ??
    [];
  if (suspects !== undefined)
    return blame(
      suspects,
      falls.find((fall) => fall.property === property),
    );

  const stall = stallOf(diagnoses, message);
  // A follower may be protecting committed entries from a leader that should never have won.
  const usurped = falls.find((fall) => leaderOf(fall) === stall?.server && fall.term === stall?.fields["term"]);
  if (usurped !== undefined && stall?.cause?.code === "rejectsMatch") return blame(outdatedWins, usurped);
  if (stall !== undefined && stall.code !== "commandNotAppended") return [{ diagnosis: stall }];
  const direct = blame({
    // The tester gives its command to the first server that takes it.
    followerAppends: ({ command }) => message.includes(`one(${command})`),
    zeroesTerm: (mistake, scene) => /disagree on term|one leader/.test(message) && recent(mistake, scene),
    entriesDropped: (mistake, scene) => message.includes("reach agreement") && recent(mistake, scene),
    ignoreTerm: (mistake, scene) => message.includes("disagree on term") && recent(mistake, scene),
  });
  return direct.length > 0 || stall === undefined ? direct : [{ diagnosis: stall }];
}

function sceneOf(message: string, fall: Fall | undefined, all: readonly Fall[], end: Micros): Scene {
  const at = fall?.at ?? end;
  const index = fall?.index ?? Number(/index[= ](\d+)/.exec(message)?.[1]);
  const falls = all.filter((other) => other.at <= at && !((other.index ?? 0) > index));
  const named = [...message.matchAll(/(?:server[= ]|but )(\d+)/g)].map(([, number]) => `S${number}`);
  const elections = falls.filter((other) => other.property === "electionSafety" || leaderOf(other) !== undefined);
  const terms = [...elections.map(({ term = NaN }) => term), Number(/term (\d+) has/.exec(message)?.[1])];
  return { index, at, falls, terms, servers: [...named, ...falls.flatMap(({ servers = [] }) => servers)] };
}

const electionStall = /^(?:noElection|splitVotes|votes)/;
const churn = /^(?:churn|leaderChurn|leaderCampaigns)/;

/** Any other failure is put down to a stall that lasted until the end. A hung server explains all other stalls. */
function stallOf(diagnoses: readonly Diagnosis[], message: string): Diagnosis | undefined {
  const wantsLeader = /one leader|no leader/i.test(message);
  const waits = diagnoses.map(({ code, fields }) => (code === "followerRejects" ? Number(fields["waited"]) : 0));
  const longest = Math.max(0, ...waits);
  const weightOf = ({ code, cause, fields }: Diagnosis): number => {
    if (code === "applyLocked" || code === "stopsReplying" || code === "goesSilent") return 5;
    // No follower accepts such a leader, so it also explains the elections that follow.
    if (code === "appendMisstatesTerm" || cause?.code === "appendMisstatesTerm") return 4.5;
    // One needless election rarely fails a test, unless the leader is blocked for seconds.
    if (code === "needlessElection") return cause?.code === "waitsForReply" ? 1 : 0;
    if (code === "leaderUnseen" || code === "agreementUnseen" || code === "commandNotAppended") return 1;
    if (code === "lockedDuringCall") return 1;
    // A stall in replication outlasts any leader, so it explains a missing agreement better than a change of leader does.
    if (churn.test(code)) return cause === undefined ? 1.5 : 1.6;
    // The tester limits each of its waits, so a timeout may cut it off during a stall that would have ended.
    if (message.includes("test timed out") && cause === undefined) return 0;
    // Elections that fail only in the last moments don't explain a much longer wait.
    if (electionStall.test(code)) return wantsLeader || Number(fields["waited"]) * 2 > longest ? 4 : 1.7;
    if (wantsLeader) return code === "eagerTimer" || code === "sameTimeouts" ? 1 : 0;
    return code in stallSections ? (cause === undefined ? 2 : 3) : 0;
  };
  const most = Math.max(1, ...diagnoses.map(weightOf));
  return diagnoses.find((one) => weightOf(one) === most);
}
