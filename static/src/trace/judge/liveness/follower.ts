// A follower never catches up with a leader that it can reach.

import type { Micros, ServerName } from "../../../wire/protocol";
import { bits } from "../../parse/inference";
import type { Told } from "../finding";
import { noteOf } from "../finding";
import type { Server } from "../server";
import type { Exchange } from "./catch-up";
import { whyRejected, whySnapshotRepeats } from "./catch-up";
import type { Probe, Stall } from "./probe";
import { patienceOf } from "./probe";

/** Link is how a follower has answered the leader of one term. */
type Link = {
  readonly term: number;
  matched: number;
  /** The lowest prevLogIndex that it has rejected. A leader that is still backing up is making progress. */
  lowest: number;
  /** The first of the replies in a row that brought no progress, how many there are, and the last exchanges. */
  since: Told | undefined;
  replies: number;
  last: Exchange[];
  /** The first of the rejections in a row, how many there are, and when the last one was sent. */
  backtrack: { readonly since: Told; replies: number; at: Micros; prevLogIndex: number } | undefined;
};

/** Streak is a follower's rejections since it last accepted a request. It continues when the leader changes. */
type Streak = {
  readonly since: Told;
  readonly replies: number;
  readonly last: Exchange[];
  /** How many were for a request that a leader repeated. It is -Infinity once a leader has lowered prevLogIndex. */
  readonly repeats: number;
};

/** A follower that goes this long without campaigning is hearing from its leader. */
const longestTimeout: Micros = 3_000_000;

const maxExchanges = 8;

function isUpToDate(follower: Server, { log }: Server): boolean {
  return follower.logTold && follower.log.holds(log.end, log.lastTerm);
}

/** extended adds a rejection to a streak. Its last exchanges are those of the latest term. */
function extended(streak: Streak | undefined, exchange: Exchange): Streak {
  const { since = exchange.told, replies = 0, last = [], repeats = 0 } = streak ?? {};
  const { term, prevLogIndex = 0 } = exchange.request;
  const same = last.filter(({ request }) => request.term === term).slice(1 - maxExchanges);
  const isLower = same.some(({ request }) => prevLogIndex < (request.prevLogIndex ?? 0));
  const step = isLower ? -Infinity : Math.min(same.length, 1);
  return { since, replies: replies + 1, last: [...same, exchange], repeats: repeats + step };
}

