// Decides why a leader was replaced. A server's own lines are in a certain order, so they count most. Times from
// different servers are only compared with a margin.

import type { Cause, Note, Phrase } from "./account";
import { slackOf } from "./clocks";
import type { Election } from "./elections";
import { isRebuilt } from "./elections";
import type { Entry, Kind, Server } from "./fact";
import { clockText, durationText } from "./time";

export type Explanation = {
  readonly cause: Phrase<Cause>;
  readonly notes: readonly Phrase<Note>[];
  readonly evidence: readonly Entry[];
};

/** Scene is the part of the logs that concerns one leader change. */
type Scene = {
  readonly previous: Election | undefined;
  /** Undefined if the logs show no later leader. */
  readonly next: Election | undefined;
  readonly old: Server | undefined;
  /** The old leader's lines from its election until well after the change. */
  readonly own: readonly Entry[];
  /** The line with which the old leader's log shows it to be out of office. */
  readonly exit: Entry | undefined;
  /** Everyone's lines from the last trouble before the election up to the election. */
  readonly recent: readonly Entry[];
  /** The winner's lines since it last had a leader. */
  readonly campaign: readonly Entry[];
  /** The election timeout that led to the change. */
  readonly expired: Entry | undefined;
  /** The first sign of the change, and the time by which it was complete. */
  readonly start: Entry;
  readonly end: number;
};

type Verdict = readonly [code: Cause, evidence: readonly (Entry | undefined)[], fields?: Phrase<Cause>["fields"]];

/** Lines this long before the first sign of a change may still be related to it. */
const lookback = 10_000;
/** Clocks that NTP keeps in sync differ by much less than this. */
const margin = 2000;
/** Shorter stalls don't outlast any usual election timeout. */
const minStall = 500;

const is =
  (...kinds: Kind[]) =>
  (entry: Entry): boolean =>
    entry.fact !== undefined && kinds.includes(entry.fact.kind);

const isTelling = ({ fact }: Entry): boolean =>
  fact !== undefined && fact.kind !== "context" && fact.kind !== "traffic";

const isCampaign = ({ fact }: Entry): boolean => fact?.role === "candidate" || fact?.role === "preCandidate";

const isExit = (entry: Entry): boolean =>
  is("start", "shutdown", "crash", "quorumLost", "higherTerm", "diskError")(entry) ||
  (entry.fact?.kind === "removed" && (entry.peer ?? entry.server) === entry.server) ||
  (entry.fact?.role !== undefined && entry.fact.role !== "leader");

