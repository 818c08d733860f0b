// Converts the lines about a server's log to events: entries, snapshots, commits, applies and follower progress.

import type { Entry, ServerName } from "../../wire/protocol";
import { bits } from "../parse/inference";
import type { Row } from "../parse/row";
import { commandOf, isRow, number } from "../parse/row";
import { baseOf, cutAt, emptyAt, entriesOf, entryOf, extended, isSame } from "./chain";
import type { Emitter } from "./emitter";
import { firstDifference, placeLog } from "./logged";
import type { Replica } from "./replica";

/** If more entries than this are applied between two lines, only the last ones get events. */
const mostApplied = 5_000;

/** persist treats logged state as saved, because no line shows what is on disk. */
export function persist(out: Emitter, { name, term, votedFor, log }: Replica, inferred = true): void {
  const before = out.inferred;
  out.inferred = inferred;
  out.happen({
    kind: "persisted",
    server: name,
    hardState: { currentTerm: term, ...(votedFor === undefined ? {} : { votedFor }) },
    lastIndex: log.index,
  });
  out.inferred = before;
}

export function emitLog(
  out: Emitter,
  one: Replica,
  entries: readonly unknown[],
  first: number | undefined,
  committed: number,
): void {
  const { from, contents, snapshot } = placeLog(one, entries, first, committed);
  const last = from + contents.length - 1;
  if (snapshot !== undefined) install(out, one, snapshot.index, snapshot.term);
  else if (from > one.log.index + 1) skip(out, one, from - 1);
  const differs = firstDifference(one.log, from, contents);
  // A message shows only part of a log, so it can't show that the rest is gone.
  if (out.inferred && differs > last && last <= one.log.index) return;
  const kept = Math.min(differs - 1, one.log.index);
  const before = one.log;
  if (kept < one.log.index) {
    const ownTerm = entryOf(one.log, kept + 1)?.term ?? 0;
    out.happen({
      kind: "truncate",
      server: one.name,
      fromIndex: kept + 1,
      lastIndex: one.log.index,
      ...{ ownTerm, peerTerm: contents[kept + 1 - from]?.term ?? 0 },
    });
    one.log = cutAt(one.log, kept);
    if (kept < one.log.index) skip(out, one, kept);
  }
  const added = contents.slice(kept + 1 - from);
  one.log = added.reduce(extended, one.log);
  if (added.length > 0) {
    // A first entry without a command may represent a snapshot, unless the leader has just sent that entry.
    const { prevLogIndex = 0, entries: sent = [] } = one.heard ?? {};
    out.guess =
      first !== undefined &&
      first > 1 &&
      kept + 1 === first &&
      added[0]?.data === undefined &&
      !(prevLogIndex <= kept && kept < prevLogIndex + sent.length);
    out.happen({
      kind: "append",
      server: one.name,
      index: kept + 1,
      entries: entriesOf(one.log, kept + 1),
      reason: one.role === "leader" ? "leader" : "follower",
    });
    out.guess = false;
  }
  out.reloaded = one.reloads && !out.inferred;
  if (one.log !== before || out.reloaded) persist(out, one);
  one.reloads &&= out.inferred;
  out.reloaded = false;
  one.printed = { entries, first, log: one.log };
}

/** emitSnapshot handles a `snapshot` field. Compacting entries that the server already had changes nothing. */
export function emitSnapshot(out: Emitter, one: Replica, snapshot: Row): void {
  const index = number(snapshot["index"]) ?? 0;
  const term = number(snapshot["term"]);
  one.compacted = index;
  if (index <= baseOf(one.log)) return;
  const own = entryOf(one.log, index)?.term;
  const isOwn = term === undefined ? own !== undefined && (index <= one.commit || one.reloads) : own === term;
  if (!isOwn) install(out, one, index, term ?? 0);
}

/** install replaces the log with a snapshot that a leader has sent. */
function install(out: Emitter, one: Replica, index: number, term: number): void {
  Object.assign(one, {
    log: emptyAt(index),
    snapshotTerm: term,
    commit: Math.max(one.commit, index),
    applied: Math.max(one.applied, index),
  });
  const snapshot = { lastIncludedIndex: index, lastIncludedTerm: term, config: { voters: out.rest.founders } };
  out.infer(() => out.happen({ kind: "installed", server: one.name, ...snapshot }));
  persist(out, one);
}

/** skip handles a log that starts after entries that the trace never showed. The page draws term 0 as unknown. */
function skip(out: Emitter, one: Replica, index: number): void {
  Object.assign(one, { log: emptyAt(index), snapshotTerm: 0 });
  const unknown = { lastIncludedIndex: index, lastIncludedTerm: 0, config: { voters: out.rest.founders } };
  out.infer(() => out.happen({ kind: "snapshot", server: one.name, ...unknown }));
  persist(out, one);
}

