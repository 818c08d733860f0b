// Who leads and what is broken at one moment, as the playback bar tells it.

import { workingLeader } from "../../run/reach";
import type { Server, ServerName, State } from "../../wire/protocol";

export type Phase = {
  /** The leader that a majority follows. If a broken rule has given one term several leaders, all of them. */
  readonly leaders: readonly ServerName[];
  /** The working leader's term. */
  readonly term: number | undefined;
  /** The other running servers that still think they're the leader. */
  readonly stranded: readonly ServerName[];
  readonly servers: readonly ServerName[];
  readonly crashed: readonly ServerName[];
  readonly frozen: readonly ServerName[];
  readonly cuts: State["cuts"];
};

export function phaseOf(state: State): Phase {
  const names = (holds: (one: Server) => boolean): ServerName[] =>
    state.servers.filter(holds).map(({ server }) => server);
  const working = workingLeader(state);
  const claimants = state.servers.filter(({ role, status }) => role === "leader" && status === "up");
  const hasRival = (one: Server): boolean =>
    claimants.some((other) => other !== one && other.currentTerm === one.currentTerm);
  const isReplaced = (one: Server): boolean => one.currentTerm < (working?.currentTerm ?? 0);
  const leads = (one: Server): boolean => one === working || (hasRival(one) && !isReplaced(one));
  return {
    leaders: names((one) => claimants.includes(one) && leads(one)),
    term: working?.currentTerm,
    stranded: names((one) => claimants.includes(one) && !leads(one)),
    servers: names(() => true),
    crashed: names(({ status }) => status === "crashed"),
    frozen: names(({ status }) => status === "frozen"),
    cuts: state.cuts,
  };
}

export function isSamePhase(a: Phase | undefined, b: Phase | undefined): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** Whether a phase begins with something that has a name: a new leader or a new fault. */
export function hasNews(phase: Phase, before: Phase | undefined): boolean {
  if (before === undefined) return true;
  const faults = ({ crashed, frozen, cuts }: Phase): number => crashed.length + frozen.length + cuts.length;
  const hasOtherLeaders = String(phase.leaders) !== String(before.leaders);
  return hasOtherLeaders || faults(phase) > faults(before);
}
