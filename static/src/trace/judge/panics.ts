// Explains a panic by its error, its stack, and the state that the trace ends in.

import type { Message, Micros, ServerName } from "../../wire/protocol";
import { isPlaceholder } from "./appends";
import type { Inquiry } from "./failures";
import type { Cause, Note, Told } from "./finding";
import { noteOf } from "./finding";

/** A request that makes its handler panic arrives this close to the end of the trace. */
const lastMoments: Micros = 50_000;

/** A restarted server learns of a commit within this time, even if a leader has to be elected first. */
const firstCommit: Micros = 3_000_000;

export const panics: Inquiry = (cluster, { failure = "", frame }, court) => {
  const error = /^(?:panic|fatal error): (?!test timed out|all goroutines)(.*?)(?: \[recovered.*)?$/m.exec(
    failure,
  )?.[1];
  if (error === undefined || frame === undefined) return {};
  const isInHandler = frame.stack.includes("labrpc.(*Service)");
  const isApplying = /appl[yi]/i.test(frame.stack);
  // Many programs check their bounds themselves, and panic in their own words.
  const isOwnCheck = !error.startsWith("runtime error") && /(?:^|[\s=:([])-\d/.test(error);
  const isRange = isOwnCheck || error.includes("out of range");
  const isNegative = isOwnCheck || (isRange && /[[:]-\d/.test(error));
  const position = Number((isNegative ? /-\d+/ : /\d+/).exec(error)?.[0]);
  /** Whether the position is where an entry, or one next to it, would be in the slice. Some helpers return -1 for any entry they lack. */
  const isAt = (index: number, snapshot: number): boolean =>
    position === -1 || Math.abs(index - snapshot - position) <= 1;
  /** A position that is too high for the slice, but fits the log, is an index that nobody has converted. */
  const unconverted = (server: ServerName): Note<Cause> | undefined => {
    const { log, logTold } = cluster.server(server);
    const snapshot = cluster.snapshotOf(server);
    const fits = position >= snapshot && position <= log.end + 1 && position > log.end - snapshot + 1;
    const code = restarts.has(server) ? "offsetNotRestored" : "indexAsPosition";
    return isRange && logTold && fits ? noteOf(code, { server, position, snapshot }) : undefined;
  };
  const open = new Map<number, { readonly request: Message; readonly told: Told }>();
  /** By leader, the request that its last reply rejected. */
  const rejected = new Map<ServerName, { readonly request: Message; readonly told: Told }>();
  /** By server, the last entry that it has applied in any of its lives, and its last restart if it has applied nothing since. */
  const reached = new Map<ServerName, number>();
  const restarts = new Map<ServerName, Told>();
  let latest: { readonly server: ServerName; readonly told: Told } | undefined;
  const acts = ({ server }: { readonly server: ServerName }, told: Told): void => {
    if (!told.inferred) latest = { server, told };
  };

  const inHandler = (
    { type, from, to: server, prevLogIndex, prevLogTerm = 0, lastLogIndex, lastIncludedIndex, entries = [] }: Message,
    told: Told,
  ): Note<Cause> | undefined => {
    const log = cluster.logOf(cluster.server(server));
    const snapshot = cluster.snapshotOf(server);
    const isOwnIndex = log !== undefined && (lastLogIndex ?? 0) > log.end && error.includes(`[${lastLogIndex}]`);
    if (isOwnIndex)
      return noteOf("voteReadsPastLog", { server, lastLogIndex: lastLogIndex ?? 0, lastIndex: log.end }, told);
    if (isNegative && isPlaceholder(entries[0]))
      return noteOf("sendsPlaceholder", { server: from, peer: server }, told);
    const lastIndex = cluster.server(server).log.end;
    if (isRange && lastIncludedIndex !== undefined && isAt(lastIncludedIndex, snapshot)) {
      const fields = { server, index: lastIncludedIndex, lastIndex, snapshot };
      if (isNegative && lastIncludedIndex <= snapshot) return noteOf("snapshotOutdated", fields, told);
      if (!isNegative && cluster.exact && lastIncludedIndex > lastIndex) return noteOf("snapshotPastLog", fields, told);
    }
    if (type !== "AppendEntries" || prevLogIndex === undefined || log === undefined || !isRange) return undefined;
    const fields = { server, prevLogIndex, lastIndex, snapshot };
    const isPrev = isAt(prevLogIndex, snapshot);
    if (isNegative) {
      if (snapshot > 0 && prevLogIndex <= snapshot) return isPrev ? noteOf("prevInSnapshot", fields, told) : undefined;
      const conflicts = prevLogIndex <= lastIndex && !log.holds(prevLogIndex, prevLogTerm);
      return conflicts && position === -1 ? noteOf("searchesPastStart", fields, told) : undefined;
    }
    if (prevLogIndex > lastIndex && isPrev) return noteOf("prevPastLog", fields, told);
    // A loop that compares the entries with the log has to stop at the end of the shorter one.
    const surplus = prevLogIndex + entries.length - lastIndex;
    const length = surplus > 0 ? lastIndex - snapshot + 1 : entries.length;
    const isComparing = error.endsWith(`[${length}] with length ${length}`) && prevLogIndex <= lastIndex && !isApplying;
    if (!isComparing || surplus === 0) return unconverted(server);
    return noteOf(surplus > 0 ? "entriesPastLog" : "logPastEntries", fields, told);
  };
  const hasEmptyLog = (): boolean =>
    /last/i.test(frame.name) && [...cluster.all].some(({ name, log }) => log.end === cluster.snapshotOf(name));
  const outsideHandlers = (server: ServerName): readonly Note<Cause>[] => {
    const { role, progress, log, logTold, applied, up, commit } = cluster.server(server);
    const snapshot = cluster.snapshotOf(server);
    if (!up || !isRange || !logTold) return [];
    if (isApplying) {
      const unbounded =
        commit > log.end
          ? court.causeAmong(
              ["snapshotShiftsLog", "snapshotDropsTail", "entriesDropped", "commitUnbounded", "cutNoConflict"],
              0,
              [server],
            )
          : undefined;
      if (!isNegative) return unbounded === undefined ? [] : [unbounded];
      return applied < snapshot ? [noteOf("appliesInSnapshot", { server, snapshot })] : [];
    }
    const last = rejected.get(server);
    if (isNegative && role === "leader" && last?.request.prevLogIndex === 0)
      return [noteOf("backsUpPastStart", { server, peer: last.request.to }, last.told)];
    return [...(role === "leader" ? progress : [])].flatMap(([peer, { nextIndex }]): readonly Note<Cause>[] => {
      const fields = { server, peer, nextIndex, snapshot, lastIndex: log.end };
      if (!isAt(nextIndex - 1, snapshot)) return [];
      if (isNegative && snapshot > 0 && nextIndex <= snapshot) return [noteOf("nextInSnapshot", fields)];
      return (isNegative ? nextIndex < 1 : nextIndex > log.end + 1) ? [noteOf("nextOutOfRange", fields)] : [];
    });
  };
  /** If lastApplied or commitIndex restarts at 0, subtracting the snapshot's index gives a position far below 0. */
  const afterRestart = (server: ServerName, at: Micros): readonly Note<Cause>[] => {
    const told = restarts.get(server);
    if (told === undefined || !isNegative || position === -1 || !/appl[yi]|commit/i.test(frame.stack)) return [];
    const index = Math.max(reached.get(server) ?? 0, cluster.snapshotOf(server));
    const fits = cluster.server(server).up && -position <= index + 1 && at - told.event.at <= firstCommit;
    return fits ? [noteOf("restartsAtZero", { server, index, position }, told)] : [];
  };

  /** A failed lookup can also end in a nil pointer or in the program's own words. Then only the state shows which index was missing. */
  const byState = (
    server: ServerName,
    only: { readonly request: Message; readonly told: Told } | undefined,
  ): Note<Cause> | undefined => {
    const isLookup = error.includes("nil pointer") || (!error.startsWith("runtime error") && /\d/.test(error));
    if (!cluster.exact || isRange || !isLookup || isApplying) return undefined;
    const { role, progress, log } = cluster.server(server);
    const snapshot = cluster.snapshotOf(server);
    const fields = { server, snapshot, lastIndex: log.end };
    if (isInHandler) {
      const { prevLogIndex = NaN, term } = only?.request ?? {};
      const code = prevLogIndex > log.end ? "prevPastLog" : prevLogIndex < snapshot ? "prevInSnapshot" : undefined;
      return code && (term ?? 0) >= cluster.server(server).term
        ? noteOf(code, { ...fields, prevLogIndex }, only?.told)
        : undefined;
    }
    if (role !== "leader" || /snap|commit/i.test(frame.stack) || !/append|replic|beat/i.test(frame.stack))
      return undefined;
    const [peer, { nextIndex = 0 } = {}] =
      [...progress].find(([, one]) => one.nextIndex <= snapshot || one.nextIndex > log.end + 1) ?? [];
    const code = snapshot > 0 && nextIndex <= snapshot ? "nextInSnapshot" : "nextOutOfRange";
    return peer === undefined ? undefined : noteOf(code, { ...fields, peer, nextIndex });
  };

  /** The server that acted last is probably the one that panicked. */
  const ofLatest = (server: ServerName, told: Told): Note<Cause> | undefined => {
    const { event } = told;
    const { role, since, begun } = cluster.server(server);
    const isAcknowledged = event.kind === "progress" && event.reason === "acked" && role === "leader";
    const isCommitting = /commit/i.test(frame.stack) || (since.commit < begun && cluster.snapshotOf(server) > 0);
    if (isInHandler) return undefined;
    if (!isNegative || isApplying) return unconverted(server);
    if (isAcknowledged && isCommitting) return noteOf("commitRuleReadsBelow", { server, position }, told);
    const last = rejected.get(server);
    return last?.told === told ? noteOf("backsUpBelow", { server, peer: last.request.to, position }, told) : undefined;
  };

  return {
    ...{ role: acts, append: acts, commit: acts, progress: acts, persisted: acts },
    apply(event, told) {
      reached.set(event.server, event.index);
      restarts.delete(event.server);
      acts(event, told);
    },
    restarted(event, told) {
      restarts.set(event.server, told);
      acts(event, told);
    },
    delivered({ message: id, type, to }, told) {
      const request = cluster.message(id);
      if (request !== undefined && !type.endsWith("Reply") && !told.inferred) open.set(id, { request, told });
      acts({ server: to }, told);
      if (type !== "AppendEntriesReply") return;
      const answered = cluster.message(id)?.success === false ? cluster.requestOf(id) : undefined;
      if (answered === undefined) rejected.delete(to);
      else rejected.set(to, { request: answered, told });
    },
    sent(_, { request }) {
      if (request !== undefined) open.delete(request.id);
    },
    end(at) {
      const handling = [...open.values()].filter(({ told }) => isInHandler && at - told.event.at <= lastMoments);
      if (latest === undefined) return;
      const suspects = isInHandler ? handling.map(({ request }) => request.to) : [latest.server, ...restarts.keys()];
      const causes = isInHandler
        ? handling.flatMap(({ request, told }) => inHandler(request, told) ?? [])
        : [...cluster.all].flatMap(({ name }) => outsideHandlers(name));
      causes.push(...suspects.flatMap((server) => afterRestart(server, at)));
      const only = handling.length === 1 ? handling[0] : undefined;
      const cause = /unlock of unlocked/i.test(error)
        ? noteOf("unlockedTwice", {})
        : (causes[0] ??
          (error.endsWith("[-1]") && hasEmptyLog() ? noteOf("emptyLog", {}) : ofLatest(latest.server, latest.told)) ??
          court.causeAmong(["snapshotShiftsLog", "snapshotDropsTail"], at - lastMoments, [latest.server]) ??
          byState(only?.request.to ?? latest.server, only));
      const notes = [];
      if (only !== undefined && cause === undefined) {
        const { type, from: peer, to: server } = only.request;
        notes.push(noteOf("handling", { server, peer, type }, only.told));
        const log = cluster.logOf(cluster.server(server));
        const snapshot = cluster.snapshotOf(server);
        if (log !== undefined)
          notes.push(noteOf(snapshot > 0 ? "logAfterSnapshot" : "logEnds", { server, snapshot, lastIndex: log.end }));
      }
      const server = String(cause?.fields["server"] ?? only?.request.to ?? latest.server);
      court.mistake("panics", server, latest.told, { error, name: frame.name, place: frame.place }, { cause, notes });
    },
  };
};
