// How the story stands at the moment shown: its headline, and the sentences of its last line.

import type { Server, State } from "../../wire/protocol";
import { inForce, leading, membership } from "../membership";
import { connected, follows, oldLeader, reach, tally, wayOut, workingLeader } from "../reach";
import { contenders, isUntouched, splitVote } from "../situation";
import { type Claim, type LineKind, lineOf, names, type Plot, type Request, serverOf } from "./plot";
import { hasUpTo } from "./replicas";
import { holds, newest } from "./requests";

export type Headline =
  | "untouched"
  | "sameTerm"
  | "violation"
  | "lost"
  | "overwritten"
  | "overwrittenRetried"
  | "overwrittenCopy"
  | "requested"
  | "reading"
  | "copying"
  | "stranded"
  | "uncommitted"
  | "committed"
  | "retried"
  | "late"
  | "mismatch"
  | "value"
  | "noValue"
  | "stale"
  | "unanswered"
  | "stalled"
  | "splitVote"
  | "campaign"
  | "race"
  | "frozen"
  | "cutOff"
  | "leaderless"
  | "twoLeaders"
  | "unstable"
  | "survivedCrash"
  | "survived"
  | "behind"
  | "caughtUp"
  | "members"
  | "steppedDown"
  | "degraded"
  | "resumed"
  | "led"
  | "stillLed";

export type Remark =
  | "tooFew"
  | "allDown"
  | "restart"
  | "thaw"
  | "heal"
  | "cutOff"
  | "waits"
  | "tryAgain"
  | "twoLeaders"
  | "onlyOn"
  | "nowhere"
  | "unconfirmed"
  | "gone"
  | "stored"
  | "everywhere"
  | "onDisks"
  | "missing"
  | "kept"
  | "majority"
  | "leads";

export type Ending = { readonly headline: Claim<Headline>; readonly remarks: readonly Claim<Remark>[] };

function end(headline: Claim<Headline>, ...remarks: readonly (Claim<Remark> | undefined)[]): Ending {
  return { headline, remarks: remarks.filter((remark) => remark !== undefined) };
}

/** Safety comes first, then data that is at risk, then the leadership, and then good news. */
export function endingOf(plot: Plot, state: State): Ending {
  if (isUntouched(state) && plot.lines.length === 0) return end({ kind: "untouched" });
  const leader = workingLeader(state);
  return (
    harm(plot, state) ??
    overwrite(plot, state) ??
    openRequest(plot, state, leader) ??
    answer(plot) ??
    (leader === undefined ? outage(plot, state) : (commit(plot, state, leader) ?? routine(plot, state, leader)))
  );
}

/** The current state of the requests that this story has such lines about. */
function told({ lines, requests }: Plot, ...kinds: readonly LineKind[]): readonly Request[] {
  const ids = lines.flatMap((line) => (kinds.includes(line.kind) ? (line.requests ?? []) : [])).map(({ id }) => id);
  return requests.filter(({ id }) => ids.includes(id));
}

function holders(request: Request, state: State): readonly Server[] {
  return state.servers.filter((server) => holds(server, request, state));
}

function harm(plot: Plot, { servers }: State): Ending | undefined {
  const terms = servers.filter(({ role }) => role === "leader").map(({ currentTerm }) => currentTerm);
  if (new Set(terms).size < terms.length) return end({ kind: "sameTerm" });
  const requests = told(plot, "overwrittenCommitted");
  if (requests.length > 0) return end({ kind: "lost", requests });
  return lineOf(plot, "violation") && !lineOf(plot, "stale") ? end({ kind: "violation" }) : undefined;
}

function overwrite(plot: Plot, state: State): Ending | undefined {
  const all = told(plot, "overwritten", "overwrittenFew");
  const requests = all.filter(({ fate }) => fate === "overwritten");
  if (requests.length > 0) {
    const isGone = requests.every((one) => one.outcome && holders(one, state).length === 0);
    return end({ kind: "overwritten", requests }, { kind: isGone ? "gone" : "unconfirmed", requests });
  }
  const retried = all.filter(({ fate }) => fate === "retried");
  if (retried.length > 0) return end({ kind: "overwrittenRetried", requests: retried });
  const copies = told(plot, "overwrittenCopy").filter(({ fate }) => fate === "retried");
  return copies.length > 0 ? end({ kind: "overwrittenCopy", requests: copies }) : undefined;
}

