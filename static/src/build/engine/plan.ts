// A run as plain data. The same plan and the same code always give the same run.

import { attempt, failure, type Problem } from "./failure";
import { type Mix, type Move, makeMove } from "./moves";
import { expectProgress } from "./progress";
import { playScenario } from "./scenario";
import { hasReached, scenariosOf } from "./stages";
import { playStorm } from "./storm";
import type { World } from "./world";

export type Plan = {
  readonly stage: number;
  readonly size: number;
  readonly seed: number;
  /** The scenario is played first, and then the moves. */
  readonly scenario?: string | undefined;
  readonly moves: readonly Move[];
  /** A storm takes the place of the scenario and the moves. */
  readonly isStorm?: boolean;
  /** How the moves were drawn, or what traffic the storm has. */
  readonly mix?: Mix;
  /** Whether the faults stop at the end, and the cluster has to make progress. */
  readonly calms: boolean;
};

export function stormPlan(stage: number): Plan {
  return {
    stage,
    size: 5,
    seed: 1,
    isStorm: true,
    mix: hasReached(stage, "clients") ? "clients" : "plain",
    moves: [],
    calms: true,
  };
}

/** After a scenario's rule is broken, the moves may show what harm that does. `moves` replaces the plan's own. */
export function playPlan(plan: Plan, world: World, moves: Iterable<Move> = plan.moves): Problem | undefined {
  const { scenario, stage } = plan;
  world.repairsLogs = hasReached(stage, "repair") || !hasReached(stage, "replicate");
  world.clients.readsAnywhere = hasReached(stage, "reads");
  let broken: Problem | undefined;
  const problem = attempt(() => {
    world.start();
    world.isInShortScenario = scenario !== undefined && scenariosOf(stage).includes(scenario);
    if (scenario !== undefined) broken = attempt(() => playScenario(scenario, world, hasReached(stage, "commit")));
    world.isInShortScenario = false;
    if (broken && broken.kind !== "rule") {
      const fatal = failure(broken);
      broken = undefined;
      throw fatal;
    }
    if (broken && plan.moves.length > 0)
      world.recorder?.note(world.now, "broken", { ...broken.fields, code: broken.code });
    if (world.isTimed || world.ranOut) return;
    if (plan.isStorm) playStorm(world, plan.mix === "clients");
    for (const move of moves) makeMove(world, move);
    if (plan.calms) expectProgress(world, stage);
  });
  return (world.ranOut && problem?.code === "flood" ? undefined : problem) ?? broken;
}
