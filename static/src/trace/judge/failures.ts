// Looks into the failures that a test reports itself: an entry that it didn't expect, too many RPCs, a log that is
// too large, and a leader or an agreement that it can't see.

import type { Message, Micros, ServerName } from "../../wire/protocol";
import { isInMake } from "../parse/tests";
import type { Cluster } from "./cluster";
import type { Cause, Court, Note, Told } from "./finding";
import { noteOf, stallSections } from "./finding";
import type { Trial } from "./liveness/probe";
import type { Sees } from "./watch";

export type Inquiry = (cluster: Cluster, trial: Trial, court: Court) => Sees;

/** The labs' tester stops when a server applies any entry but the next one. */
export const unexpectedApply: Inquiry = (cluster, { failure = "" }, court) => {
  const [, number, wanted, got] =
    /server (\d+) apply out of order(?:, expected index (\d+), got)? (\d+)/.exec(failure) ?? [];
  if (got === undefined) return {};
  const [server, index] = [`S${number}`, Number(got)];
  let last: { readonly told: Told; readonly cause: Note<Cause> | undefined } | undefined;
  /** The entries that the server has applied since it started, and whether it has handed over a snapshot. */
  const applied = new Set<number>();
  let hasLoaded = false;
  /** The commands that other servers have applied. */
  const commands = new Map<number, string | undefined>();

  const causeOf = (command: string | undefined): Note<Cause> | undefined => {
    const { begun, applied: lastApplied, snapshotOffered } = cluster.server(server);
    const snapshot = cluster.snapshotOf(server);
    const expected = wanted === undefined ? lastApplied + 1 : Number(wanted);
    const fields = { server, index, snapshot, lastApplied: expected - 1 };
    if (begun > 0 && applied.size === 0 && !hasLoaded && snapshotOffered === 0) {
      if (index < expected) return noteOf("appliedFromStart", fields);
      if (snapshot > 0 && expected <= snapshot)
        return court.causeAmong(["unsavedSnapshot"], 0, [server]) ?? noteOf("snapshotNotSaved", fields);
    }
    if (index < expected) return noteOf("appliedTwice", fields);
    if (!cluster.traced) return undefined;
    if (command !== undefined && command === commands.get(expected) && command !== commands.get(index))
      return noteOf("appliesWrongEntry", { server, index, actual: expected });
    // Unless the log is traced, the gap after a restart may be a snapshot that the service didn't find.
    if (snapshotOffered < expected && !cluster.exact && begun > 0 && applied.size === 0) return undefined;
    if (snapshotOffered < expected) return noteOf("entrySkipped", fields);
    return index === snapshot + 1 ? noteOf("applyBeforeSnapshot", fields) : undefined;
  };
  return {
    restarted(event) {
      if (event.server !== server) return;
      applied.clear();
      hasLoaded = false;
    },
    loaded(event) {
      hasLoaded ||= event.server === server;
    },
    apply(event, told) {
      if (event.server !== server) return void commands.set(event.index, event.data?.value);
      // A program that hides no-ops from the service gives it other indexes than its own.
      const isFirstAfterRestart = wanted === "1" && applied.size === 0 && cluster.server(server).begun > 0;
      if ((event.index === index && told.line !== last?.told.line) || isFirstAfterRestart)
        last = { told, cause: causeOf(event.data?.value) };
      applied.add(event.index);
    },
    end() {
      const named = ["applyBeforeSnapshot", "staleSnapshot"] as const;
      if (last === undefined || court.causeAmong(named, last.told.event.at, [server]) !== undefined) return;
      const cause = court.causeAmong(["appliesWrongEntry"], last.told.event.at, [server]) ?? last.cause;
      court.mistake("appliedUnexpected", server, last.told, { index }, { cause });
    },
  };
};

export const saysWrongApply = /apply error|values do not match|commit index=/;

export const saysBadSnapshot = /nil snapshot|snapshot decode(?:\(\))? error|snapshot doesn't match m\.SnapshotIndex/i;

/** The tester exits within this time of reading a snapshot that it can't use. */
const exitTime: Micros = 100_000;

