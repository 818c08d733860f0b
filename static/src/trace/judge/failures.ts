// Looks into the failures that a test reports itself: a panic, an entry that it didn't expect, and too many RPCs.

import type { Message, Micros, ServerName } from "../../wire/protocol";
import type { Cluster } from "./cluster";
import type { Cause, Court, Note, Told } from "./finding";
import { noteOf } from "./finding";
import type { Trial } from "./liveness/probe";
import type { Sees } from "./watch";

type Inquiry = (cluster: Cluster, trial: Trial, court: Court) => Sees;

/** A request that makes its handler panic arrives this close to the end of the trace. */
const lastMoments: Micros = 50_000;

export const panics: Inquiry = (cluster, { failure = "", frame }, court) => {
  const error = /^(?:panic|fatal error): (?!test timed out|all goroutines)(.*?)(?: \[recovered.*)?$/m.exec(
    failure,
  )?.[1];
  if (error === undefined || frame === undefined) return {};
  const isRange = error.includes("out of range");
  const isNegative = isRange && /[[:]-\d/.test(error);
  const open = new Map<number, { readonly request: Message; readonly told: Told }>();
  let latest: { readonly server: ServerName; readonly told: Told } | undefined;
  const acts = ({ server }: { readonly server: ServerName }, told: Told): void => {
    if (!told.inferred) latest = { server, told };
  };

  const inHandler = ({ type, to: server, prevLogIndex }: Message, told: Told): Note<Cause> | undefined => {
    const log = cluster.logOf(cluster.server(server));
    const snapshot = cluster.snapshotOf(server);
    if (type !== "AppendEntries" || prevLogIndex === undefined || log === undefined || !isRange) return undefined;
    const fields = { server, prevLogIndex, lastIndex: log.end, snapshot };
    if (isNegative)
      return snapshot > 0 && prevLogIndex <= snapshot ? noteOf("prevInSnapshot", fields, told) : undefined;
    return prevLogIndex > log.end ? noteOf("prevPastLog", fields, told) : undefined;
  };
  const outsideHandlers = (server: ServerName): readonly Note<Cause>[] => {
    const { role, progress, log, logTold, applied, up, commit } = cluster.server(server);
    const snapshot = cluster.snapshotOf(server);
    if (!up || !isRange || !logTold) return [];
    if (/appl/i.test(frame.name)) {
      const unbounded = commit > log.end ? court.causeAmong(["commitUnbounded"], 0, [server]) : undefined;
      if (!isNegative) return unbounded === undefined ? [] : [unbounded];
      return applied < snapshot ? [noteOf("appliesInSnapshot", { server, snapshot })] : [];
    }
    return [...(role === "leader" ? progress : [])].flatMap(([peer, { nextIndex }]): readonly Note<Cause>[] => {
      const fields = { server, peer, nextIndex, snapshot, lastIndex: log.end };
      if (isNegative && snapshot > 0 && nextIndex <= snapshot) return [noteOf("nextInSnapshot", fields)];
      return (isNegative ? nextIndex < 1 : nextIndex > log.end + 1) ? [noteOf("nextOutOfRange", fields)] : [];
    });
  };

  return {
    ...{ role: acts, append: acts, commit: acts, apply: acts, progress: acts, restarted: acts, persisted: acts },
    delivered({ message: id, type, to }, told) {
      const request = cluster.message(id);
      if (request !== undefined && !type.endsWith("Reply") && !told.inferred) open.set(id, { request, told });
      acts({ server: to }, told);
    },
    sent(_, { request }) {
      if (request !== undefined) open.delete(request.id);
    },
    end(at) {
      const handling = [...open.values()].filter(({ told }) => frame.inHandler && at - told.event.at <= lastMoments);
      const causes = frame.inHandler
        ? handling.flatMap(({ request, told }) => inHandler(request, told) ?? [])
        : [...cluster.all].flatMap(({ name }) => outsideHandlers(name));
      const [cause] = causes;
      const only = handling.length === 1 ? handling[0] : undefined;
      const notes = [];
      if (only !== undefined && cause === undefined) {
        const { type, from: peer, to: server } = only.request;
        notes.push(noteOf("handling", { server, peer, type }, only.told));
        const log = cluster.logOf(cluster.server(server));
        const snapshot = cluster.snapshotOf(server);
        if (log !== undefined)
          notes.push(noteOf(snapshot > 0 ? "logAfterSnapshot" : "logEnds", { server, snapshot, lastIndex: log.end }));
      }
      if (latest === undefined) return;
      const server = String(cause?.fields["server"] ?? only?.request.to ?? latest.server);
      court.mistake("panics", server, latest.told, { error, name: frame.name, place: frame.place }, { cause, notes });
    },
  };
};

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

  const causeOf = (): Note<Cause> | undefined => {
    const { begun, applied: lastApplied, snapshotOffered } = cluster.server(server);
    const snapshot = cluster.snapshotOf(server);
    const expected = wanted === undefined ? lastApplied + 1 : Number(wanted);
    const fields = { server, index, snapshot, lastApplied: expected - 1 };
    if (begun > 0 && applied.size === 0 && !hasLoaded && snapshotOffered === 0) {
      if (index < expected) return noteOf("appliedFromStart", fields);
      if (index === snapshot + 1)
        return court.causeAmong(["unsavedSnapshot"], 0, [server]) ?? noteOf("snapshotNotSaved", fields);
    }
    if (index < expected) return noteOf("appliedTwice", fields);
    return snapshotOffered < expected && cluster.traced ? noteOf("entrySkipped", fields) : undefined;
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
      if (event.server !== server) return;
      if (event.index === index) last = { told, cause: causeOf() };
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

/** The labs allow a leader ten heartbeats a second. */
const shortestPause: Micros = 90_000;

/** A leader has had time to read an acknowledgment after this long. */
const readingTime: Micros = 20_000;

export const tooMuchTraffic: Inquiry = (cluster, { failure = "" }, court) => {
  if (!/too many RPC|RPC counts? (?:aren't|too)/i.test(failure)) return {};
  const counts = { appends: 0, votes: 0, entries: 0, resent: 0 };
  const beats = new Map<ServerName, Micros>();
  const acknowledged = new Map<ServerName, { readonly index: number; readonly at: Micros }[]>();
  const pauses: Micros[] = [];
  let first: { readonly server: ServerName; readonly told: Told } | undefined;
  return {
    role({ to }) {
      if (to === "leader") acknowledged.clear();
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
      const resent = counts.resent > cluster.size ? court.causeAmong(["entriesResent"], 0) : undefined;
      const notes = isFast || pause === Infinity ? [] : [noteOf("heartbeatPause", { pause })];
      const cause = /bytes/i.test(failure) ? (resent ?? fast) : fast;
      court.mistake("tooMuchTraffic", first.server, first.told, counts, { cause, notes });
    },
  };
};
