// Plays a plan for the picture. The learner's first action takes over from the plan, and timers decide from then on.

import type { ExportedRun } from "../../exported-figure/run";
import { reduce } from "../../run/reducer";
import type { Command, Event, Micros, State } from "../../wire/protocol";
import type { Cause } from "./causes/cause";
import { firstMisstep } from "./causes/misstep";
import { knownPitfall } from "./causes/pitfalls";
import { Slips } from "./causes/slips";
import { attempt, type Problem } from "./failure";
import { initialState, latency } from "./initial-state";
import { type Plan, playPlan } from "./plan";
import type { Program } from "./program";
import { Recorder, type Step } from "./recorder";
import type { Change } from "./replica";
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
  if (first && planned && !world.isTimed) takeOver(world, first.at, planned);
  for (const [i, { at, command }] of actions.entries()) {
    attempt(() => world.runFor(at - world.now));
    problem = attempt(() => {
      act(world, recorder, command, state);
      world.runFor((actions[i + 1]?.at ?? at + aftermath) - world.now);
    });
  }
  program.onArguments = undefined;
  const misstep = problem && firstMisstep(recorder.transitions, problem, plan.stage);
  const slip = problem && (slips.first ?? knownPitfall(program.outline, recorder.steps, problem, misstep));
  const causes = [slip, misstep].filter((cause) => cause !== undefined);
  // The picture ends with the last step's messages on their way.
  const end = world.isTimed
    ? world.now
    : Math.min(world.now, Math.max(lastNews(recorder.steps, problem), ...causes.map(({ at }) => at))) + 0.4 * latency;
  const isShown = ({ at }: Event | Step): boolean => at <= end;
  return {
    state,
    seq: 0,
    end,
    events: recorder.events(end).filter(isShown),
    steps: recorder.steps.filter(isShown),
    problem,
    causes,
  };
}

/** A scenario gives replication many rounds. Once they change nothing, two are enough to watch. */
function lastNews(steps: readonly Step[], problem: Problem | undefined): Micros {
  if (problem?.code !== "wrongLog" && problem?.code !== "wrongApplied") return Infinity;
  const news = steps.filter((step) => "note" in step || step.events.length > 0 || step.handler === "onClientRequest");
  return (news[news.length - 1]?.at ?? 0) + 10 * latency;
}

/** The messages that the picture showed in flight arrive as they would have. */
function takeOver(world: World, at: Micros, planned: readonly Event[]): void {
  const arrivals = new Map(planned.flatMap((one) => (one.kind === "sent" ? [[one.message.id, one.arrives]] : [])));
  for (const envelope of world.network) envelope.due = arrivals.get(envelope.id) ?? 0;
  world.now = Math.max(world.now, at);
  world.release(world.network.filter(({ due }) => due > at));
}

function act(world: World, recorder: Recorder, command: Command, state: State): void {
  const rewire = (change: Change): void => {
    world.tick();
    world.cuts = reduce({ ...state, cuts: world.cuts }, change as Event).cuts;
    recorder.add(world.now, change);
  };
  switch (command.do) {
    case "timeout":
    case "beat":
      world.fire(world.server(command.server));
      break;
    case "crash":
    case "restart":
      world[command.do](world.server(command.server));
      break;
    case "write": {
      const server = command.to ? world.server(command.to) : (world.leader ?? world.servers.find(({ isUp }) => isUp));
      if (server?.isUp) world.write(server);
      break;
    }
    case "cut":
    case "heal": {
      const { do: reason, from, to } = command;
      rewire({ kind: "link", reason, from, to, both: command.do === "heal" || command.both === true });
      recorder.note(world.now, reason, { from, to });
      break;
    }
    case "partition":
    case "healAll": {
      const groups = command.do === "partition" ? command.groups : [state.founders];
      const pairs = state.founders.flatMap((a) => world.server(a).peers.map((b) => [a, b] as const));
      const cuts = pairs.filter((pair) => !groups.some((group) => pair.every((name) => group.includes(name))));
      rewire({ kind: "network", reason: cuts.length > 0 ? "partition" : "healed", ...state.network, cuts, groups });
      recorder.note(world.now, command.do, { groups: groups.map((group) => `{${group.join(", ")}}`).join(" ") });
      break;
    }
    case "drop":
    case "delay": {
      const envelope = world.network.find(({ id }) => id === command.message);
      if (envelope === undefined) break;
      world.tick();
      if (command.do === "drop") world.lose(envelope, "dropped");
      else envelope.due += command.by;
      recorder.note(world.now, command.do, { from: envelope.body.from, to: envelope.to });
      break;
    }
    default: // "play" only lets time pass
  }
}