export const snapshotUnusable: Inquiry = (_, { failure = "" }, court) => {
  const error = saysBadSnapshot.exec(failure)?.[0];
  if (error === undefined) return {};
  let last: { readonly server: ServerName; readonly told: Told } | undefined;
  return {
    loaded({ server }, told) {
      last = { server, told };
    },
    end(at) {
      // The tester also reads snapshots from the persister, and then no ApplyMsg is at fault.
      if (last !== undefined && at - last.told.event.at <= exitTime)
        court.mistake("snapshotUnusable", last.server, last.told, { error });
    },
  };
};

export const saysLateIndex = /got index (?:[2-9]|\d\d+) but expected 1\b/;
/** What the tester says instead if the program doesn't apply its no-op. */
const saysFirstSkipped = /apply out of order(?:, expected index 1, got)? 2\s*$/m;

/** The tester's first command is a positive number, and must get index 1. A no-op entry (§8) takes that index. */
export const extraEntry: Inquiry = (_, { failure = "" }, court) => {
  if (!saysLateIndex.test(failure) && !saysFirstSkipped.test(failure)) return {};
  /** The commands that leaders have sent, by index. */
  const commands = new Map<number, string | undefined>();
  let first: { readonly server: ServerName; readonly told: Told } | undefined;
  const isTesters = (index: number): boolean => /^[1-9]\d*$/.test(commands.get(index) ?? "");
  return {
    sent({ message: { from, entries = [] } }, told) {
      // A long request lists only the terms of its entries.
      if (entries.length > 1 && entries.every(({ data }) => data === undefined)) return;
      for (const { index, term, data } of entries) {
        if (term > 0) commands.set(index, data?.value);
        if (term > 0 && index === 1) first ??= { server: from, told };
      }
    },
    end() {
      const index = [...commands.keys()].find(isTesters) ?? 1;
      if (first !== undefined && index > 1 && court.timesOf("followerAppends", 0) === 0)
        court.mistake("extraEntry", first.server, first.told, { index });
    },
  };
};

export const saysMissing = /cmd (\d+) missing in|wrong value \S+ committed for index \d+; expected (\d+)/;

/** The tester looks for a command at the index that Start returned. If the leader applied it, that index was wrong. */
export const indexNotReturned: Inquiry = (cluster, { failure = "" }, court) => {
  const [, missing, command = missing] = saysMissing.exec(failure) ?? [];
  if (command === undefined || !cluster.exact) return {};
  let appended: { readonly server: ServerName; readonly index: number; readonly told: Told } | undefined;
  /** Whether the entry may have been at the right index, until it was replaced or applied as another. */
  let isDoubtful = false;
  return {
    append({ server, reason, entries }, told) {
      const index = entries.find(({ data }) => data?.value === command)?.index;
      if (reason === "leader" && index !== undefined) appended ??= { server, index, told };
    },
    truncate() {
      isDoubtful = true;
    },
    apply({ index, data }) {
      isDoubtful ||= index === appended?.index && data?.value !== command;
    },
    end() {
      if (appended !== undefined && !isDoubtful)
        court.mistake("indexNotReturned", appended.server, appended.told, { command, index: appended.index });
    },
  };
};

/** Make returns at once, so a test that has been waiting for it this long is stuck there. */
const longestMake: Micros = 5_000_000;

export const makeBlocks: Inquiry = (_, { failure = "", frame, duration }, court) => {
  if (!failure.includes("test timed out") || frame === undefined || !isInMake(frame)) return {};
  let last: { readonly server: ServerName; readonly told: Told } | undefined;
  return {
    term({ server }, told) {
      last ??= { server, told };
    },
    restarted({ server }, told) {
      last = { server, told };
    },
    end(at) {
      if (last !== undefined && Math.max(at, duration) - last.told.event.at > longestMake)
        court.mistake("makeBlocks", last.server, last.told, { name: frame.name, place: frame.place });
    },
  };
};