export const neverCatchesUp: Probe = (cluster, trial, court) => {
  const links = new Map<ServerName, Link>();
  /** Each server's latest change of state, and when leaders appended each entry. */
  const changed = new Map<ServerName, Told>();
  const appended = new Map<number, Micros>();
  const streaks = new Map<ServerName, Streak>();
  let hasMessages = false;
  const change = ({ server }: { readonly server: ServerName }, told: Told): void => void changed.set(server, told);

  const byReplies = (leader: Server, follower: Server, at: Micros): readonly Stall[] => {
    const link = links.get(follower.name);
    if (link?.term !== leader.term) return [];
    const { since, replies, last: exchanges, matched, backtrack } = link;
    const last = exchanges.at(-1);
    const stall = (code: Stall["code"], since: Told, fields: Stall["fields"]): Stall => {
      const common = { peer: follower.name, term: leader.term, matched, lastIndex: leader.log.end };
      return { code, server: leader.name, since, fields: { ...common, ...fields } };
    };
    const lasts = (since: Told, until: Micros): boolean =>
      until - since.event.at >= patienceOf(trial) && at - until <= patienceOf(trial);
    if (since === undefined || last === undefined || replies < 3 || !lasts(since, last.told.event.at)) {
      // Backing up is progress, but a test doesn't wait forever.
      if (trial.failure === undefined || backtrack === undefined || !lasts(backtrack.since, backtrack.at)) return [];
      const { since, replies, prevLogIndex } = backtrack;
      // A wrong prevLogTerm makes a leader back up past entries that match.
      const cause = court.causeAmong(
        ["appendMisstatesLog", "slowBacktrack"],
        since.event.at,
        [leader.name],
        follower.name,
      );
      const fields = { replies, prevLogIndex, waited: backtrack.at - since.event.at };
      return cause === undefined ? [] : [{ ...stall("stillBacktracking", since, fields), cause }];
    }
    const fields = {
      replies,
      waited: last.told.event.at - since.event.at,
      prevLogIndex: last.request.prevLogIndex ?? 0,
    };
    if (exchanges.some(({ request }) => request.type === "InstallSnapshot"))
      return [{ ...stall("snapshotRepeated", since, fields), ...whySnapshotRepeats(cluster, court, exchanges, since) }];
    const rejections = exchanges.filter(({ reply }) => reply.success === false);
    const rejected = rejections.at(-1);
    if (rejected === undefined) {
      const cause = court.causeAmong(["heartbeatUnchecked"], since.event.at, [follower.name]);
      const isCompacted =
        matched < cluster.snapshotOf(leader.name) && follower.log.end < cluster.snapshotOf(leader.name);
      const compacted = {
        server: leader.name,
        peer: follower.name,
        snapshot: cluster.snapshotOf(leader.name),
        lastIndex: follower.log.end,
      };
      return [
        {
          ...stall("entriesNotSent", since, fields),
          cause: cause ?? (isCompacted ? noteOf("snapshotNotSent", compacted) : undefined),
        },
      ];
    }
    const rejects = stall("followerRejects", since, { ...fields, prevLogIndex: rejected.request.prevLogIndex ?? 0 });
    return [{ ...rejects, ...whyRejected(cluster, court, rejections) }];
  };
  /** If leaders keep changing, no single term shows the stall. Backing up then starts over, so only a
   *  wrong rejection counts, or leaders that never back up at all. */
  const acrossTerms = (at: Micros): readonly Stall[] =>
    [...streaks].flatMap(([peer, { since, replies, last, repeats }]): readonly Stall[] => {
      const { request, told } = last.at(-1) as Exchange;
      const waited = told.event.at - since.event.at;
      if (trial.failure === undefined || replies < 3 || waited < longestTimeout) return [];
      const explanation = whyRejected(cluster, court, last);
      const isWrong = explanation.cause?.code === "rejectsMatch" || repeats >= 5;
      if (!isWrong || at - told.event.at > longestTimeout) return [];
      const fields = { peer, replies, waited, prevLogIndex: request.prevLogIndex ?? 0 };
      return [{ code: "followerRejects", server: request.from, since, fields, ...explanation }];
    });
  const byLogs = (leader: Server, follower: Server, at: Micros): readonly Stall[] => {
    const since = changed.get(follower.name);
    const follows = follower.up && follower.role === "follower" && follower.term === leader.term;
    if (since === undefined || !follows || !follower.logTold || (trial.says & bits.role) === 0) return [];
    const waited = at - Math.max(since.event.at, appended.get(Math.min(follower.log.end + 1, leader.log.end)) ?? 0);
    if (isUpToDate(follower, leader) || waited < longestTimeout) return [];
    const fields = { peer: follower.name, term: leader.term, lastIndex: leader.log.end, waited };
    return [{ code: "neverCatchesUp", server: leader.name, since, fields }];
  };

  return {
    role: change,
    term: change,
    restarted: change,
    append(event, told) {
      if (event.reason === "leader") appended.set(event.index, event.at);
      else change(event, told);
    },
    sent({ message: reply, at }, told) {
      const { request } = told;
      if (request === undefined || request.type === "RequestVote" || request.from === reply.from) return;
      const leader = cluster.server(request.from);
      const follower = cluster.server(reply.from);
      const isSnapshot = request.type === "InstallSnapshot";
      if (leader.role !== "leader" || request.term !== leader.term || follower.term > leader.term) return;
      if (!isSnapshot && (request.prevLogIndex === undefined || reply.success === undefined)) return;
      hasMessages = true;
      const previous = request.prevLogIndex ?? 0;
      const covered = isSnapshot ? (request.lastIncludedIndex ?? 0) : previous + (request.entries?.length ?? 0);
      const isRejected = !isSnapshot && reply.success === false;
      // Some programs never set success for a heartbeat. That holds nothing up if the follower has all it needs.
      const isIdle = covered === previous && (previous === 0 || previous >= leader.log.end);
      if (isRejected && isIdle && isUpToDate(follower, leader) && follower.commit >= leader.commit) {
        links.delete(follower.name);
        streaks.delete(follower.name);
        return;
      }
      if (isRejected) streaks.set(follower.name, extended(streaks.get(follower.name), { request, reply, told }));
      else if (covered > 0 || isUpToDate(follower, leader)) streaks.delete(follower.name);
      let link = links.get(follower.name);
      if (link?.term !== leader.term) {
        link = {
          term: leader.term,
          matched: 0,
          lowest: Infinity,
          since: undefined,
          replies: 0,
          last: [],
          backtrack: undefined,
        };
        links.set(follower.name, link);
      }
      const progresses = isRejected ? previous < link.lowest : covered > link.matched;
      if (isRejected) {
        link.lowest = Math.min(link.lowest, previous);
        const { since = told, replies = 0 } = link.backtrack ?? {};
        link.backtrack = { since, replies: replies + 1, at, prevLogIndex: previous };
      } else {
        link.matched = Math.max(link.matched, covered);
        if (covered > 0) link.backtrack = undefined; // a heartbeat at index 0 always succeeds
      }
      // Heartbeats alone can't show whether the follower has the entries of earlier terms.
      const isNeeded = isRejected || isSnapshot || follower.logTold || leader.log.lastTerm === leader.term;
      if (
        progresses ||
        (link.matched >= leader.log.end && !isRejected && (leader.logTold || !isSnapshot)) ||
        !isNeeded ||
        (!isRejected && isUpToDate(follower, leader))
      ) {
        link.since = undefined;
        link.replies = link.last.length = 0;
        return;
      }
      link.since ??= told;
      link.replies++;
      if (link.last.push({ request, reply, told }) > maxExchanges) link.last.shift();
    },
    lost({ from, type }, { inferred }) {
      if (!inferred && type.endsWith("Reply")) links.delete(from);
    },
    stalls(at) {
      const servers = [...cluster.all];
      const term = Math.max(...servers.map((server) => (server.role === "leader" ? server.term : 0)));
      const leader = servers.find((server) => server.role === "leader" && server.up && server.term === term);
      if (leader === undefined || (!hasMessages && (trial.failure === undefined || !leader.logTold)))
        return acrossTerms(at);
      const stalls = servers.flatMap((other) =>
        other === leader ? [] : (hasMessages ? byReplies : byLogs)(leader, other, at),
      );
      return stalls.length > 0 ? stalls : acrossTerms(at);
    },
  };
};
