// Shows a run of the learner's code in the playground's picture, and branches it when the learner acts on the cluster.

import { raise } from "../commands/intent";
import { PlaybackLine } from "../exported-figure/playback-line";
import { playback } from "../exported-figure/run";
import type { Command, Micros } from "../wire/protocol";
import type { Translator } from "../words/i18n";
import { isClientMessage } from "./engine/client-picture";
import type { Problem } from "./engine/failure";
import { initialState, latency } from "./engine/initial-state";
import type { Plan } from "./engine/plan";
import type { Action, Replay } from "./engine/replay";
import type { Answer, Request } from "./engine/service";

/** The playground's commands that work on this cluster. */
export const gestures = [
  "timeout",
  "beat",
  "crash",
  "restart",
  "write",
  "read",
  "cut",
  "heal",
  "partition",
  "healAll",
  "drop",
  "delay",
];

/** The clients number their writes themselves. */
export const clientCommands = { write: { do: "write", key: "x", value: "" }, read: { do: "read", key: "x" } } as const;

export type Script = { readonly source: string; readonly plan: Plan; readonly actions: readonly Action[] };
export type Shown = Script & { readonly run: Replay };

/** Each action replays the run from its start, so its length is limited. */
const longestRun: Micros = 20_000_000;

/** A failure plays its last steps in about this many seconds. */
const [shownSteps, shownSeconds] = [16, 6];

/** An action takes effect within this time. */
const effectTime: Micros = 10;

const stormSpeed = 0.25;

export class Player {
  readonly line: PlaybackLine;
  shown: Shown | undefined;
  /** The latest script, until its replay arrives. */
  #pending: Script | undefined;
  readonly #ask: (request: Request & { readonly source: string }) => Promise<Answer>;
  readonly #words: Translator;
  readonly #onChange: (problem: Problem | undefined) => void;

  constructor(
    ask: (request: Request & { readonly source: string }) => Promise<Answer>,
    words: Translator,
    onChange: (problem: Problem | undefined) => void,
  ) {
    this.#ask = ask;
    this.#words = words;
    this.#onChange = onChange;
    const idle = playback({ state: initialState(5), seq: 0, end: 0, events: [] });
    this.line = new PlaybackLine(idle, (command, at) => this.#act(command, Math.floor(at)));
  }

  /** Starts five servers with no script. A `first` command follows once they have had time to elect a leader. */
  playFreely(source: string, stage: number, first?: Command): Promise<void> {
    const queued = first && this.#pending?.source === source ? this.#queue(first, 0) : undefined;
    if (queued !== undefined) return queued;
    const plan = { stage, size: 5, seed: 2, moves: [], calms: false };
    const start: Action = { at: 0, command: { do: "play" } };
    return this.show({ source, plan, actions: [start, ...(first ? [{ at: 400_000, command: first }] : [])] });
  }

  /** A failure that is like the one before opens at its end, so that the picture stays still while the learner types. */
  async show(script: Script): Promise<void> {
    this.#pending = script;
    const { run, problem } = await this.#ask({ do: "replay", ...script });
    if (this.#pending === script) this.#pending = undefined;
    if (run !== undefined) {
      const action = script.actions.at(-1);
      const isNew = run.end !== this.shown?.run.end || run.problem?.code !== this.shown.run.problem?.code;
      const isContinued = script.actions.length > 1 && script.plan === this.shown?.plan;
      const moves = !matchMedia("(prefers-reduced-motion: reduce)").matches;
      const speed: Command = { do: "speed", x: (shownSteps * latency) / 1e6 / shownSeconds };
      const start = Math.max(0, run.end - shownSteps * latency);
      // A notice about other code's run no longer applies.
      if (this.shown && this.shown.source !== script.source) raise(document.body, { kind: "dismiss" });
      this.shown = { ...script, run };
      const after = action && Math.min(run.end, action.at + effectTime);
      if (!action && script.plan.isStorm && !run.problem && moves)
        this.line.show(playback(run), 0, [{ do: "speed", x: stormSpeed }, { do: "play" }]);
      else if (after === run.end || (!action && !(isNew && moves))) this.line.show(playback(run), run.end, []);
      else if (after === undefined) this.line.show(playback(run), start, [speed, { do: "play" }]);
      else this.line.show(playback(run), after, isContinued ? [{ do: "play" }] : [{ do: "pace" }, { do: "play" }]);
    }
    if (run || problem) this.#onChange(problem);
  }

  /** Adds a command after the actions that the picture doesn't show yet, if there are any. */
  #queue(command: Command, now: Micros): Promise<void> | undefined {
    const [script, last] = [this.#pending, this.#pending?.actions.at(-1)];
    if (script === undefined || last === undefined) return undefined;
    const at = Math.max(last.at + effectTime, script.plan === this.shown?.plan ? now : 0);
    return this.show({ ...script, actions: [...script.actions, { at, command }] });
  }

  #act(command: Command, at: Micros): Promise<void> | undefined {
    if (this.shown === undefined) return undefined;
    const { source, plan, actions, run } = this.shown;
    const goesOn = command.do === "play" && at >= run.end && actions.length > 0 && run.problem === undefined;
    if (!goesOn && !gestures.includes(command.do)) return undefined;
    const earlier = actions.filter((action) => action.at < at);
    const isForClient = "message" in command && isClientMessage(Number(command.message));
    if (at <= longestRun && !isForClient)
      return this.#queue(command, at) ?? this.show({ source, plan, actions: [...earlier, { at, command }] });
    // The acknowledgment would dismiss the notice.
    const text = this.#words.t(isForClient ? "trace.refusal.attached" : "build.play.limit", { n: longestRun / 1e6 });
    setTimeout(() => raise(document.body, { kind: "why", text }));
    return Promise.resolve();
  }
}
