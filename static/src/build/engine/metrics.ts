// What a finished Raft costs. docs/guides/build.md describes each measurement.

import { attempt, stop } from "./failure";
import { playPlan, stormPlan } from "./plan";
import type { Program } from "./program";
import type { Replica } from "./replica";
import { playScenario } from "./scenario";
import { type Survival, survivalOf } from "./storm";
import { World } from "./world";

export const metricNames = ["messages", "recovery", "repair"] as const;

/** A metric is missing if its run didn't finish within the limits. */
export type Metrics = Partial<Record<(typeof metricNames)[number], number>> & { readonly storm: Survival };

const patience = 20_000_000;

export function measure(program: Program, stage: number): Metrics {
  const plan = stormPlan(stage);
  const world = new World(program, plan.size, plan.seed);
  playPlan(plan, world);
  const metrics: Metrics = { storm: survivalOf(world) };
  const runs = { messages: messagesPerCommit, recovery: recoveryMs, repair: repairRoundTrips };
  for (const name of metricNames) {
    attempt(() => {
      metrics[name] = runs[name](program);
    });
  }
  return metrics;
}

function runUntil(world: World, isDone: () => boolean): void {
  if (!world.runFor(patience, isDone)) throw stop;
}

/** Waits for a leader, and until it has applied a new command. */
function commitOne(world: World): Replica {
  runUntil(world, () => world.leader !== undefined);
  const leader = world.leader as Replica;
  world.write(leader);
  const index = leader.log.length;
  runUntil(world, () => leader.applied >= index || leader.role !== "leader");
  return leader.role === "leader" ? leader : commitOne(world);
}

function started(program: Program, size: number, seed: number): World {
  const world = new World(program, size, seed);
  world.start();
  return world;
}

function messagesPerCommit(program: Program): number {
  const [commands, interval] = [50, 5_000];
  const world = started(program, 5, 1);
  const leader = commitOne(world);
  const before = world.counts.sent;
  for (let i = 1; i < commands; i++) {
    world.write(leader);
    world.runFor(interval);
  }
  commitOne(world);
  return Math.round((10 * (world.counts.sent - before)) / commands) / 10;
}

function recoveryMs(program: Program): number {
  const crashes = 21;
  const times = Array.from({ length: crashes }, (_, seed) => {
    const world = started(program, 5, seed);
    world.crash(commitOne(world));
    const crashed = world.now;
    commitOne(world);
    return world.now - crashed;
  });
  return Math.round((times.sort((a, b) => a - b)[crashes >> 1] ?? 0) / 1000);
}

function repairRoundTrips(program: Program): number {
  const world = started(program, 3, 0);
  const [follower, leader] = [world.server("S1"), world.server("S3")];
  let requests = 0;
  program.onArguments = (handler, [server]) => {
    const isRepaired = follower.log.at(-1)?.term === leader.term && follower.log.length === leader.log.length;
    if (handler === "onAppendEntries" && server === follower.memory && !isRepaired) requests++;
  };
  try {
    playScenario("long-repair", world, true);
  } finally {
    program.onArguments = undefined;
  }
  return requests;
}