function openRequest(plot: Plot, state: State, leader: Server | undefined): Ending | undefined {
  const abandoned = told(plot, "gaveUp");
  const request = plot.requests.filter((one) => !one.committed && (!one.outcome || abandoned.includes(one))).at(-1);
  // The visitor's latest request matters more than an older one that is still waiting.
  if (
    request === undefined ||
    told(plot, "write", "writeOld", "read").some(({ id, invoked }) => id > request.id && invoked > request.invoked)
  )
    return undefined;
  const requests = [request];
  const stall = stalled(state);
  if (request.op === "read") return end({ kind: request.outcome ? "unanswered" : "reading", requests }, ...stall);
  const copies = holders(request, state);
  if (leader && copies.includes(leader)) return end({ kind: "copying", leader: leader.server, requests });
  if (copies.length === 0) {
    const isFresh = !request.outcome && request.attempts.length === 0;
    if (isFresh && stall.length === 0) return end({ kind: "requested", requests });
    return end({ kind: "uncommitted", requests }, { kind: "nowhere", requests }, ...stall);
  }
  const where = { kind: "onlyOn", servers: names(copies), requests } as const;
  const stuck = copies.find((one) => one.role === "leader" && !reach(state, one).reached);
  return end({ kind: stuck ? "stranded" : "uncommitted", server: stuck?.server, requests }, where, ...stall);
}

function answer(plot: Plot): Ending | undefined {
  if (lineOf(plot, "stale")) return end({ kind: "stale", requests: told(plot, "value", "noValue") });
  const line = lineOf(plot, "value", "noValue", "mismatch", "expired");
  if (line === undefined) return undefined;
  const kind = line.kind === "value" || line.kind === "noValue" ? line.kind : "mismatch";
  return end({ kind, requests: line.requests ?? [], result: line.result });
}

/** Why nothing can be committed, and what to do about it. Empty if some server can reach a majority. */
function stalled(state: State): readonly Claim<Remark>[] {
  const out = wayOut(state);
  if (out === undefined) return [];
  const { have, all } = state.servers.map((one) => reach(state, one)).reduce((a, b) => (b.have > a.have ? b : a));
  const cause: Claim<Remark> = have === 0 ? { kind: "allDown" } : { kind: "tooFew", have, all };
  const { revive, heal } = out;
  if (revive) return [cause, { kind: revive.status === "frozen" ? "thaw" : "restart", server: revive.server }];
  return heal ? [cause, { kind: "heal" }] : [cause];
}

/** Where a committed write is. After a violation, a snapshot no longer proves what a server has. */
function whereabouts(request: Request | undefined, state: State): Claim<Remark> | undefined {
  if (request === undefined || state.violations.length > 0) return undefined;
  const [have, all] = [holders(request, state).length, state.servers.length];
  const everywhere = state.servers.some(({ status }) => status === "crashed") ? "onDisks" : "everywhere";
  const kind = have === 0 ? "nowhere" : have === all ? everywhere : "stored";
  return { kind, have, all, requests: [request] };
}

function outage(plot: Plot, state: State): Ending {
  const stall = stalled(state);
  if (stall.length > 0)
    return end(
      { kind: "stalled", server: leading(state)?.server },
      ...stall,
      whereabouts(newest(plot.requests), state),
    );
  if (splitVote(state).length > 0) return end({ kind: "splitVote" }, { kind: "tryAgain" });
  // The loser of a split vote stays a candidate until it hears of the next election.
  const servers = names(
    contenders(state).filter((one, _, all) =>
      all.every(({ currentTerm }) => state.algorithm || currentTerm <= one.currentTerm),
    ),
  );
  if (servers.length > 0) return end({ kind: servers.length === 1 ? "campaign" : "race", servers });
  const last = leading(state);
  if (last?.status === "frozen") return end({ kind: "frozen", server: last.server }, { kind: "waits" });
  if (last === undefined || reach(state, last).reached) return end({ kind: "leaderless" }, { kind: "waits" });
  const cutOff = { kind: "cutOff", server: last.server, ...reach(state, last) } as const;
  return end(cutOff, cutOff);
}