/** after returns the position of the first entry whose index is greater than `index`. */
function after(entries: readonly Entry[], index: number): number {
  let [low, high] = [0, entries.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((entries[middle] as Entry).index <= index) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** sceneOf returns undefined if there is no next leader and no sign that the previous one was lost. */
export function sceneOf(all: readonly Entry[], previous?: Election, next?: Election): Scene | undefined {
  const old = previous?.leader;
  // A leader that is known only from the line that reports its loss was in office before that line.
  const isLoss = previous !== undefined && is("timeout", "lostLeader")(previous.entry);
  const since = previous?.entry.index ?? -1;
  const earliest = isLoss ? (all[since]?.time ?? 0) : Infinity;
  let from = since + 1;
  while (from > 0 && (all[from - 1] as Entry).time >= earliest - lookback) from--;
  const between = all.slice(from, next === undefined ? all.length : next.entry.index + 1).filter(isTelling);

  // A log that begins after the change says nothing about it.
  const begins = old?.entries[0]?.index ?? Infinity;
  const log = old !== undefined && begins <= (next?.entry.index ?? Infinity) ? old.entries : [];
  const own: Entry[] = [];
  let exit: Entry | undefined;
  for (let i = after(log, from - 1); i < log.length; i++) {
    const entry = log[i] as Entry;
    if (exit !== undefined && entry.time > Math.max(exit.time, next?.entry.time ?? 0) + 3 * lookback) break;
    own.push(entry);
    if (exit === undefined && entry.fact !== undefined && isExit(entry)) exit = entry;
  }

  const campaign = campaignOf(between, next?.entry.server ?? between.filter(isCampaign).at(-1)?.server);
  const first = campaign.find((entry) => isCampaign(entry) || is("timeout", "timeoutNow", "lostLeader")(entry));
  const signs = [first, exit, next?.entry].filter((entry) => entry !== undefined);
  const start = signs.sort((a, b) => a.index - b.index)[0];
  if (start === undefined) return undefined;
  const hasSurvived = exit === undefined && (log.at(-1)?.time ?? -Infinity) > start.time + margin;
  if (next === undefined && hasSurvived) return undefined;
  const end = next === undefined ? Infinity : next.entry.time + slackOf(next.entry);
  const recent = between.filter((entry) => entry.time >= start.time - lookback);
  const isTimeout = (entry: Entry): boolean => is("timeout")(entry) && entry.server !== old;
  const recoveries = recent.filter((entry) => is("leader")(entry) && entry.peer === old && entry !== next?.entry);
  const isFinal = ({ server, index }: Entry): boolean =>
    !recoveries.some((later) => later.server === server && later.index > index);
  const expired = campaign.find(isTimeout) ?? recent.filter(isTimeout).find(isFinal);
  return { previous, next, old, own, exit, recent, campaign, expired, start, end };
}

/** campaignOf returns a server's lines since it last had a leader. A campaign that the leader survived is left out. */
function campaignOf(between: readonly Entry[], server: Server | undefined): readonly Entry[] {
  const own = between.filter((entry) => entry.server === server);
  let start = 0;
  let isIdle = false;
  for (const [i, entry] of own.entries()) {
    const { fact, peer } = entry;
    if (isIdle && isCampaign(entry) && entry.family === "hashicorp") start = i;
    if (fact?.role !== undefined || fact?.kind === "timeout") isIdle = fact.role === "follower";
    if (fact?.kind === "leader" && entry !== between.at(-1)) start = i + 1;
    if (fact?.kind === "timeout" && peer !== undefined) start = i;
    // In a TLA+ trace, a campaign has a duration if the server had heard from a leader since the last one.
    if (isCampaign(entry) && fact?.duration !== undefined) start = i;
  }
  return own.slice(start);
}

export function explain(scene: Scene): Explanation {
  const [code, lines, fields] = verdictOf(scene);
  const { notes, evidence } = notesOf(scene, code);
  const isProof = (entry: Entry | undefined): entry is Entry => entry !== undefined;
  return {
    cause: { code, fields: { from: scene.old?.name ?? "", ...fields } },
    notes,
    evidence: [...new Set([...lines, ...evidence, scene.next?.entry].filter(isProof))].sort(
      (a, b) => a.index - b.index,
    ),
  };
}

function verdictOf(scene: Scene): Verdict {
  const { previous, next } = scene;
  if (previous !== undefined && next !== undefined && isRebuilt(previous, next)) {
    return ["rebuilt", [previous.entry], { term: previous.term ?? 0 }];
  }
  return transfer(scene) ?? stall(scene) ?? resignation(scene) ?? timeout(scene) ?? unexplained(scene);
}

const timeOf = ({ stamp }: Entry, log: readonly Entry[], index: number): string => {
  const known = stamp ?? log.find((entry) => entry.index >= index && entry.stamp !== undefined)?.stamp;
  return known === undefined ? "?" : clockText(known);
};

function transfer({ previous, next, own, exit, campaign, end, start }: Scene): Verdict | undefined {
  if (next === undefined) return undefined;
  const isFirstHand = next.entry.server === next.leader;
  const lines = isFirstHand ? campaign : [];
  const told = lines.filter(is("timeoutNow")).at(-1);
  // etcd logs the start of an election after MsgTimeoutNow, too. A second one means that the transfer failed.
  const timeouts = lines.filter((entry) => is("timeout")(entry) && entry.index > (told?.index ?? -1));
  if (timeouts.length > (told === undefined ? 0 : 1)) return undefined;
  const asked = own.filter(
    (entry) =>
      is("transfer")(entry) &&
      (entry.peer ?? next.leader) === next.leader &&
      entry.time > (exit ?? start).time - lookback &&
      entry.time < (exit?.time ?? end) + margin,
  )[0];
  const stopping = exit?.fact?.kind === "shutdown" && exit.time < end + margin ? exit : undefined;
  if (told !== undefined || asked !== undefined) {
    const from = told?.peer === undefined ? {} : { from: told.peer.name };
    return [stopping === undefined ? "transfer" : "shutdownTransfer", [stopping, asked, told], from];
  }
  // hashicorp/raft logs a transfer only at debug level, but there is no other way to campaign without a timeout.
  const candidacy = lines.find(isCampaign);
  const log = next.leader.entries;
  const before = candidacy && log[after(log, candidacy.index) - 2];
  const isComplete = lines.some(is("won")) && before !== undefined && !before.parsed.message.includes("timeout");
  if (candidacy?.family !== "hashicorp" || !isComplete || exit?.fact?.kind === "quorumLost") return undefined;
  // Only a leader can transfer leadership, and it needn't be the last one that the logs name.
  const isDirect = previous?.entry.fact?.kind === "leader" || (previous?.term ?? Number.NaN) + 1 === next.term;
  if (!isDirect) return ["likelyTransfer", [candidacy], { peer: next.leader.name, from: "" }];
  if (stopping !== undefined) return ["shutdownTransfer", [stopping, candidacy]];
  return ["likelyTransfer", [candidacy, exit], { peer: next.leader.name }];
}

/** stall looks for a warning about the old leader that covers the start of the change. It is logged afterward. */
function stall({ own, start, exit, expired }: Scene): Verdict | undefined {
  if (exit !== undefined && is("shutdown", "crash", "start", "removed")(exit)) return undefined;
  const covers = ({ fact, time }: Entry): boolean => {
    const duration = fact?.duration ?? 0;
    return duration >= minStall && time - duration < start.time + slackOf(start) - 100 && time > start.time - margin;
  };
  const warning = own.filter(is("slowDisk")).find(covers) ?? own.filter(is("lateHeartbeat")).find(covers);
  if (warning === undefined) return undefined;
  const code = warning.fact?.kind === "slowDisk" ? "slowDisk" : "stalled";
  return [code, [warning, expired, exit], { duration: durationText(warning.fact?.duration ?? 0) }];
}

/** resignation covers the cases in which the old leader's own log says why it is out of office. */
function resignation({ own, exit, next, end, recent, campaign, expired, old }: Scene): Verdict | undefined {
  const removal = recent.find((entry) => is("removed")(entry) && old !== undefined && entry.peer === old);
  if (removal !== undefined) return ["removed", [removal, exit]];
  if (exit?.fact === undefined) return undefined;
  const { kind, via, term } = exit.fact;
  if (kind === "start") {
    const last = own[own.indexOf(exit) - 1];
    const wasRunning = own.some(({ time }) => time > end + margin && time < exit.time - lookback);
    const lost = recent.find((entry) => is("unreachable")(entry) && entry.peer === old);
    const isQuiet = last === undefined || !wasRunning;
    return isQuiet ? ["restart", [lost, expired, exit], { time: timeOf(exit, own, exit.index) }] : undefined;
  }
  if (kind === "quorumLost") {
    // A running hashicorp/raft leader steps down before any follower times out. etcd checks less often.
    if (exit.time > end + (exit.family === "etcd" ? lookback : 0)) return undefined;
    const isRelated = (entry: Entry): boolean => entry.index < exit.index && entry.time > exit.time - lookback;
    return ["quorumLost", [...own.filter(is("unreachable")).filter(isRelated).slice(-2), exit]];
  }
  if (exit.time > end + margin) return undefined;
  if (kind === "shutdown" || kind === "crash" || kind === "removed" || kind === "diskError") {
    return [kind, [exit, expired]];
  }
  if (kind !== "higherTerm" || via !== "reply" || exit.peer === undefined) return undefined;
  // If the higher term already had a leader, the reply only brought the news.
  const lastCampaign = campaign.filter(isCampaign).at(-1);
  const isFirst =
    term === undefined || next?.term === undefined
      ? exit.time < (lastCampaign?.time ?? end - margin)
      : term < next.term;
  const isCause = isFirst && exit.time <= end;
  const campaigned = exit.peer.entries.slice(0, after(exit.peer.entries, exit.index)).slice(-50).filter(isCampaign);
  return isCause ? ["higherTerm", [campaigned.at(-1), exit], { peer: exit.peer.name }] : undefined;
}

function timeout({ old, own, exit, next, recent, campaign, expired, start }: Scene): Verdict | undefined {
  const lost = recent.filter((entry) => is("unreachable")(entry) && entry.peer === old).slice(0, 2);
  if (old === undefined) return undefined;
  if (next !== undefined && exit !== undefined && exit.fact?.kind !== "start") {
    const isNews = exit.fact?.via === "leader" || exit.time > next.entry.time + slackOf(next.entry) + 100;
    if (isNews && exit.fact?.kind !== "shutdown") {
      return ["unaware", [...lost, expired, exit], { time: timeOf(exit, own, exit.index) }];
    }
  }
  if (expired?.server === undefined) return undefined;
  const last = old.entries.at(-1);
  const fields = { peer: expired.server.name };
  const named = campaign.find(is("lostLeader"));
  if (last !== undefined && exit === undefined && last.time <= start.time) {
    return ["silent", [last, ...lost, expired], fields];
  }
  return ["timeout", [...lost, expired, named], fields];
}

function unexplained({ previous, next, exit, recent, campaign }: Scene): Verdict {
  const first = campaign.find((entry) => is("timeout")(entry) || isCampaign(entry));
  if (previous === undefined) {
    if (next?.earlier) return ["alreadyLeader", []];
    const started = recent.filter(is("start")).filter(({ server }) => server === next?.entry.server);
    const begun = started.at(-1) ?? campaign.filter(is("start")).at(-1);
    if (begun !== undefined && next !== undefined) return ["startup", [begun, first]];
    if (first?.fact?.kind === "timeout") return ["noLeader", [first], { peer: first.server?.name ?? "" }];
  }
  if (first?.event !== undefined) return ["campaign", [first, exit], { peer: first.server?.name ?? "" }];
  const vote = recent.filter(is("vote")).find(({ fact }) => fact?.term === next?.term);
  return ["unknown", [first, exit, recent.find(is("lostLeader")), vote]];
}

function notesOf(scene: Scene, cause: Cause): Pick<Explanation, "notes" | "evidence"> {
  const { previous, next, old, own, recent, campaign, start } = scene;
  const notes: Phrase<Note>[] = [];
  const evidence: Entry[] = [];
  const note = (code: Note, fields: Phrase<Note>["fields"], ...lines: Entry[]): void => {
    notes.push({ code, fields });
    evidence.push(...lines);
  };
  const namesOf = (servers: readonly (Server | undefined)[]): string[] => [
    ...new Set(servers.flatMap((server) => server?.name ?? [])),
  ];

  const heard = campaign.find((entry) => isCampaign(entry) && entry.fact?.duration !== undefined);
  if (heard !== undefined) {
    note("lastHeard", { server: heard.server?.name ?? "", duration: durationText(heard.fact?.duration ?? 0) });
  }
  if (cause === "unaware" && scene.exit?.fact?.via !== "leader") note("byClocks", {});
  const isNear = ({ time }: Entry): boolean => time > start.time - lookback && time < start.time + margin;
  const warnings = own.filter(is("slowDisk", "lateHeartbeat", "slowApply")).filter(isNear);
  if (warnings.length > 0 && ["quorumLost", "higherTerm", "unaware", "timeout", "silent", "unknown"].includes(cause)) {
    note("warnings", { n: warnings.length, server: old?.name ?? "" }, ...warnings.slice(-2));
  }
  const stale = recent.filter(is("staleLog")).filter(({ peer, time }) => peer !== next?.leader && time >= start.time);
  if (stale.length > 0) note("staleLog", { servers: namesOf(stale.map(({ peer }) => peer)) }, stale[0] as Entry);
  const rounds = campaign.filter(({ fact }) => fact?.role === "candidate");
  const preVotes = campaign.filter(({ fact }) => fact?.role === "preCandidate");
  const tries = preVotes.length > rounds.length ? preVotes : rounds;
  const skipped = (next?.term ?? 0) - (previous?.term ?? Infinity) - 1;
  if (tries.length > 1) {
    const duration = durationText((tries.at(-1)?.time ?? 0) - (tries[0]?.time ?? 0));
    note("rounds", { n: tries.length, server: tries[0]?.server?.name ?? "", duration });
  }
  if (next?.earlier && previous !== undefined) note("nextKnown", { server: next.leader.name });
  if (skipped > 0) note("skippedTerms", { n: skipped });
  const voters = recent.flatMap(({ fact, server, peer }) => {
    if (next === undefined || fact?.term !== next.term) return [];
    if (fact?.kind === "vote" && peer === next.leader) return [server];
    return fact?.kind === "voteReceived" && server === next.leader && peer !== server ? [peer] : [];
  });
  if (voters.length > 0) note("voters", { server: next?.leader.name ?? "", servers: namesOf(voters) });
  const absent = namesOf([old, next?.leader].filter((server) => server?.entries.length === 0));
  if (absent.length > 0 && ["timeout", "unknown", "likelyTransfer", "unaware"].includes(cause)) {
    note("missingLog", { servers: absent });
  }
  return { notes, evidence };
}
