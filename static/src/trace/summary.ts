// What the page is told of a trace beside its events.

import type { Extent } from "../run/outline";
import type { Micros, ServerName } from "../wire/protocol";
import type { Gap } from "./judge/finding";
import type { Found, Recording } from "./recording";
import type { Verdict } from "./verdict";

export type Summary = {
  /** How many lines the file has had, and how many of them are of a trace. */
  readonly read: number;
  readonly lines: number;
  /** Whether all of it has been gone through. */
  readonly done: boolean;
  readonly live: boolean;
  readonly verdict: Verdict;
  /** The part that is shown, and how long it is. */
  readonly shown: number;
  readonly end: Micros;
  readonly servers: readonly ServerName[];
  readonly found: readonly Found[];
  /** Why some properties can't be judged: what the trace leaves out, though it could tell it. */
  readonly untold: readonly Gap[];
  /** The parts of a server's state that the trace never reveals. */
  readonly unknown: readonly ("role" | "term")[];
  /** How many of its events no line tells. */
  readonly inferred: number;
  readonly events: number;
  /** Whether the page has all of the run, rather than what lies around a moment. */
  readonly whole: boolean;
  /** What the servers store at any time. */
  readonly extent?: Extent | undefined;
  /** Instants to be marked on the line of the whole run. */
  readonly leaders: readonly Micros[];
};

/** So many marks have room on a line. */
const mostMarks = 80;

/** marksOf thins out instants, evenly over the run. */
export function marksOf({ leaders, end }: Pick<Recording, "leaders" | "end">): readonly Micros[] {
  const places = new Map(leaders.map((at) => [Math.floor((mostMarks * at) / Math.max(1, end)), at]));
  return [...places.values()];
}