/** The members that the leader can't reach. */
function away(state: State, leader: Server): readonly Server[] {
  const config = inForce(leader, state);
  return state.servers.filter((one) => membership(config, one.server) !== "outside" && !connected(state, leader, one));
}

function commit(plot: Plot, state: State, leader: Server): Ending | undefined {
  const all = told(plot, "committed", "committedJoint", "committedShort", "inherited", "retried");
  const request = newest(all);
  if (request === undefined) return undefined;
  const kindOf = (one: Request): Headline => {
    if (one.outcome === "unknown" && (one.returned ?? 0) <= (one.committed?.at ?? 0)) return "late";
    if (one.fate === "retried") return one.copiesWhenOverwritten ? "overwrittenRetried" : "retried";
    return told(plot, "inherited").includes(one) && lineOf(plot, "crashLeader") ? "survivedCrash" : "committed";
  };
  const kind = kindOf(request);
  const servers = names(away(state, leader).filter((one) => !holds(one, request, state)));
  // A server with the first attempt would seem to contradict this remark.
  const isMissing = servers.length > 0 && request.fate !== "retried";
  // The crashed leader's disk would read as the reason why the write survived.
  const where = whereabouts(request, state);
  const data = where?.kind === "onDisks" ? ({ ...where, kind: "everywhere" } as const) : where;
  return end(
    { kind, requests: all.filter((one) => kindOf(one) === kind) },
    request.fate === "retried" ? undefined : data,
    isMissing ? { kind: "missing", servers, leader: leader.server, requests: [request] } : undefined,
  );
}

function routine(plot: Plot, state: State, leader: Server): Ending {
  const about = { leader: leader.server };
  const request = newest(plot.requests);
  const data = whereabouts(request, state);
  const hasWon = lineOf(plot, "won", "wonJoint", "wonAgain") !== undefined;
  const old = oldLeader(state);
  if ((lineOf(plot, "wonAgain")?.times ?? 0) > 1) return end({ kind: "unstable" }, data);
  if (old !== undefined) {
    const both = { kind: "twoLeaders", server: old.server, ...about } as const;
    return end(both, both);
  }
  const members = lineOf(plot, "members");
  if (members) return end({ kind: "members", all: members.all }, data);
  if (hasWon && request && data && holds(leader, request, state)) {
    const kind = lineOf(plot, "crash", "crashLeader") ? "survivedCrash" : "survived";
    const kept = { kind: "kept", requests: [request], ...about } as const;
    return end({ kind, requests: [request] }, state.broken.length === 0 ? kept : data);
  }
  const gone = away(state, leader);
  const needsSnapshots = plot.lines.filter(({ kind, times = 0 }) => kind === "snapshot" && times > 1);
  const behind = [...plot.lagging, ...needsSnapshots]
    .map(({ server }) => serverOf(state, server))
    .find(
      (one) =>
        one &&
        connected(state, one, leader) &&
        !hasUpTo(one, leader, leader.commitIndex, state) &&
        membership(inForce(leader, state), one.server) !== "outside",
    );
  if (behind) return end({ kind: "behind", server: behind.server, ...about });
  const leads = { kind: "leads", ...about } as const;
  if (hasWon) return end({ kind: "led", ...about }, data ?? leads);
  const deposed = lineOf(plot, "steppedDown");
  if (deposed) return end({ kind: "steppedDown", server: deposed.server }, data ?? leads);
  const servers = lineOf(plot, "caughtUp")?.servers;
  if (servers) return end({ kind: "caughtUp", servers }, data);
  if (plot.acted === undefined) return end({ kind: "led", ...about }, data ?? leads);
  if (plot.ledBy !== leader.server) return end({ kind: "resumed", ...about }, data ?? leads);
  if (gone.length === 0) return end({ kind: "stillLed", ...about }, data ?? leads);
  const majority = {
    kind: "majority",
    ...tally(state, leader, (one) => follows(state, one, leader)),
    ...about,
  } as const;
  return end({ kind: "degraded", servers: names(gone), ...about }, majority, data);
}
