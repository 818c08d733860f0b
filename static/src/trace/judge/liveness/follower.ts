// A follower never catches up with a leader that it can reach, or a server stops replying altogether.

import type { Message, Micros, ServerName } from "../../../wire/protocol";
import { bits } from "../../parse/inference";
import type { Told } from "../finding";
import type { Server } from "../server";
import type { Probe, Stall } from "./probe";
import { patienceOf } from "./probe";

/** Link is how a follower has answered the leader of one term. */
type Link = {
  readonly term: number;
  matched: number;
  /** The lowest prevLogIndex that it has rejected. A leader that is still backing up is making progress. */
  lowest: number;
  /** The first of the replies in a row that brought no progress, how many there are, and the last exchange. */
  since: Told | undefined;
  replies: number;
  last: { readonly request: Message; readonly reply: Message; readonly at: Micros } | undefined;
};

/** A follower that goes this long without campaigning is hearing from its leader. */
const longestTimeout: Micros = 3_000_000;

function isUpToDate(follower: Server, { log }: Server): boolean {
  return follower.logTold && follower.log.holds(log.end, log.lastTerm);
}

export const neverCatchesUp: Probe = (cluster, trial) => {
  const links = new Map<ServerName, Link>();
  /** Each server's latest change of state, and when leaders appended each entry. */
  const changed = new Map<ServerName, Told>();
  const appended = new Map<number, Micros>();
  let hasMessages = false;
  const change = ({ server }: { readonly server: ServerName }, told: Told): void => void changed.set(server, told);

  const byReplies = (leader: Server, follower: Server, at: Micros): readonly Stall[] => {
    const { term, since, replies = 0, last, matched = 0 } = links.get(follower.name) ?? {};
    if (term !== leader.term || since === undefined || last === undefined || replies < 3) return [];
    const waited = last.at - since.event.at;
    if (waited < patienceOf(trial) || at - last.at > patienceOf(trial)) return [];
    const { type, prevLogIndex = 0 } = last.request;
    const entries = last.reply.success === true ? "entriesNotSent" : "followerRejects";
    const fields = { peer: follower.name, replies, waited, matched, prevLogIndex, lastIndex: leader.log.end };
    return [{ code: type === "InstallSnapshot" ? "snapshotRepeated" : entries, server: leader.name, since, fields }];
  };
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
      if (request === undefined || request.type === "RequestVote") return;
      const leader = cluster.server(request.from);
      const follower = cluster.server(reply.from);
      const isSnapshot = request.type === "InstallSnapshot";
      if (leader.role !== "leader" || request.term !== leader.term || follower.term > leader.term) return;
      if (!isSnapshot && (request.prevLogIndex === undefined || reply.success === undefined)) return;
      hasMessages = true;
      let link = links.get(follower.name);
      if (link?.term !== leader.term) {
        link = { term: leader.term, matched: 0, lowest: Infinity, since: undefined, replies: 0, last: undefined };
        links.set(follower.name, link);
      }
      const previous = request.prevLogIndex ?? 0;
      const covered = isSnapshot ? (request.lastIncludedIndex ?? 0) : previous + (request.entries?.length ?? 0);
      const isRejected = !isSnapshot && reply.success === false;
      const progresses = isRejected ? previous < link.lowest : covered > link.matched;
      if (isRejected) link.lowest = Math.min(link.lowest, previous);
      else link.matched = Math.max(link.matched, covered);
      // Heartbeats alone can't show whether the follower has the entries of earlier terms.
      const isNeeded = isRejected || isSnapshot || follower.logTold || leader.log.lastTerm === leader.term;
      if (progresses || link.matched >= leader.log.end || !isNeeded || (!isRejected && isUpToDate(follower, leader))) {
        link.since = undefined;
        link.replies = 0;
        return;
      }
      link.since ??= told;
      link.replies++;
      link.last = { request, reply, at };
    },
    lost({ from, type }, { inferred }) {
      if (!inferred && type.endsWith("Reply")) links.delete(from);
    },
    stalls(at) {
      const servers = [...cluster.all];
      const term = Math.max(...servers.map((server) => (server.role === "leader" ? server.term : 0)));
      const leader = servers.find((server) => server.role === "leader" && server.up && server.term === term);
      if (leader === undefined || (!hasMessages && (trial.failure === undefined || !leader.logTold))) return [];
      return servers.flatMap((other) =>
        other === leader ? [] : (hasMessages ? byReplies : byLogs)(leader, other, at),
      );
    },
  };
};

/** A server receives requests, and neither replies nor does anything else. That is usually a deadlock. */
export const stopsReplying: Probe = (cluster, trial, court) => {
  const waiting = new Map<ServerName, { readonly since: Told; requests: number; last: Micros }>();
  /** The types of reply that any server has logged. */
  const replies = new Set<string>();
  const alive = ({ server }: { readonly server: ServerName }, { inferred }: Told): void => {
    if (!inferred) waiting.delete(server);
  };
  return {
    ...{ timerSet: alive, term: alive, append: alive, commit: alive, restarted: alive, thawed: alive },
    sent({ message }, { inferred, request }) {
      if (inferred) return;
      waiting.delete(message.from);
      if (request !== undefined) replies.add(request.type);
    },
    delivered({ type, to, at }, told) {
      if (told.inferred || !replies.has(type)) return;
      const open = waiting.get(to) ?? { since: told, requests: 0, last: at };
      open.requests++;
      open.last = at;
      waiting.set(to, open);
    },
    stalls: () =>
      [...waiting].flatMap(([server, { since, requests, last }]): readonly Stall[] => {
        const waited = last - since.event.at;
        const isStuck = cluster.server(server).up && requests >= 3 && waited >= patienceOf(trial);
        if (!isStuck || court.hasNamed("applyLocked", server)) return [];
        return [{ code: "stopsReplying", server, since, fields: { requests, waited } }];
      }),
  };
};
