// Converts a server's state lines to events: starts and crashes, terms, roles, votes and timers.

import type { Role, ServerName } from "../../wire/protocol";
import type { Saved } from "../judge/finding";
import type { Row } from "../parse/row";
import { isRow, nameOf, number, roleOf } from "../parse/row";
import { baseOf } from "./chain";
import type { Emitter } from "./emitter";
import { applyThrough, emitCommit, emitLog, emitProgress, emitSnapshot, persist, precedesLog } from "./log-events";
import type { Replica } from "./replica";

/** emitProcess handles the fields about the process and its election timer. */
export function emitProcess(out: Emitter, one: Replica, { start, crash, freeze, thaw, timer }: Row): void {
  if (crash === true) crashServer(out, one);
  if (start === true) startServer(out, one);
  if (freeze === true && one.up) {
    one.frozen ??= out.now;
    out.happen({ kind: "frozen", server: one.name });
  }
  if (thaw === true && one.frozen !== undefined) {
    out.happen({ kind: "thawed", server: one.name, waited: out.now - one.frozen, messages: 0 });
    one.frozen = undefined;
  }
  if (timer === true) resetTimer(out, one);
}

function crashServer(out: Emitter, one: Replica): void {
  if (!one.up) return;
  const hardState = { currentTerm: one.term, ...(one.votedFor === undefined ? {} : { votedFor: one.votedFor }) };
  // The event says what survives the crash. Without the snapshot, the log would be drawn from index 1.
  const base = baseOf(one.log);
  const snapshot = {
    lastIncludedIndex: base,
    lastIncludedTerm: one.snapshotTerm,
    config: { voters: out.rest.founders },
  };
  out.happen({ kind: "crashed", server: one.name, hardState, lastIndex: one.log.index, ...(base > 0 && { snapshot }) });
  Object.assign(one, {
    up: false,
    role: "follower",
    leader: undefined,
    votes: [],
    commit: 0,
    applied: 0,
    peers: {},
    timerSet: undefined,
    frozen: undefined,
    requests: [],
    saved: undefined,
  });
}

/** startServer restarts a server. If the server was still up, it must have crashed first. */
export function startServer(out: Emitter, one: Replica): void {
  if (one.up && one.term === 0 && one.log.index === 0) return;
  if (one.up) out.infer(() => crashServer(out, one));
  one.up = one.begins = one.reloads = true;
  const hardState = { currentTerm: one.term, ...(one.votedFor === undefined ? {} : { votedFor: one.votedFor }) };
  out.guess = true; // a later line shows what it loaded
  out.happen({ kind: "restarted", server: one.name, hardState, lastIndex: one.log.index });
  out.guess = false;
}

/** emitState emits an event for each state field that the line changes. */
export function emitState(out: Emitter, one: Replica, row: Row): void {
  const role = row["role"] === undefined ? undefined : roleOf(row["role"]);
  let term = row["term"] === undefined ? undefined : number(row["term"]);
  if (role === "candidate" && term === undefined) term = campaignTerm(out, one);
  const commit = row["commit"] === undefined ? undefined : number(row["commit"]);
  const applied = row["applied"] === undefined ? undefined : number(row["applied"]);
  if (!one.up && (role ?? term) !== undefined) out.infer(() => startServer(out, one));
  if (term !== undefined && term !== one.term) enterTerm(out, one, term, role);
  if (role === "candidate" && one.role !== role) campaign(out, one);
  if ("votedFor" in row) vote(out, one, nameOf(row["votedFor"]));
  if (role !== undefined && role !== one.role) changeRole(out, one, role);
  if (row["snapshot"] !== undefined && isRow(row["snapshot"])) emitSnapshot(out, one, row["snapshot"]);
  if (Array.isArray(row["log"]))
    emitLog(out, one, row["log"], number(row["first"]), Math.max(one.commit, commit ?? 0, applied ?? 0));
  if (row["nextIndex"] !== undefined || row["matchIndex"] !== undefined)
    emitProgress(out, one, row["nextIndex"], row["matchIndex"]);
  if (commit !== undefined && commit !== one.commit && (commit > one.commit || !out.inferred)) {
    one.earlyCommit = row["log"] === undefined && precedesLog(out, one, commit) ? commit : undefined;
    if (one.earlyCommit === undefined) emitCommit(out, one, commit);
  } else if (one.earlyCommit !== undefined && row["log"] !== undefined) {
    emitCommit(out, one, one.earlyCommit);
    one.earlyCommit = undefined;
  }
  if (applied !== undefined && applied > one.applied) applyThrough(out, one, applied, number(row["first"]) ?? 0);
}

