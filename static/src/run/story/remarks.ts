// Sentences that several endings share. Each function returns nothing if its sentence isn't true or isn't news.

import type { Server, State } from "../../wire/protocol";
import { inForce, isJoint, leading, membership, ofCluster } from "../membership";
import { connected, follows, isOpen, reach, tally, wayOut, workingLeader } from "../reach";
import type { Remark } from "./ending-kinds";
import { type Claim, names, type Plot, type Request } from "./plot";
import { holds, newest } from "./requests";
import { needsMajority } from "./safety";

type Said = Claim<Remark> | undefined;

export function holders(request: Request, state: State): readonly Server[] {
  return state.servers.filter((server) => holds(server, request, state));
}

/** Where the newest committed write is. A workload's writes would have replaced it. */
export function stored({ requests }: Plot, state: State): Said {
  const request = newest(requests);
  if (request === undefined || state.workload) return undefined;
  const leader = workingLeader(state);
  const all = leader ? members(state, leader) : state.servers;
  const copies = all.filter((one) => holds(one, request, state));
  const waiting = copies.find(
    ({ disk }) => disk.write > state.heartbeat && disk.lastIndex < (request.committed?.index ?? 0),
  );
  if (waiting) return { kind: "unsaved", server: waiting.server };
  return { kind: "stored", have: copies.length, all: all.length, requests: [request] };
}

/** Where an uncommitted write is, and whether a change of leader can lose it (§5.4). */
export function prospects(plot: Plot, request: Request, state: State): Said {
  const copies = holders(request, state);
  const [holder] = copies;
  const about = { servers: names(copies), requests: [request] };
  if (holder === undefined) return { kind: "nowhere", requests: [request] };
  const hasFixedMembers = state.servers.every((one) => inForce(one, state).index === 0);
  if (plot.isUnsafe || !plot.won || !hasFixedMembers || state.algorithm) return { kind: "onlyOn", ...about };
  if (tally(state, holder, (one) => !copies.includes(one)).reached) return { kind: "atRisk", ...about };
  // After another election, a log without the entry can be the more up to date one (Figure 8).
  const [entry, ...retries] = request.attempts;
  const isLatest = entry?.term === plot.won.term && retries.length === 0;
  const saved = copies.filter(({ disk }) => disk.lastIndex >= (entry?.index ?? Infinity));
  const isSafe = isLatest && tally(state, holder, (one) => saved.includes(one)).reached;
  return isSafe ? { kind: "willKeep", ...about, servers: names(saved) } : { kind: "onlyOn", ...about };
}

/** Why the cluster can't get a working leader by itself. */
export function obstacles(state: State): readonly Claim<Remark>[] {
  if (!needsMajority(state) || workingLeader(state)) return [];
  const leader = leading(state);
  const both = leader && joint(leader, state);
  if (wayOut(state)) {
    // With every server running, the picture still shows a leader, so the remark is about that leader.
    if (leader && !both && state.servers.every(({ status }) => status === "up"))
      return [{ kind: "cutOff", server: leader.server, ...reach(state, leader) }];
    const members = state.servers.map((one) => reach(state, one)).filter(({ all }) => all > 0);
    const [best] = members.sort((a, b) => b.have - a.have || b.all - a.all);
    return best ? [...(both ? [both] : []), { kind: "tooFew", have: best.have, all: best.all }] : [];
  }
  if (leader?.status !== "up" || reach(state, leader).reached) return [];
  const { server } = leader;
  const isHeard = (one: Server): boolean =>
    one === leader || one.status !== "up" || (isOpen(state, server, one.server) && one.leader === server);
  if (!state.servers.every(isHeard) || (leader.options?.checkQuorum ?? state.options.checkQuorum)) return [];
  return [both ?? { kind: "cutOff", server, ...reach(state, leader) }, { kind: "heard", server }];
}

export function joint(leader: Server, state: State): Said {
  return isJoint(inForce(leader, state)) ? { kind: "joint", leader: leader.server } : undefined;
}

/** Why the servers that count toward a majority aren't simply those in the picture (dissertation §4.1, §4.2.1). */
export function voters({ won, configIndex = 0, isUnsafe }: Plot, state: State): Said {
  const { index, voters: servers, learners = [] } = ofCluster(state);
  if (learners.length > 0) return { kind: "learner", servers: learners };
  const server = state.servers.find((one) => one.status === "up" && inForce(one, state).index === index);
  if (!server || !won || isUnsafe || index <= Math.max(configIndex, server.commitIndex)) return undefined;
  return joint(server, state) ? undefined : { kind: "pending", server: server.server, servers };
}

/** That a replaced leader doesn't know it yet. */
export function twoLeaders({ servers }: State, leader: Server): Claim<"twoLeaders"> | undefined {
  const term = leader.currentTerm;
  const old = servers.find(({ role, currentTerm }) => role === "leader" && currentTerm < term);
  return old && { kind: "twoLeaders", server: old.server, leader: leader.server, term };
}

export function members(state: State, leader: Server): readonly Server[] {
  const config = inForce(leader, state);
  return state.servers.filter((one) => membership(config, one.server) !== "outside");
}

/** That the leader does without the members that it can't reach. */
export function majority(state: State, leader: Server): Said {
  const servers = names(members(state, leader).filter((one) => !connected(state, leader, one)));
  const { have, all } = tally(state, leader, (one) => follows(state, one, leader));
  return servers.length > 0 ? { kind: "majority", leader: leader.server, servers, have, all } : undefined;
}

/** That the leader keeps a write which its crashed predecessor had committed (§5.4.1). */
export function kept(plot: Plot, request: Request, state: State, leader: Server): Said {
  const { won, isUnsafe } = plot;
  const shares = request.committed?.on?.some((one) => won?.votes?.includes(one));
  const isTrue =
    shares &&
    state.servers.length > 1 &&
    !isUnsafe &&
    won?.server === leader.server &&
    inForce(leader, state).index === 0;
  return isTrue ? { kind: "kept", leader: leader.server, requests: [request] } : undefined;
}

/** What the last action has cost a workload's clients. */
export function workload({ load: { took, failed }, isUnsafe }: Plot): Said {
  if (failed > 0) return { kind: "workloadFailed", times: failed };
  return took > 0 && !isUnsafe ? { kind: "workload", took } : undefined;
}