/** A handler that persists last, as with a deferred call, logs its commitIndex just before the entries it covers. */
export function precedesLog(out: Emitter, one: Replica, commit: number): boolean {
  if (
    out.inferred ||
    one.role === "leader" ||
    commit < one.commit ||
    (one.says & bits.log) === 0 ||
    entryOf(one.log, commit)?.term === one.term
  )
    return false;
  return out.upcoming(["log", "crash", "start", "role"])?.["log"] !== undefined;
}

export function emitCommit(out: Emitter, one: Replica, index: number): void {
  const term = entryOf(one.log, index)?.term ?? 0;
  const common = { kind: "commit", server: one.name, index, term } as const;
  one.commit = index;
  if (one.role !== "leader" || term === 0) {
    out.happen({ ...common, reason: "learned" });
    return;
  }
  const own = entryOf(one.log, index);
  const alike = (a: Entry | undefined, b: Entry | undefined): boolean =>
    a !== undefined && b !== undefined && isSame(a, b);
  const holds = (other: Replica): boolean =>
    alike(entryOf(other.log, index), own) || (one.peers[other.name]?.matchIndex ?? 0) >= index;
  const on = [...out.replicas.values()].filter(holds).map(({ name }) => name);
  const voters = out.replicas.size;
  out.happen({
    ...common,
    reason: "counted",
    on,
    have: on.length,
    needed: Math.floor(voters / 2) + 1,
    voters,
    ...(term === one.term ? {} : { ownTerm: one.term }),
  });
}

/**
 * applyThrough applies every entry up to an index, because `applied` doesn't list each step.
 * Entries before `first` may have been replaced by a snapshot, so their commands are unknown.
 */
export function applyThrough(out: Emitter, one: Replica, applied: number, first: number): void {
  for (
    let index = Math.max(one.applied + 1, applied - mostApplied, Math.min(baseOf(one.log) + 1, applied));
    index <= applied;
    index++
  )
    applyEntry(out, one, index, {}, index >= first);
}

/** emitApply handles an `apply` line, for an entry or a snapshot. The labs' ApplyMsg can be printed as it is. */
export function emitApply(out: Emitter, one: Replica, apply: Row | undefined): void {
  if (apply === undefined) return;
  const isSnapshot = apply["snapshot"] === true || apply["snapshotValid"] === true;
  const index = number(apply["index"] ?? apply[isSnapshot ? "snapshotIndex" : "commandIndex"]);
  // A snapshot's ApplyMsg has no command and CommandIndex 0, which is all that a line meant for entries shows of it.
  const isBlank = index === 0 && (apply["command"] ?? undefined) === undefined;
  if (!isSnapshot && !isBlank) {
    // Where no messages are logged, a log that begins just before this entry is the only sign of a snapshot.
    out.guess = one.heard === undefined && index !== undefined && one.printed?.first === index - 1;
    applyEntry(out, one, index ?? one.applied + 1, apply);
    out.guess = false;
    return;
  }
  const offered = one.requests.find(({ message }) => message.type === "InstallSnapshot")?.message.lastIncludedIndex;
  const lastIncludedIndex = index || (offered ?? baseOf(one.log));
  out.guess = !index;
  out.happen({ kind: "loaded", server: one.name, lastIncludedIndex, lastIncludedTerm: 0, machine: {} });
  out.guess = false;
  one.applied = lastIncludedIndex;
}

function applyEntry(out: Emitter, one: Replica, index: number, { command }: Row, known = true): void {
  const entry = known ? entryOf(one.log, index) : undefined;
  const content = command === undefined && entry !== undefined ? entry : commandOf(command);
  one.applied = index;
  out.bare = command === undefined;
  out.happen({
    kind: "apply",
    server: one.name,
    index,
    term: entry?.term ?? 0,
    type: "entry",
    ...(content.data === undefined ? {} : { data: content.data }),
  });
  out.bare = false;
}

export function emitProgress(out: Emitter, one: Replica, next: unknown, match: unknown): void {
  for (const { name } of out.replicas.values()) {
    if (name === one.name) continue;
    const before = one.peers[name] ?? { nextIndex: 0, matchIndex: 0, state: "replicate" };
    const nextIndex = valueFor(out, next, name) ?? before.nextIndex;
    const matchIndex = valueFor(out, match, name) ?? before.matchIndex;
    if (nextIndex === before.nextIndex && matchIndex === before.matchIndex) continue;
    one.peers = { ...one.peers, [name]: { nextIndex, matchIndex, state: "replicate" } };
    const reason = nextIndex < before.nextIndex ? "backtrack" : matchIndex > before.matchIndex ? "acked" : "sent";
    out.happen({ kind: "progress", server: one.name, peer: name, nextIndex, matchIndex, state: "replicate", reason });
  }
}

/** valueFor finds a server's value in a list, or in an object keyed by server. */
function valueFor(out: Emitter, values: unknown, name: ServerName): number | undefined {
  if (Array.isArray(values)) return number(values[out.rest.founders.indexOf(name)]);
  return isRow(values) ? number(values[name] ?? values[name.slice(1)]) : undefined;
}
