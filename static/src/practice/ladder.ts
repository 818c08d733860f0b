// Each bug of break-it has three rungs: "decide" whether the change is safe, break it with "help", and break it "alone".
// An attempt on the top rung has no `rung`, like any other exercise, and only those earn mastery.

import type { Attempt } from "../lesson/saved-practice";
import { belongsTo, type Ladder, type Wanted } from "./api";
import type { Result } from "./follow-up";

type Outcome = Pick<Attempt, "right" | "rung">;

/** How many exercises at the start of a round can go to bugs from earlier rounds. */
const returnPlaces = 2;

export function isUnaided({ right, rung }: Outcome): boolean {
  return right && rung === undefined;
}

function rungAfter({ right, rung }: Outcome): string {
  if (rung === "decide") return right ? "help" : "decide";
  if (rung === "help") return right ? "alone" : "decide";
  return right ? "alone" : "help";
}

/** The last attempt at each bug, oldest first. */
function latest(attempts: readonly Attempt[]): readonly Attempt[] {
  const byBug = new Map(attempts.map((attempt) => [attempt.bug, attempt]));
  return attempts.filter((attempt) => attempt.bug !== undefined && byBug.get(attempt.bug) === attempt);
}

export function ladderOf(attempts: readonly Attempt[], bug?: string): Ladder {
  // A puzzle that was missed in an exam hasn't taught anyone how to play.
  const first = !attempts.some(({ kind, right, rung }) => belongsTo(kind, "break-it") && (right || rung === "help"));
  const rungs = Object.fromEntries(latest(attempts).map((attempt) => [attempt.bug, rungAfter(attempt)]));
  return { first, rungs, bug };
}

/** A bug whose ladder the learner was climbing in an earlier round, if it is time for one. Misses come back as reviews. */
export function unfinishedBug(attempts: readonly Attempt[], results: readonly Result[]): Attempt | undefined {
  if (results.length >= returnPlaces) return undefined;
  return latest(attempts).find(
    ({ bug, right, rung }) => right && rung !== undefined && results.every((one) => one.bug !== bug),
  );
}

/**
 * Adds the ladder to a request. A right verdict steps up at once, and giving up steps down. A puzzle that was solved with help
 * waits for another round, when the learner can't just repeat the moves.
 */
export function climbing(planned: Wanted, last: Result | undefined, attempts: readonly Attempt[]): Wanted {
  if (!("after" in planned)) return planned;
  const staysOnBug = last?.bug !== undefined && (last.rung === "decide" ? last.right : !last.right);
  if (!staysOnBug) return { ...planned, ladder: ladderOf(attempts, planned.ladder?.bug) };
  const { level } = latest(attempts).find(({ bug }) => bug === last.bug) ?? planned;
  return { ...planned, level: Math.min(level, planned.level), ladder: ladderOf(attempts, last.bug) };
}
