// Committed entries are never applied: the server knows of the commit and doesn't apply, or never learns of it.

import type { Message, Micros, ServerName } from "../../../wire/protocol";
import { applies } from "../../parse/inference";
import { isBlank } from "../appends";
import type { Told } from "../finding";
import { noteOf } from "../finding";
import type { Probe, Stall } from "./probe";
import { patienceOf } from "./probe";

type Progress = {
  /** The commitIndex that the server has logged itself. */
  commit: number;
  applied: number;
  /** Whether a snapshot may have moved `applied` on without a line that says so. */
  unsure: boolean;
  /** Since when its commitIndex has been ahead of what it has applied. */
  behind: Told | undefined;
  /** Since when it has acknowledged entries that the leader has committed, without committing them itself. */
  unaware: { readonly since: Told; replies: number; at: Micros; request: Message; committed: number } | undefined;
};

export const neverApplied: Probe = (cluster, trial, court) => {
  const servers = new Map<ServerName, Progress>();
  /** The indexes that hold a command. Many programs never pass a no-op entry to the service. */
  const commands = new Set<number>();
  let hasSnapshots = false;
  let firstCommit: Told | undefined;
  const fresh = (): Progress => ({ commit: 0, applied: 0, unsure: false, behind: undefined, unaware: undefined });
  const of = (server: ServerName): Progress => {
    if (!servers.has(server)) servers.set(server, fresh());
    return servers.get(server) as Progress;
  };
  const advance = (server: ServerName, index: number, told: Told): void => {
    const own = of(server);
    own.applied = index;
    own.unsure = false;
    own.behind = index < own.commit ? told : undefined;
    own.unaware = undefined;
  };
  const mayHaveSnapshot = (server: ServerName): void => {
    hasSnapshots = of(server).unsure = true;
  };
  const hasCommand = (after: number, upTo: number): boolean =>
    upTo > after && (commands.size === 0 || [...commands].some((index) => index > after && index <= upTo));

  const stallsOf = (server: ServerName, own: Progress, at: Micros): readonly Stall[] => {
    const { commit, applied, unsure, behind, unaware } = own;
    if (unsure || !cluster.server(server).up || court.hasNamed("applyLocked", server)) return [];
    if (behind !== undefined && at - behind.event.at >= patienceOf(trial) && hasCommand(applied, commit)) {
      const fields = { commitIndex: commit, index: applied + 1, waited: at - behind.event.at };
      const isOneShort = applied > 0 && applied === commit - 1 && behind.event.kind === "apply";
      const cause =
        court.causeAmong(["appliesWrongEntry"], behind.event.at, [server]) ??
        (isOneShort ? noteOf("lastEntryNotApplied", { server, index: applied, commitIndex: commit }) : undefined);
      return [{ code: "neverApplied", server, since: behind, fields, cause }];
    }
    if (unaware === undefined || unaware.replies < 3 || !hasCommand(applied, unaware.committed)) return [];
    const { since, request, committed, replies } = unaware;
    const { from: leader, leaderCommit = 0 } = request;
    const waited = unaware.at - since.event.at;
    if (waited < patienceOf(trial) || at - unaware.at > patienceOf(trial)) return [];
    const fields = { leader, peer: server, leaderCommit, commitIndex: committed, index: applied + 1, replies, waited };
    const blank = isBlank(request) ? noteOf("blankHeartbeat", { server: leader, peer: server }) : undefined;
    if (leaderCommit < committed) return [{ code: "commitNotSent", server: leader, since, fields, cause: blank }];
    const cause = court.causeAmong(["entriesDropped", "heartbeatUnchecked", "skipLogCheck"], 0, [server]);
    const isMissing = cluster.exact && cluster.server(server).log.end <= own.commit;
    return [{ code: "commitNotLearned", server, since, fields, cause: isMissing ? cause : blank }];
  };

  return {
    append({ entries }) {
      for (const { index, data } of entries) if (data !== undefined) commands.add(index);
    },
    commit({ server, index }, told) {
      if (told.inferred) return;
      const own = of(server);
      if (index > own.commit) own.unaware = undefined;
      own.commit = index;
      own.behind = index > own.applied ? (own.behind ?? told) : undefined;
      if (index > 0) firstCommit ??= told;
    },
    apply: ({ server, index }, told) => advance(server, index, told),
    loaded({ server, lastIncludedIndex }, told) {
      advance(server, lastIncludedIndex, told);
      hasSnapshots = true;
      of(server).unsure = told.guess === true;
    },
    snapshot: ({ server }) => mayHaveSnapshot(server),
    restarted({ server }) {
      servers.set(server, { ...fresh(), applied: cluster.snapshotOf(server), unsure: hasSnapshots });
    },
    thawed({ server }, told) {
      advance(server, of(server).applied, told);
    },
    delivered({ type, to }) {
      if (type === "InstallSnapshot") mayHaveSnapshot(to);
    },
    sent({ message, at }, told) {
      const { request } = told;
      if (message.success !== true || request?.leaderCommit === undefined || request.prevLogIndex === undefined) return;
      const own = of(message.from);
      const covered = isBlank(request)
        ? cluster.server(message.from).acknowledgedIn(request.term ?? 0)
        : request.prevLogIndex + (request.entries?.length ?? 0);
      const committed = Math.min(covered, Math.max(request.leaderCommit, of(request.from).commit));
      if (committed <= own.commit || committed <= own.applied) return;
      own.unaware ??= { since: told, replies: 0, at, request, committed };
      Object.assign(own.unaware, { replies: own.unaware.replies + 1, at, request, committed });
    },
    stalls(at) {
      if ((trial.says & applies) !== 0) return [...servers].flatMap(([server, own]) => stallsOf(server, own, at));
      // No line shows an apply. Either none is logged or none happens, and only a failed test makes that worth saying.
      const event = firstCommit?.event;
      if (firstCommit === undefined || event?.kind !== "commit" || at - event.at < patienceOf(trial)) return [];
      const isSilent = [...servers.values()].every(({ applied }) => applied === 0);
      if (!isSilent || !/agree|commit|appl/i.test(trial.failure ?? "")) return [];
      const fields = { index: event.index, waited: at - event.at };
      const cause = cluster.traced ? noteOf("nothingOnApplyCh", {}) : undefined;
      return [{ code: "noApplySeen", server: event.server, since: firstCommit, fields, cause }];
    },
  };
};
