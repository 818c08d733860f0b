// Plays the recording of a run, and has the server record it again after each action. It has no clock or document of its own.

import type { Micros } from "../wire/protocol";
import { type Action, type Limits, type Moment, type Recording, type Replay, type Run, rules } from "./api";

/** A recording whose frames are complete. */
type Tape = Omit<Recording, "frames"> & { readonly moments: readonly Moment[] };

/** At auto speed, playback waits this long after each step of a transfer, so that the reader can interfere. */
const holdMs = 1300;
/** Another database is shown for this long before its last action. */
const leadIn: Micros = 600_000;

/** Where playback is, in a form that survives a reload. `run` is the run's link. */
export type Place = Pick<Player, "now" | "playing" | "held" | "speed"> & {
  readonly run: string;
  readonly pause: Micros;
};

export class Player {
  tape: Tape;
  now: Micros = 0;
  playing = false;
  loading = false;
  /** Whether the user stopped the clock. An action then doesn't start it, so the planner's countdown waits too. */
  held = false;
  /** Simulated seconds per second, or 0 for auto speed. */
  speed = 0;
  error: "limit" | "failed" | "link" | undefined;
  onChange: () => void = () => {};

  readonly #replay: Replay;
  readonly #limits: Limits;
  readonly #earlier: { readonly tape: Tape; readonly now: Micros }[] = [];
  #pause: Micros = Infinity;
  #holdMs = 0;

  constructor(recording: Recording, replay: Replay, limits: Limits) {
    this.tape = tapeOf(recording, []);
    this.#replay = replay;
    this.#limits = limits;
  }

