// Where the playhead may stand: at any instant of what is known, and by steps at those at which something
// happened.

import type { Micros } from "../wire/protocol";
import type { Past } from "./past";

/** latest is the last instant that can be looked at: the present, or what was seen beyond it before the
 *  cluster was taken back. */
export function latest(past: Past, present: Micros): Micros {
  return Math.max(present, past.last);
}

/** before is the last instant before another at which something happened; the oldest of all if none did. */
export function before(past: Past, at: Micros): Micros {
  const seq = past.reached(at - 1);
  return past.event(seq)?.at ?? past.first;
}

/** after is the next instant at which something happens; undefined beyond what is known. */
export function after(past: Past, at: Micros): Micros | undefined {
  return past.event(past.reached(at) + 1)?.at;
}

/** Whether an event is the first of a step. A step is an instant, except in manual mode, where many choices share one. */
export function beginsStep(past: Past, seq: number): boolean {
  const event = past.event(seq);
  if (event === undefined || past.event(seq - 1)?.at !== event.at) return true;
  const isDrop = event.kind === "lost" && event.reason === "dropped";
  const isChoice = isDrop || /^(delivered|queued|timerFired|invoke|crashed|restarted)$/.test(event.kind);
  return isChoice && past.stateAfter(seq).manual === true;
}

/** within is an instant moved into what is known; undefined is the present. */
export function within(past: Past, present: Micros, at: Micros): Micros | undefined {
  const end = latest(past, present);
  if (at >= end && end === present) return undefined;
  return Math.round(Math.max(past.first, Math.min(end, at)));
}
