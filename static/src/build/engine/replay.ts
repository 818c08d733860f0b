// Plays a plan for the picture. The learner's first action takes over from the plan, and timers decide from then on.

import type { ExportedRun } from "../../exported-figure/run";
import type { Command, Event, Micros } from "../../wire/protocol";
import { act } from "./act";
import { Callers } from "./callers";
import type { Cause } from "./causes/cause";
import { firstMisstep } from "./causes/misstep";
import { knownPitfall } from "./causes/pitfalls";
import { Slips } from "./causes/slips";
import { answerFlight } from "./client-picture";
import { attempt, type Problem } from "./failure";
import { initialState, latency } from "./initial-state";
import { type Plan, playPlan } from "./plan";
import type { Program } from "./program";
import { isFromClient, Recorder, type Step } from "./recorder";
import { hasReached } from "./stages";
import { World } from "./world";

export type Action = { readonly at: Micros; readonly command: Command };

export type Replay = ExportedRun & {
  readonly steps: readonly Step[];
  readonly problem: Problem | undefined;
  /** A misspelled or unsupported name, and the first wrong step, if the run has them. */
  readonly causes: readonly Cause[];
};

/** How long the cluster runs after the last action. */
const aftermath: Micros = 1_000_000;

export function replay(program: Program, plan: Plan, actions: readonly Action[] = []): Replay {
  const [first] = actions;
  const planned = first && replay(program, plan).events;
  const recorder = new Recorder();
  const world = new World(program, plan.size, plan.seed, recorder);
  const state = initialState(plan.size);
  const slips = new Slips(world, plan.stage);
  program.onArguments = (handler, values) => slips.watchCall(handler, values);
  world.stopAt = first?.at ?? Infinity;
  let problem = playPlan(plan, world);
  world.stopAt = Infinity;
  world.lossRate = 0;
  if (first && planned && !world.isTimed) takeOver(world, first.at, planned);
  const callers = new Callers(world);
  for (const [i, { at, command }] of actions.entries()) {
    attempt(() => callers.runUntil(at));
    problem = attempt(() => {
      if ((command.do === "write" || command.do === "read") && hasReached(plan.stage, "clients")) callers.ask(command);
      else act(world, command);
      callers.runUntil(actions[i + 1]?.at ?? at + aftermath);
    });
  }
  program.onArguments = undefined;
  const misstep = problem && firstMisstep(recorder.transitions, problem, plan.stage);
  const slip = problem && (slips.first ?? knownPitfall(program.outline, recorder.steps, problem, misstep));
  const causes = [slip, misstep].filter((cause) => cause !== undefined);
  // The picture ends with the last step's messages on their way.
  const end = world.isTimed
    ? world.now + (world.clients.history.length > 0 && (problem || !first) ? answerFlight : 0)
    : Math.min(world.now, Math.max(lastNews(recorder.steps, problem), ...causes.map(({ at }) => at))) + 0.4 * latency;
  const isShown = ({ at }: Event | Step): boolean => at <= end;
  return {
    state,
    seq: 0,
    end,
    events: recorder.events(end, world.cuts).filter(isShown),
    steps: recorder.steps.filter(isShown),
    problem,
    causes,
  };
}

/** A scenario gives replication many rounds. Once they change nothing, two are enough to watch. */
function lastNews(steps: readonly Step[], problem: Problem | undefined): Micros {
  if (!["wrongLog", "wrongApplied", "writeUnanswered", "readUnanswered"].includes(problem?.code ?? "")) return Infinity;
  const news = steps.filter((step) => "note" in step || step.events.length > 0 || isFromClient(step));
  return (news[news.length - 1]?.at ?? 0) + 10 * latency;
}

/** The messages that the picture showed in flight arrive as they would have. */
function takeOver(world: World, at: Micros, planned: readonly Event[]): void {
  const arrivals = new Map(planned.flatMap((one) => (one.kind === "sent" ? [[one.message.id, one.arrives]] : [])));
  for (const envelope of world.network) envelope.due = arrivals.get(envelope.id) ?? 0;
  world.now = Math.max(world.now, at);
  world.release(world.network.filter(({ due }) => due > at));
}
