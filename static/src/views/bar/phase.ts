// Who leads and what is broken at one moment, as the playback bar tells it.

import { inForce, majority, ofCluster } from "../../run/membership";
import { workingLeader } from "../../run/reach";
import type { Server, ServerName, State } from "../../wire/protocol";
import { sidesOf } from "../ring/sides";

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
  /** In a partition, the servers that aren't on the side with a majority of the voters, or none if no side has one. */
  readonly cutOff: readonly ServerName[] | undefined;
  readonly areAllVoters: boolean;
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
  const servers = names(() => true);
  const { voters, votersOutgoing = [] } = working ? inForce(working, state) : ofCluster(state);
  const electorates = [voters, votersOutgoing].filter((some) => some.length > 0);
  return {
    leaders: names((one) => claimants.includes(one) && leads(one)),
    term: working?.currentTerm,
    stranded: names((one) => claimants.includes(one) && !leads(one)),
    servers,
    crashed: names(({ status }) => status === "crashed"),
    frozen: names(({ status }) => status === "frozen"),
    cuts: state.cuts,
    cutOff: cutOffIn(servers, state.cuts, electorates),
    areAllVoters: electorates.every((some) => some.length === servers.length),
  };
}

/** A joint configuration has two electorates, and needs a majority of each. */
function cutOffIn(
  servers: readonly ServerName[],
  cuts: State["cuts"],
  electorates: readonly (readonly ServerName[])[],
): readonly ServerName[] | undefined {
  const sides = sidesOf(servers, cuts);
  if (sides.length === 0) return undefined;
  const hasMajority = (side: readonly ServerName[]): boolean =>
    electorates.every((voters) => voters.filter((one) => side.includes(one)).length >= majority(voters.length));
  const main = electorates.length > 0 ? sides.find(hasMajority) : undefined;
  return main ? servers.filter((one) => !main.includes(one)) : [];
}

export function isSamePhase(a: Phase | undefined, b: Phase | undefined): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

export function hasFaults({ crashed, frozen, cuts }: Phase): boolean {
  return crashed.length + frozen.length + cuts.length > 0;
}

export function hasSameFaults(a: Phase, b: Phase | undefined): boolean {
  const faults = ({ crashed, frozen, cuts }: Phase): string => JSON.stringify([crashed, frozen, cuts]);
  return b !== undefined && faults(a) === faults(b);
}

/** Whether a phase begins with something that has a name: a new leader, or other faults. */
export function hasNews(phase: Phase, before: Phase | undefined): boolean {
  if (before === undefined) return true;
  const hasOtherLeaders = String(phase.leaders) !== String(before.leaders);
  return hasOtherLeaders || (hasFaults(phase) && !hasSameFaults(phase, before));
}
