// Which of the playback bar's notes led to a change of leader.

import type { Micros } from "../../wire/protocol";
import { hasSameFaults } from "./phase";
import type { Stretch } from "./summary";

/** A change of leader that comes later than this has another cause. */
const longestEffect: Micros = 2_000_000;

/** Whether a leader's term begins or ends soon after an action, and before any later fault or repair. */
export function changesLeader(at: Micros, stretches: readonly Stretch[]): boolean {
  for (const [i, { at: begins, phase }] of stretches.entries()) {
    const before = stretches[i - 1]?.phase;
    if (begins < at || before === undefined) continue;
    if (phase === undefined || begins > at + longestEffect) return false;
    if (begins > at && !hasSameFaults(phase, before)) return false;
    if (phase.term !== before.term) return true;
  }
  return false;
}
