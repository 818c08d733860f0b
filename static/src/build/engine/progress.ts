// Checks that a cluster makes progress once the faults stop, so that code that does nothing can't pass.

import type { Micros } from "../../wire/protocol";
import { clientNames, type Operation } from "./clients";
import { fail } from "./failure";
import type { Replica } from "./replica";
import { hasReached } from "./stages";
import { electionTimeout, heartbeat, type World } from "./world";

/** At least 16 elections. */
const electionPatience: Micros = 5_000_000;

export function expectProgress(world: World, stage: number): void {
  if (!hasReached(stage, "win")) return;
  world.tick();
  world.recorder?.note(world.now, "calm");
  const isFollowed = ({ term }: Replica): boolean => world.servers.every((one) => one.term === term);
  const hasLeader = (): boolean =>
    world.leader !== undefined && (!hasReached(stage, "heartbeat") || isFollowed(world.leader));
  // A server's timer can run out just before the first heartbeat arrives, so a leader has to last for a while.
  const end = world.now + electionPatience;
  do {
    if (world.now > end || !world.runFor(end - world.now, hasLeader))
      fail("stall", "noLeader", { waited: electionPatience });
    if (!hasReached(stage, "heartbeat")) return;
  } while (world.runFor(2 * heartbeat, () => !hasLeader()));
  const hasClients = world.clients.history.length > 0;
  // The first answers must not depend on another client's write.
  if (hasClients) expectAnswers(world);
  if (hasReached(stage, "replicate")) expectAgreement(world, hasReached(stage, "commit"));
  else expectStableLeader(world);
  if (hasClients) expectAnswers(world);
}

/** Waits for `isDone` for as long as the leader makes progress, and returns how long that was. */
function waitFor(world: World, leader: Replica, isDone: () => boolean): Micros {
  const patience = (40 + 6 * leader.log.length) * heartbeat;
  let periods = 0;
  for (let steps = -1; steps < world.headway.steps && (periods === 0 || !isDone()); periods++) {
    steps = world.headway.steps;
    expectStableLeader(world, patience, isDone);
  }
  return periods * patience;
}

/** Every client finishes its request, or reads. */
function expectAnswers(world: World): void {
  const { clients } = world;
  const leader = world.leader as Replica;
  const unanswered = (): Operation | undefined =>
    [...clients.waiting.values()].find(({ op }) => op === "write" || clients.readsAnywhere);
  // The table shows the key that was used last.
  for (const [i, client] of clientNames.entries()) clients.ask(client, leader, "read", i === 0 ? "y" : "x");
  for (let tries = 0; tries < 3 && unanswered(); tries++) {
    if (tries > 0) for (const client of clientNames) clients.retry(client, leader);
    waitFor(world, leader, () => !unanswered());
  }
  const left = unanswered();
  if (left) fail("stall", `${left.op}Unanswered`, { server: leader.name, ...left.request });
}

/** Fails if the leader is challenged within some time, or before `isDone`. */
export function expectStableLeader(world: World, time = 2 * electionTimeout[1], isDone?: () => boolean): void {
  const { leader } = world;
  if (leader === undefined) return;
  const { term, name } = leader;
  const rival = (): Replica | undefined => world.servers.find((one) => one.term > term);
  world.runFor(time, () => leader.role !== "leader" || rival() !== undefined || isDone?.() === true);
  if (leader.role !== "leader") fail("stall", "resigned", { server: name });
  const server = rival()?.name;
  if (server !== undefined) fail("stall", "needlessElection", { server, leader: name });
}

function expectAgreement(world: World, commits: boolean): void {
  const [leader, command] = [world.leader as Replica, world.nextCommand()];
  world.write(leader, command);
  const indexOn = ({ log }: Replica): number => log.findIndex(({ data }) => data?.value === command) + 1;
  const servers = [leader, ...world.servers];
  const lacking = (): Replica | undefined => servers.find((one) => indexOn(one) === 0);
  const waiting = (): Replica | undefined => servers.find((one) => commits && one.applied < indexOn(one));
  const waited = waitFor(world, leader, () => !lacking() && !waiting());
  const server = (lacking() ?? waiting())?.name;
  if (server !== undefined) fail("stall", lacking() ? "neverStored" : "neverApplied", { server, command, waited });
}
