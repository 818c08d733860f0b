// Compares each AppendEntries with its sender's log, and what the follower does with it with Figure 2.

import type { Entry, Message, ServerName } from "../../wire/protocol";
import { isCounted } from "../parse/message";
import type { Told } from "./finding";
import type { Log } from "./log";
import type { Watch } from "./watch";

/** isPlaceholder reports whether an entry is the blank one that many programs keep at index 0. */
export function isPlaceholder(entry: Entry | undefined): boolean {
  return entry !== undefined && entry.term <= 0 && entry.data === undefined;
}

/** isBlank reports whether a request is a heartbeat at index 0. Every log matches there, so it verifies nothing. */
export function isBlank({ type, prevLogIndex, entries }: Message): boolean {
  return type === "AppendEntries" && prevLogIndex === 0 && entries?.length === 0;
}

export const appendDecisions: Watch = (cluster, court) => {
  if (!cluster.logs("log")) return {};
  /** By index, the entry that a leader appended there last. */
  const written: (Entry | undefined)[] = [];
  /** The commands in each server's log, where every change is traced. */
  const commands = new Map<ServerName, (string | undefined)[]>();
  /** The highest commitIndex of any server. */
  let committed = 0;
  /** The highest leaderCommit in any request. */
  let announced = 0;
  /** placeOf finds a command that isn't at this index: next to it, off by the length of the server's snapshot, or next to be applied. */
  const placeOf = (server: ServerName, index: number, term: number, command?: string): number | undefined => {
    const isOtherTerm = term > 0 && written[index] !== undefined && written[index]?.term !== term;
    if (command === undefined || isOtherTerm || written[index]?.data?.value === command) return undefined;
    const snapshot = cluster.snapshotOf(server);
    const near = [0, snapshot, -snapshot].flatMap((base) => [0, 1, -1].map((offset) => index + base + offset));
    return [...near, cluster.server(server).applied + 1].find((other) => written[other]?.data?.value === command);
  };

  /** Outside AppendEntries, only trimming or reloading the log can put an old entry at a new index. */
  const isShifted = (server: ServerName, [first]: readonly Entry[], told: Told): boolean => {
    const snapshot = cluster.snapshotOf(server);
    if (snapshot === 0 || first?.index !== snapshot + 1 || !cluster.server(server).appends.isEmpty) return false;
    const actual =
      written[first.index]?.term === first.term
        ? placeOf(server, first.index, first.term, first.data?.value)
        : undefined;
    if (actual !== undefined)
      court.observe("snapshotShiftsLog", server, told, { index: first.index, actual, snapshot });
    return actual !== undefined;
  };

  const checkRequest = (request: Message, log: Log, told: Told): void => {
    const { from, to: peer, prevLogIndex, prevLogTerm, entries = [] } = request;
    if (prevLogIndex === undefined) return;
    const first = entries.find(({ data }) => data !== undefined);
    const term = log.termAt(prevLogIndex);
    const actual = first === undefined ? undefined : placeOf(from, first.index, first.term, first.data?.value);
    const isPastEnd = cluster.exact && prevLogIndex > log.end;
    if (actual !== undefined && first !== undefined && log.termAt(actual) === first.term) {
      court.observe("entriesMisaligned", from, told, {
        peer,
        prevLogIndex,
        index: actual - (first.index - prevLogIndex - 1),
      });
      cluster.logsDisagree = true;
    } else if (isPastEnd) {
      court.observe("nextOutOfRange", from, told, { peer, nextIndex: prevLogIndex + 1, lastIndex: log.end });
    } else if (term > 0 && prevLogTerm !== undefined && prevLogTerm !== term) {
      // Some programs leave prevLogTerm empty in heartbeats. That matters only if they are rejected.
      if (entries.length > 0 || prevLogTerm > 0) cluster.logsDisagree = true;
      misstated.set(request, term);
    }
  };
  /** The requests whose prevLogTerm is not the sender's own, with the sender's. */
  const misstated = new WeakMap<Message, number>();

  const checkReply = (request: Message, success: boolean | undefined, told: Told): void => {
    const { from: leader, to, term, prevLogIndex, prevLogTerm = 0, entries = [] } = request;
    const follower = cluster.server(to);
    if (prevLogIndex === undefined || term !== follower.term || leader === to) return;
    if (success === true) {
      const last = prevLogIndex + entries.length;
      const isDropped = entries.length > 0 && cluster.exact && follower.log.end < last && !cluster.logsDisagree;
      if (isDropped && !isPlaceholder(entries[0]) && follower.appends.answeredBy(leader).length === 1)
        court.observe("entriesDropped", to, told, { leader, index: last, lastIndex: follower.log.end });
      return;
    }
    const before = follower.appends.find(request)?.log;
    if (success === undefined || before === undefined || !follower.logTold) return;
    const holds = (wanted: number): boolean =>
      prevLogIndex === 0 || (before.termAt(prevLogIndex) === wanted && follower.log.termAt(prevLogIndex) === wanted);
    const actual = misstated.get(request);
    if (actual !== undefined && holds(actual))
      court.observe("appendMisstatesLog", leader, told, { peer: to, prevLogIndex, prevLogTerm, term: actual });
    else if (holds(prevLogTerm) && prevLogIndex >= cluster.snapshotOf(to) && !cluster.logsDisagree)
      court.observe("rejectsMatch", to, told, { leader, prevLogIndex, prevLogTerm });
  };

  return {
    append({ server, entries, reason }, told) {
      if (told.inferred) return;
      if (cluster.exact) {
        const own = commands.get(server) ?? [];
        commands.set(server, own);
        for (const { index, data } of entries) own[index] = data?.value;
        if (isShifted(server, entries, told)) return;
      }
      if (reason === "leader") {
        for (const entry of entries) written[entry.index] = entry;
        const { term: ownTerm, role, log } = cluster.server(server);
        const { index = 0, term = ownTerm, data } = entries.at(-1) ?? {};
        if (cluster.exact && role === "leader" && term !== ownTerm && index > log.end && data !== undefined)
          court.observe("entryWrongTerm", server, told, { index, term, ownTerm });
        return;
      }
      const { appends, term, heardLeader, termAt } = cluster.server(server);
      if (cluster.logsDisagree) return;
      // An entry is misplaced if a request has it, but no request has it at this index.
      const requests = [...cluster.all].flatMap(({ name }) => appends.answeredBy(name));
      const last = entries.at(-1);
      // Nothing but Start can add a command that no leader has, while no request is open.
      const isFollower = heardLeader >= termAt || term === 0;
      const isUnasked = cluster.exact && appends.isEmpty && isFollower && last?.term === term;
      if (isUnasked && last.data !== undefined && written[last.index]?.data?.value !== last.data.value)
        court.observe("followerAppends", server, told, { index: last.index, term, command: last.data.value ?? "" });
      const [only] = requests.length === 1 ? requests : [];
      const covered = only?.message.entries?.at(-1);
      const stale = covered && entries.find(({ index }) => index === covered.index + 1);
      // The entry was there before the request, behind one that the request has just replaced.
      if (covered !== undefined && stale !== undefined && only?.log?.termAt(stale.index) === stale.term)
        court.observe("keepsTail", server, told, { index: entries[0]?.index ?? 0, kept: stale.index });
      if (last?.data === undefined || requests.some(({ message }) => message.prevLogIndex === undefined)) return;
      const copies = requests.flatMap(({ message: { entries: sent = [], term: sentIn } }) =>
        isCounted(sent) || sentIn !== term
          ? []
          : sent.filter((entry) => entry.term === last.term && entry.data?.value === last.data?.value),
      );
      const [copy] = copies;
      if (copy !== undefined && copies.every(({ index }) => index !== last.index))
        court.observe("entriesMisplaced", server, told, {
          index: last.index,
          sentIndex: copy.index,
          first: entries[0]?.index ?? 0,
        });
    },
    sent({ message }, told) {
      if (told.inferred) return;
      if (message.type === "AppendEntriesReply" && told.request !== undefined)
        checkReply(told.request, message.success, told);
      if (message.type !== "AppendEntries") return;
      const { role, term, log, logTold, commit } = cluster.server(message.from);
      const { from, to: peer, leaderCommit: index = Infinity } = message;
      announced = Math.max(announced, index);
      if (role !== "leader" || term !== message.term || !logTold) return;
      checkRequest(message, log, told);
      if (cluster.exact && cluster.logs("commit") && !told.locked && index > committed && index === log.end)
        court.observe("appendMisstatesCommit", from, told, { peer, index, commitIndex: commit });
    },
    truncate({ server, fromIndex: index }, told) {
      const { appends, applied, snapshotDue, begun, since, log } = cluster.server(server);
      const isCompacting = index > 1 && index === cluster.snapshotOf(server) + 1 && applied >= index - 1;
      if (cluster.exact && isCompacting && appends.isEmpty && !snapshotDue && begun < since.log)
        court.observe("snapshotDropsTail", server, told, { index, snapshot: index - 1, lastIndex: log.end });
    },
    commit({ server, index }, told) {
      const isFollower = cluster.server(server).role !== "leader" && !told.inferred;
      if (cluster.exact && isFollower && index > Math.max(announced, committed, cluster.snapshotOf(server)))
        court.observe("commitsAhead", server, told, { index, leaderCommit: announced });
      committed = Math.max(committed, index);
    },
    apply({ server, index, term, data }, told) {
      if (!cluster.exact) return;
      const isOwn = commands.get(server)?.[index] === data?.value;
      const actual = isOwn ? undefined : placeOf(server, index, term, data?.value);
      if (actual !== undefined) court.observe("appliesWrongEntry", server, told, { index, actual });
      else if (index > committed && data !== undefined && cluster.logs("commit")) {
        // A commit may be traced only after the apply, if both happen under one lock. Then a majority has the entry.
        const have = [...cluster.all].filter(({ log }) => log.holds(index, term)).length;
        if (term > 0 && have < cluster.majority(cluster.size))
          court.observe("appliesUncommitted", server, told, { index, commitIndex: cluster.server(server).commit });
      }
    },
  };
};