/** savedOf reads a `saved` field. Anything but an object means that the persisted state is unknown. */
export function savedOf(value: unknown): Saved | undefined {
  if (!isRow(value)) return undefined;
  return {
    term: number(value["term"]),
    votedFor: "votedFor" in value ? (nameOf(value["votedFor"]) ?? null) : undefined,
    lastIndex: number(value["lastIndex"]),
    lastTerm: number(value["lastTerm"]),
    snapshot: number(value["snapshot"]),
  };
}

/** campaignTerm finds the term of a candidate that logs its role just before it persists its term and vote. */
function campaignTerm(out: Emitter, one: Replica): number | undefined {
  if (out.inferred) return undefined;
  const next = out.upcoming(["term", "role", "send", "receive", "start", "crash"]);
  const term = one.term + 1;
  return number(next?.["term"]) === term && nameOf(next?.["votedFor"]) === one.name ? term : undefined;
}

function enterTerm(out: Emitter, one: Replica, term: number, role: Role | undefined): void {
  const peer = one.heard?.term === term ? one.heard.from : undefined;
  const campaigns = peer === undefined && role !== "follower" && term > one.term;
  const reason = campaigns ? "campaign" : peer === undefined || term < one.term ? "told" : "higherTerm";
  out.happen({
    kind: "term",
    server: one.name,
    from: one.term,
    to: term,
    reason,
    ...(peer === undefined ? {} : { peer }),
  });
  Object.assign(one, { term, votedFor: undefined, leader: undefined });
  persist(out, one);
}

function campaign(out: Emitter, one: Replica): void {
  if (one.timerSet === undefined) return;
  out.infer(() =>
    out.happen({
      kind: "timerFired",
      server: one.name,
      timer: "election",
      waited: out.now - (one.timerSet ?? 0),
      reason: "expired",
    }),
  );
  one.timerSet = undefined;
}

function changeRole(out: Emitter, one: Replica, role: Role): void {
  const change = { kind: "role", server: one.name, from: one.role, to: role, term: one.term } as const;
  Object.assign(one, { role, leader: role === "leader" ? one.name : undefined, peers: {} });
  const voters = out.replicas.size;
  const needed = Math.floor(voters / 2) + 1;
  const { votes } = one;
  one.votes = [];
  if (role === "candidate") {
    out.happen({ ...change, reason: "campaign" });
    if (one.votedFor === one.name) out.infer(() => countVote(out, one, one.name, true));
  } else if (role === "leader") {
    const known =
      votes.length >= needed ? { reason: "won", votes, have: votes.length, needed, voters } : { reason: "told" };
    out.happen({ ...change, ...known });
  } else {
    const { heard } = one;
    const peer = heard?.term === one.term && heard.type === "AppendEntries" ? heard.from : undefined;
    out.happen({ ...change, ...(peer === undefined ? { reason: "told" } : { reason: "leaderSeen", peer }) });
    if (peer !== undefined) follow(out, one, peer);
  }
}

function vote(out: Emitter, one: Replica, to: ServerName | undefined): void {
  const isFirst = one.begins && !out.inferred;
  if (isFirst) one.begins = false;
  if (to === one.votedFor) {
    if (isFirst && to !== undefined) persist(out, one, false); // it still knows its vote
    return;
  }
  if (to === undefined) {
    // A vote that is forgotten within its term can be given again.
    one.votedFor = undefined;
    persist(out, one, out.inferred);
    return;
  }
  out.happen({
    kind: "vote",
    server: one.name,
    for: to,
    term: one.term,
    granted: true,
    reason: to === one.name ? "self" : "first",
  });
  one.votedFor = to;
  persist(out, one);
  if (to === one.name && one.role === "candidate") out.infer(() => countVote(out, one, to, true));
}

export function countVote(out: Emitter, one: Replica, peer: ServerName, granted: boolean): void {
  if (granted && one.votes.includes(peer)) return;
  if (granted) one.votes = [...one.votes, peer];
  const voters = out.replicas.size;
  out.happen({
    kind: "tally",
    server: one.name,
    peer,
    granted,
    votes: one.votes,
    have: one.votes.length,
    needed: Math.floor(voters / 2) + 1,
    voters,
  });
}

export function follow(out: Emitter, one: Replica, leader: ServerName): void {
  if (one.leader === leader || one.role !== "follower") return;
  one.leader = leader;
  out.infer(() => out.happen({ kind: "follow", server: one.name, leader, term: one.term }));
}

function resetTimer(out: Emitter, one: Replica): void {
  one.timerSet = out.now;
  out.happen({ kind: "timerSet", server: one.name, timer: "election", deadline: out.now });
}