  get place(): Place {
    const { now, playing, held, speed } = this;
    return { run: this.tape.link, pause: Math.min(this.#pause, this.tape.end), now, playing, held, speed };
  }

  resume({ pause, now, playing, held, speed }: Place): void {
    [this.#pause, this.now, this.playing, this.held, this.speed] = [pause, now, playing, held, speed];
    this.onChange();
  }

  get moment(): Moment {
    return this.tape.moments.reduce((found, moment) => (moment.at <= this.now ? moment : found));
  }

  /** The actions that have taken effect by the time shown. */
  get taken(): Run["actions"] {
    return this.tape.run.actions.filter(({ at }) => at <= this.#tick);
  }

  /** The rules of two-phase commit that are turned off at the time shown. */
  get broken(): readonly (typeof rules)[number][] {
    return rules.filter(
      (rule) => this.taken.filter((one) => "rule" in one && one.rule === rule).at(-1)?.do === "break",
    );
  }

  /** Whether time passes, or would if anything were left to happen. */
  get isRunning(): boolean {
    return this.playing || (!this.held && this.now >= this.tape.end);
  }

  get canUndo(): boolean {
    return this.#earlier.length + this.tape.run.actions.length > 0;
  }

  get #tick(): Micros {
    return this.now - (this.now % this.#limits.tick);
  }

  /** Takes an action in the next tick, in place of all later ones. */
  async act(action: Action): Promise<void> {
    const at = this.#tick + this.#limits.tick;
    const actions = [...this.taken, { at, ...action }];
    if (at > this.#limits.time || actions.length > this.#limits.actions) this.error = "limit";
    else await this.#change({ ...this.tape.run, actions }, at, Infinity);
    this.onChange();
  }

  /** Plays another run from its first new action, or from its last one if it has none. */
  async show(run: Run, pause: Micros = Infinity): Promise<void> {
    const old = this.tape.run;
    const first = run.actions.find((action, i) => !same(action, old.actions[i]));
    this.held = false;
    const last = run.actions.at(-1)?.at ?? 0;
    await this.#change(run, sameStart(run, old) ? (first?.at ?? last) : Math.max(0, last - leadIn), pause);
    this.onChange();
  }

  /** Shows another run just before its last action, and waits there. */
  async prepare(run: Run, pause: Micros = Infinity): Promise<void> {
    const { tape } = this;
    this.held = false;
    await this.#change(run, (run.actions.at(-1)?.at ?? 0) - this.#limits.tick, pause);
    if (this.tape !== tape) this.playing = false;
    this.onChange();
  }

  /** Returns to the run and the time before the latest change. A run from a link loses its last action. */
  async undo(): Promise<void> {
    if (this.loading) return;
    const { run } = this.tape;
    const [earlier, last] = [this.#earlier.pop(), run.actions.at(-1)];
    this.error = undefined;
    if (earlier) {
      this.tape = earlier.tape;
      this.seek(earlier.now);
    } else if (last && (await this.#load({ ...run, actions: run.actions.slice(0, -1) }))) {
      this.seek(last.at - this.#limits.tick);
    }
    this.onChange();
  }

  seek(at: Micros): void {
    this.now = Math.max(0, Math.min(at, this.tape.end));
    this.playing = false;
    this.onChange();
  }

  /** Goes to the next or the previous change. */
  step(direction: 1 | -1): void {
    const times = this.tape.moments.map(({ at }) => at).filter((at) => direction * (at - this.now) > 0);
    this.held = true;
    this.seek(times.at(direction > 0 ? 0 : -1) ?? direction * Infinity);
  }

  /** Stops or starts the clock. At the end of the run, that only decides whether the next action starts it. */
  toggle(): void {
    this.held = this.isRunning;
    this.playing = !this.held && this.now < this.tape.end;
    if (this.now >= this.#pause) this.#pause = Infinity;
    this.onChange();
  }

  /** Lets some milliseconds of real time pass. */
  advance(ms: number): void {
    if (!this.playing || this.loading) return;
    this.#holdMs -= ms;
    if (this.#holdMs > 0) return;
    const { card } = this.moment;
    const stop = Math.min(this.#pause, this.tape.end);
    const to = Math.min(stop, this.now + Math.round(ms * 1000 * (this.speed || autoSpeed(this.moment))));
    const news = this.tape.moments.find(
      (next) => next.at > this.now && next.at <= to && next.bank.shown && !same(next.card.lines, card.lines),
    );
    if (news && this.speed === 0) [this.now, this.#holdMs] = [news.at, holdMs];
    else this.now = to;
    this.playing = this.now < stop;
    this.onChange();
  }

  async #change(run: Run, at: Micros, pause: Micros): Promise<void> {
    const earlier = { tape: this.tape, now: this.now };
    if (this.loading || !(await this.#load(run))) return;
    this.#earlier.push(earlier);
    [this.now, this.#pause, this.#holdMs, this.playing] = [at, pause, 0, !this.held];
    if (this.speed === 0 && this.moment.bank.shown) this.#holdMs = holdMs;
  }

  async #load(run: Run): Promise<boolean> {
    const from = firstDifference(run, this.tape.run);
    [this.loading, this.error] = [true, undefined];
    this.onChange();
    const recording = await this.#replay(run, from);
    this.loading = false;
    if (typeof recording === "string") this.error = "failed";
    else this.tape = tapeOf(recording, this.tape.moments);
    return this.error === undefined;
  }
}

/** Slow enough to follow a request to its leader, an election or a moving copy. */
function autoSpeed({ request, rows, card, bank }: Moment): number {
  if (request.key && !request.outcome && rows[card.focus]?.leader) return 0.05;
  const isAsking = [bank.client, bank.reader].some((actor) => actor?.key && actor.does !== "wait");
  const isChanging = Object.values(rows).some((row) => !row.stopped && (row.moving || !row.leader));
  return isChanging || (bank.shown && isAsking && card.title.says !== "title.stuck") ? 0.25 : 0.7;
}

export function same(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

function sameStart(a: Run, b: Run): boolean {
  return a.seed === b.seed && same(a.settings, b.settings);
}

/** The frames before this time needn't be sent again. A run that only lost actions may end earlier, so it needs them all. */
function firstDifference(run: Run, old: Run): Micros {
  const i = run.actions.findIndex((action, k) => !same(action, old.actions[k]));
  return sameStart(run, old) ? Math.min(run.actions[i]?.at ?? 0, old.actions[i]?.at ?? Infinity) : 0;
}

function tapeOf({ frames, ...rest }: Recording, known: readonly Moment[]): Tape {
  let [moment] = frames;
  const moments = known.filter(({ at }) => at < moment.at);
  for (const frame of frames) {
    moment = { ...moment, ...frame, rows: { ...moment.rows, ...frame.rows } };
    moments.push(moment);
  }
  return { ...rest, moments };
}
