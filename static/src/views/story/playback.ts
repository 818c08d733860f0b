// Plays a known part of a run: slowly while something happens, and skipping the idle heartbeats in between.

import type { Past } from "../../run/past";
import type { Micros } from "../../wire/protocol";
import { weight } from "../../words/narration";

/** A stretch of simulated time, and how many milliseconds it takes on screen. */
export type Leg = { readonly from: Micros; readonly to: Micros; readonly ms: number };

/** At this pace, a message is in flight for about 0.6 s. */
const msPerMicro = 0.04;
/** A wait is hurried, and only its end is shown: long enough to see an election timer run down. */
const [longestWaitMs, longestWait] = [1_500, 300_000];
/** After the last event, there is time for its replies. */
const afterglow: Micros = 60_000;
/** A stretch without events shows two rounds of heartbeats. */
const longestIdle: Micros = 100_000;
const [dwellMs, longestMs] = [1_200, 9_000];

export function legsOf(past: Past, from: Micros, to: Micros): readonly Leg[] {
  const legs: Leg[] = [];
  let at = from;
  for (let seq = past.reached(from) + 1, last = past.reached(to); seq <= last; seq++) {
    const event = past.event(seq);
    if (event === undefined || event.kind === "unknown" || weight(event) < 2) continue;
    const ms = Math.min((event.at - at) * msPerMicro, longestWaitMs);
    if (ms > 0) legs.push({ from: Math.max(at, event.at - longestWait), to: event.at, ms });
    at = event.at;
    // The ring strikes out an overwritten entry only briefly.
    if (event.kind === "truncate" && at < to) legs.push({ from: at, to: at, ms: dwellMs });
  }
  const rest = Math.min(to - at, legs.length > 0 ? afterglow : longestIdle);
  legs.push({ from: at, to: at + rest, ms: rest * msPerMicro * (legs.length > 0 ? 0.4 : 1) });
  const scale = Math.min(1, longestMs / legs.reduce((sum, { ms }) => sum + ms, 0));
  return legs.map((leg) => ({ ...leg, ms: leg.ms * scale }));
}

/** The moment to show after so many milliseconds, or undefined after the last leg. */
export function momentAfter(legs: readonly Leg[], elapsed: number): Micros | undefined {
  let left = elapsed;
  for (const { from, to, ms } of legs) {
    if (left < ms) return Math.floor(from + ((to - from) * left) / ms);
    left -= ms;
  }
  return undefined;
}

export class Playback {
  readonly #show: (at: Micros, isMoving: boolean) => void;
  #frame = 0;
  /** Where it is going, while it plays. */
  target: Micros | undefined;

  constructor(show: (at: Micros, isMoving: boolean) => void) {
    this.#show = show;
  }

  play(past: Past, from: Micros, to: Micros): void {
    this.stop();
    this.target = to;
    const legs = matchMedia("(prefers-reduced-motion: reduce)").matches ? [] : legsOf(past, from, to);
    const started = performance.now();
    const step = (): void => {
      const at = momentAfter(legs, performance.now() - started);
      if (at === undefined) this.jump(to);
      else {
        this.#frame = requestAnimationFrame(step);
        this.#show(at, true);
      }
    };
    step();
  }

  jump(to: Micros): void {
    this.stop();
    this.#show(to, false);
  }

  stop(): void {
    cancelAnimationFrame(this.#frame);
    this.target = undefined;
  }
}
