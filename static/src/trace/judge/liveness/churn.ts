// The leader keeps changing, although each leader can still reach the server that replaces it.

import type { Micros, ServerName } from "../../../wire/protocol";
import type { Cause, Note, Told } from "../finding";
import { noteOf } from "../finding";
import { showsHandling } from "../handling";
import type { Probe, Stall } from "./probe";

/** Heartbeats is what a follower has received from the current leader. An arrival doesn't show that its handler has run. */
type Heartbeats = { last: Micros; count: number; longestGap: Micros };

/** Round is the requests that a leader sends at about the same time. */
type Round = {
  readonly at: Micros;
  readonly isHeartbeat: boolean;
  readonly asked: Set<ServerName>;
  readonly unanswered: Map<ServerName, Told>;
};

type Reign = {
  readonly leader: ServerName;
  readonly term: number;
  readonly at: Micros;
  readonly heard: Map<ServerName, Heartbeats>;
  /** The last reply that each follower sent the leader in this term. */
  readonly handled: Map<ServerName, Told>;
  /** The servers that a fault may have kept from hearing the leader. */
  readonly cutOff: Set<ServerName>;
  /** The latest election that a server began although nothing had cut it off. */
  challenge: Stall | undefined;
  /** That election, if it reached the leader at once: so the two were connected. */
  deposedBy: Stall | undefined;
};

/** A request between connected servers arrives within this time. */
const prompt: Micros = 60_000;

/** A leader that lasts this long is stable. */
const stable: Micros = 4_000_000;

/** The labs' tester waits at most this long for a leader or an agreement. */
const longestWait: Micros = 10_000_000;

