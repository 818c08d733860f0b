// What a finished Raft costs. docs/guides/build.md describes each measurement.

import type { Micros } from "../../wire/protocol";
import { attempt, stop } from "./failure";
import { playPlan, stormPlan } from "./plan";
import type { Program } from "./program";
import type { Replica } from "./replica";
import { playScenario } from "./scenario";
import { type Survival, survivalOf } from "./storm";
import { World } from "./world";

export const metricNames = ["messages", "latency", "repair"] as const;

type MetricName = (typeof metricNames)[number];

/** Code that follows the page's tips reaches all of these. */
export const targets = { messages: 3, latency: 35, repair: 3 } as const;

/** A metric is missing if its run didn't finish within the limits. */
export type Metrics = Partial<Record<MetricName, number>> & { readonly storm: Survival };

const patience = 20_000_000;

export function measure(program: Program, stage: number): Metrics {
  const plan = stormPlan(stage);
  const world = new World(program, plan.size, plan.seed);
  playPlan(plan, world);
  const metrics: Metrics = { storm: survivalOf(world) };
  attempt(() => Object.assign(metrics, underLoad(program)));
  attempt(() => Object.assign(metrics, { repair: repairRoundTrips(program) }));
  return metrics;
}

/** Saving messages counts only if commits stay fast. */
export function reached(metrics: Metrics, name: MetricName): boolean {
  return (metrics[name] ?? Infinity) <= targets[name] && (name !== "messages" || reached(metrics, "latency"));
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

/** Both metrics come from one run, because it is easy to improve either at the cost of the other. */
function underLoad(program: Program): Pick<Metrics, "messages" | "latency"> {
  const [commands, interval] = [50, 5_000];
  const world = started(program, 5, 1);
  const leader = commitOne(world);
  const before = world.counts.sent;
  const waiting = new Map<string, Micros>();
  let [total, seen] = [0, leader.applied];
  const collect = (): false => {
    for (; seen < leader.applied; seen++) {
      const command = leader.log[seen]?.data?.value ?? "";
      total += world.now - (waiting.get(command) ?? world.now);
      waiting.delete(command);
    }
    return false;
  };
  for (let i = 0; i < commands; i++) {
    if (i > 0) world.runFor(interval, collect);
    const command = world.nextCommand();
    waiting.set(command, world.now);
    world.write(leader, command);
  }
  runUntil(world, () => collect() || waiting.size === 0);
  return {
    messages: Math.round((10 * (world.counts.sent - before)) / commands) / 10,
    latency: Math.round(total / commands / 1000),
  };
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