export const saysTraffic = /too many (?:or few )?RPC|RPC counts? (?:aren't|too)/i;

/** The labs allow a leader ten heartbeats a second. */
const shortestPause: Micros = 90_000;

/** A leader has had time to read an acknowledgment after this long. */
const readingTime: Micros = 20_000;

export const tooMuchTraffic: Inquiry = (cluster, { failure = "" }, court) => {
  if (!saysTraffic.test(failure)) return {};
  const counts = { appends: 0, votes: 0, entries: 0, resent: 0 };
  const beats = new Map<ServerName, Micros>();
  const acknowledged = new Map<ServerName, { readonly index: number; readonly at: Micros }[]>();
  /** By follower, the request that its last reply accepted. */
  const accepted = new Map<ServerName, Message | undefined>();
  const pauses: Micros[] = [];
  let first: { readonly server: ServerName; readonly told: Told } | undefined;
  return {
    role({ to }) {
      if (to === "leader") acknowledged.clear();
    },
    delivered({ message: id, type, from }) {
      if (type !== "AppendEntriesReply") return;
      accepted.set(from, cluster.message(id)?.success === true ? cluster.requestOf(id) : undefined);
    },
    progress({ server, peer, nextIndex, reason }, told) {
      const request = accepted.get(peer);
      if (reason !== "backtrack" || request?.from !== server || request.term !== cluster.server(server).term) return;
      court.observe("successLowersNext", server, told, { peer, nextIndex, prevLogIndex: request.prevLogIndex ?? 0 });
    },
    sent({ message: { type, from, to, entries = [], success }, at }, told) {
      const index = success === true ? told.request?.entries?.at(-1)?.index : undefined;
      if (index !== undefined) acknowledged.set(from, [...(acknowledged.get(from) ?? []).slice(-8), { index, at }]);
      if (type === "RequestVote") counts.votes++;
      if (type !== "AppendEntries") return;
      first ??= { server: from, told };
      counts.appends++;
      counts.entries += entries.length;
      const before = beats.get(to);
      if (entries.length === 0 && before !== undefined) pauses.push(at - before);
      beats.set(to, at);
      const start = entries[0]?.index ?? Infinity;
      const had = acknowledged.get(to)?.find((one) => one.index >= start && at - one.at > readingTime);
      if (had === undefined) return;
      counts.resent++;
      court.observe("entriesResent", from, told, { peer: to, index: start });
    },
    end() {
      if (first === undefined) return;
      const pause = Math.round((pauses.sort((a, b) => a - b)[pauses.length >> 1] ?? Infinity) / 100) * 100;
      const isFast = pause < shortestPause;
      const fast = isFast ? noteOf("heartbeatsTooFast", { server: first.server, pause }) : undefined;
      const why = court.timesOf("successLowersNext", 0) > cluster.size ? "successLowersNext" : "entriesResent";
      const resent = counts.resent > cluster.size ? court.causeAmong([why], 0) : undefined;
      const notes = isFast || pause === Infinity ? [] : [noteOf("heartbeatPause", { pause })];
      const cause = /bytes/i.test(failure) ? (resent ?? fast) : fast;
      court.mistake("tooMuchTraffic", first.server, first.told, counts, { cause, notes });
    },
  };
};

/** An unexported field arrives as zero, which does no harm until it should have another value. */
export const unexportedField: Inquiry = (_, { unexported = [] }, court) => {
  if (unexported.length === 0) return {};
  let hasEntries = false;
  const isUsed = (field: string, { type, success, lastLogIndex = Infinity }: Message): boolean => {
    if (/\.(?:conflict|x|first|next)/i.test(field)) return hasEntries && success === false;
    if (/\.lastLog/i.test(field)) return hasEntries && type === "RequestVote" && lastLogIndex > 0;
    if (/\.lastIncluded|snapshot\w*\./i.test(field)) return type === "InstallSnapshot";
    return (
      hasEntries ||
      /(?:args|request|reply|response)\w*\.(?:(?:current|leader|candidate)?term|vote|success)/i.test(field)
    );
  };
  return {
    append() {
      hasEntries = true;
    },
    sent({ message }, told) {
      if (court.timesOf("unexportedField", 0) > 0) return;
      const field = unexported.find((one) => isUsed(one, message));
      if (field !== undefined) court.mistake("unexportedField", message.from, told, { field });
    },
  };
};

/** This many of the tester's commands take well under the 2000 bytes that it allows. */
const shortLog = 30;

export const logNotTrimmed: Inquiry = (cluster, { failure = "" }, court) => {
  if (!cluster.exact || !/log size too large/i.test(failure)) return {};
  const applies = new Map<ServerName, { readonly index: number; readonly told: Told }>();
  return {
    apply({ server, index }, told) {
      applies.set(server, { index, told });
    },
    end() {
      for (const [server, { index, told }] of applies) {
        const snapshot = cluster.snapshotOf(server);
        // The service asks for a snapshot after every tenth entry.
        if (index - snapshot > 12) court.mistake("logNotTrimmed", server, told, { index, kept: index - snapshot });
      }
      const kept = Math.max(...[...cluster.all].map(({ name, log }) => log.end - cluster.snapshotOf(name)));
      const [last] = applies;
      if (last !== undefined && kept <= shortLog && court.timesOf("logNotTrimmed", 0) === 0)
        court.mistake("stateTooLarge", last[0], last[1].told, { kept });
    },
  };
};

/** The tester polls several times within this time. */
const pollingTime: Micros = 1_500_000;

/** The tester tries this long to get a command applied. */
const agreementTime: Micros = 10_500_000;

/** The tester sees only what GetState and Start return. If the servers did what it waits for, those calls hid it. */
export const unseenSuccess: Inquiry = (cluster, { failure = "" }, court) => {
  const command = /one\((\d+)\) failed to reach/.exec(failure)?.[1];
  if (!cluster.exact || (command === undefined && !failure.includes("expected one leader, got none"))) return {};
  const applies = new Map<ServerName, { readonly index: number; readonly told: Told }>();
  let elected: { readonly server: ServerName; readonly term: number; readonly told: Told } | undefined;
  let isAppended = false;
  /** When the last leader last sent a request, and the servers that it could reach then. */
  let ended: { readonly at: Micros; readonly reached: readonly ServerName[] } | undefined;
  return {
    role({ server, to, term }, told) {
      if (to === "leader") elected = { server, term, told };
    },
    append({ entries }) {
      isAppended ||= entries.some(({ data }) => data === undefined || data.value === command);
    },
    apply({ server, index, data }, told) {
      if (data?.value === command && !applies.has(server)) applies.set(server, { index, told });
    },
    sent({ message: { type, from, term }, at }) {
      if (type !== "AppendEntries" || from !== elected?.server || term !== elected.term) return;
      const names = [...cluster.all].map(({ name }) => name);
      ended = { at, reached: names.filter((name) => cluster.reaches(from, name)) };
    },
    end(at) {
      if (elected === undefined || ended === undefined || at - ended.at > pollingTime / 3) return;
      if (court.causeAmong(Object.keys(stallSections) as Cause[], 0) !== undefined) return;
      const { server, term, told } = elected;
      const waited = Math.round((ended.at - Math.max(told.event.at, cluster.rewired)) / 1000) * 1000;
      if (waited < pollingTime || ended.reached.length < cluster.majority(cluster.size)) return;
      if (command === undefined) return court.mistake("leaderUnseen", server, told, { term, waited });
      if (!isAppended) return court.mistake("commandNotAppended", server, told, { term, waited, command });
      const own = applies.get(server);
      const isTimely = (name: ServerName): boolean => {
        const before = at - (applies.get(name)?.told.event.at ?? Infinity);
        return before >= pollingTime && before <= agreementTime;
      };
      if (own === undefined || !ended.reached.every(isTimely)) return;
      const fields = { command, index: own.index, have: ended.reached.length };
      const cause = own.told.bare
        ? noteOf("appliesOtherValue", { server, ...fields })
        : court.causeAmong(["appliesWrongEntry"], own.told.event.at, [server]);
      court.mistake("agreementUnseen", server, own.told, fields, { cause });
    },
  };
};