export const leaderChurn: Probe = (cluster, trial, court) => {
  const reigns: Reign[] = [];
  let reign: Reign | undefined;
  let arrivals = false;
  /** When the first election began. Nothing had reset a timer by then, so no timeout is much shorter. */
  let firstTimeout: Micros | undefined;
  /** When each server last granted a vote. */
  const voted = new Map<ServerName, Micros>();
  const rounds = new Map<ServerName, Round>();
  /** How long leaders lately paused between heartbeats that everyone answered. New entries are sent sooner. */
  const intervals: Micros[] = [];
  /** The first pauses between any two rounds. */
  const pauses: Micros[] = [];

  /** No election timeout in this run is shorter. */
  const tooSoon = (beats?: Heartbeats): Micros => Math.max(firstTimeout ?? 0, beats?.longestGap ?? 0) / 2;

  const whyTimedOut = (reign: Reign, server: ServerName, since: Told, waited: Micros): Note<Cause> | undefined => {
    const { leader, at: elected, heard, handled } = reign;
    const { at } = since.event;
    const wrong =
      court.causeAmong(["appendMisstatesTerm", "sendsToItself", "stepsDownInTerm"], elected, [leader]) ??
      (cluster.server(server).role === "candidate"
        ? court.causeAmong(["staysCandidate"], elected, [server])
        : undefined);
    if (wrong !== undefined || server === leader || !arrivals) return wrong;
    const reply = handled.get(server);
    const sinceVote = at - (voted.get(server) ?? -Infinity);
    if (reply === undefined && sinceVote < tooSoon())
      return noteOf("voteLeavesTimer", { server, leader, waited: sinceVote }, since);
    const sinceReply = at - (reply?.event.at ?? -Infinity);
    if (sinceReply < tooSoon(heard.get(server))) {
      const code = reply?.request?.type === "InstallSnapshot" ? "snapshotLeavesTimer" : "heartbeatIgnored";
      return noteOf(code, { server, leader, waited: sinceReply }, since);
    }
    // The leader has done its part, but the follower hasn't handled the request yet.
    if (heard.has(server) && waited < tooSoon(heard.get(server))) return undefined;
    const round = rounds.get(leader);
    const [peer, request] = [...(round?.unanswered ?? [])][0] ?? [];
    const usual = quantile(intervals, 0.75) ?? Infinity;
    const silence = at - (round?.at ?? at);
    const isBlocked = silence >= waited / 2 && (silence >= 2 * usual || round?.asked.has(server) === false);
    if (peer !== undefined && isBlocked && !cluster.reaches(leader, peer))
      return noteOf("waitsForReply", { server: leader, peer, waited: silence }, request);
    // A busy machine delays some heartbeats. They are too slow only if most are.
    const typical = quantile(pauses, 0.5) ?? 0;
    const isSlow = typical >= 0.7 * waited;
    return isSlow ? noteOf("heartbeatsTooSlow", { server, leader, waited, pause: typical }, since) : undefined;
  };

  const challengeOf = (reign: Reign, server: ServerName, since: Told): Stall => {
    const { leader, term, at: elected, heard } = reign;
    const beats = heard.get(server);
    const waited = since.event.at - (beats?.last ?? elected);
    const cause = whyTimedOut(reign, server, since, waited);
    const isBeating = beats !== undefined && beats.count > 2 && waited <= 1.5 * beats.longestGap;
    const isFresh = beats !== undefined && waited < tooSoon(beats);
    const symptom = isBeating || isFresh ? "churnDespiteHeartbeats" : "churnWithoutHeartbeats";
    const isKnown = arrivals && cause?.code !== "snapshotLeavesTimer";
    const code = server === leader ? "leaderCampaigns" : isKnown ? symptom : "leaderChurn";
    return { code, server, since, fields: { leader, term, waited }, cause };
  };
  const disturb = ({ server }: { readonly server: ServerName }): void => {
    if (server === reign?.leader) for (const { name } of cluster.all) reign.cutOff.add(name);
    else reign?.cutOff.add(server);
  };

  return {
    role({ server, to, term, at }) {
      if (to !== "leader") return;
      const known = { heard: new Map(), cutOff: new Set<ServerName>(), challenge: undefined, deposedBy: undefined };
      reign = { leader: server, term, at, handled: new Map(), ...known };
      reigns.push(reign);
    },
    sent({ message: { type, from, to, voteGranted, entries }, at }, told) {
      if (voteGranted === false && cluster.server(from).votedFor === to) voted.delete(from);
      if (reign !== undefined && showsHandling(cluster, told, reign.term)) reign.handled.set(from, told);
      if (type !== "AppendEntries" || told.inferred) return;
      let round = rounds.get(from);
      if (round === undefined || at - round.at > prompt) {
        const isHeartbeat = !entries?.length;
        if (isHeartbeat && round?.isHeartbeat && round.unanswered.size === 0 && round.at >= (reign?.at ?? 0))
          intervals.push(at - round.at);
        if (intervals.length > 16) intervals.shift();
        if (round !== undefined && round.at >= (reign?.at ?? 0) && pauses.length < 64) pauses.push(at - round.at);
        round = { at, isHeartbeat, asked: new Set(), unanswered: new Map() };
        rounds.set(from, round);
      }
      round.asked.add(to);
      round.unanswered.set(to, told);
    },
    vote({ server, for: candidate, term, preVote, at }, told) {
      if (server === candidate) firstTimeout ??= at;
      else voted.set(server, at);
      if (reign === undefined || server !== candidate || preVote === true || term !== reign.term + 1) return;
      if (reign.cutOff.has(server) || reign.deposedBy !== undefined) return;
      const isLeader = server === reign.leader;
      if (!isLeader && cluster.server(reign.leader).term !== reign.term) return;
      reign.challenge = challengeOf(reign, server, told);
      if (isLeader && told.event.at - reign.at > prompt) reign.deposedBy = reign.challenge;
    },
    term({ server, from, at }) {
      // The challenger may have won already, a moment before its request reaches the old leader.
      const old = reigns.slice(-2).find(({ leader, term }) => leader === server && term === from);
      if (old?.challenge !== undefined && at - old.challenge.since.event.at <= prompt) old.deposedBy = old.challenge;
    },
    delivered({ type, from, to, at }, { inferred }) {
      if (type === "AppendEntriesReply") rounds.get(to)?.unanswered.delete(from);
      if (inferred || from !== reign?.leader || (type !== "AppendEntries" && type !== "InstallSnapshot")) return;
      arrivals = true;
      const beats = reign.heard.get(to);
      if (beats === undefined) reign.heard.set(to, { last: at, count: 1, longestGap: 0 });
      else {
        beats.longestGap = Math.max(beats.longestGap, at - beats.last);
        beats.last = at;
        beats.count++;
      }
    },
    lost({ from, to }) {
      if (from === reign?.leader) reign.cutOff.add(to);
    },
    crashed: disturb,
    frozen: disturb,
    stalls(at) {
      const changes = needlessChanges(reigns);
      const [first] = changes;
      const enough = trial.failure === undefined ? 4 : 2;
      // A few changes in the last moments don't explain why the test has been waiting since the network last changed.
      const waited = cluster.traced ? Math.min(at - cluster.rewired, longestWait) : 0;
      const isBrief = ({ since }: Stall): boolean => waited > stable && (at - since.event.at) * 4 < waited;
      if (first === undefined || isBrief(first) || changes.length < enough || at - (reign?.at ?? 0) > stable) {
        const last = reigns.flatMap(({ deposedBy }) => (deposedBy?.cause === undefined ? [] : [deposedBy])).at(-1);
        // A timer can run out just as a heartbeat arrives, and a busy machine can delay heartbeats for a while.
        const isChance =
          Number(last?.cause?.fields["waited"]) < prompt / 6 || last?.cause?.code === "heartbeatsTooSlow";
        if (last === undefined || isChance || !cluster.traced || trial.failure === undefined) return [];
        return last.since.event.at < cluster.rewired || isBrief(last) ? [] : [{ ...last, code: "needlessElection" }];
      }
      const count = ({ code, cause }: Stall): number =>
        changes.filter((change) => change.code === code && change.cause?.code === cause?.code).length;
      const typical = changes.slice(0, 20).reduce((a, b) => (count(b) > count(a) ? b : a));
      const span = (reign?.at ?? at) - first.since.event.at;
      return [{ ...typical, fields: { ...typical.fields, changes: changes.length, span } }];
    },
  };
};

/** needlessChanges are the changes of leader in a row, up to the current one, that no fault explains. */
function needlessChanges(reigns: readonly Reign[]): readonly Stall[] {
  const changes: Stall[] = [];
  for (let i = reigns.length - 1; i > 0; i--) {
    const { deposedBy, at } = reigns[i - 1] as Reign;
    if (deposedBy === undefined || (reigns[i] as Reign).at - at > stable) break;
    changes.push(deposedBy);
  }
  return changes.reverse();
}

function quantile(values: readonly number[], share: number): number | undefined {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length * share)];
}
