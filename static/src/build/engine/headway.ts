// Tells a slow leader from one that is stuck. Raft promises no speed, so only the second may fail a check.

import type { Body } from "./api";
import type { Replica } from "./replica";

/** How far a server has come in a term: the highest index that it confirmed, and the lowest that it has rejected since. */
type Marks = { term: number; confirmed: number; rejected: number; applied: number; commitIndex: number };

export class Headway {
  /** Each step sets a new record, so code that goes around in circles soon makes none. */
  steps = 0;
  readonly #marks = new Map<Replica, Marks>();

  /** Looks at a server's latest call, and returns whether it was a step forward. */
  watch(server: Replica, input: unknown): boolean {
    const { term, applied, commitIndex, effects } = server;
    let marks = this.#marks.get(server);
    if (marks?.term !== term) {
      marks = { term, confirmed: 0, rejected: Infinity, applied, commitIndex };
      this.#marks.set(server, marks);
    }
    let isStep = applied > marks.applied || commitIndex > marks.commitIndex;
    marks.applied = applied;
    marks.commitIndex = commitIndex;
    if (effects.reply?.type === "AppendEntriesReply") {
      const { prevLogIndex = 0, entries } = input as Body;
      const end = Math.min(prevLogIndex + (entries?.length ?? 0), server.log.length);
      if (effects.reply.success && end > marks.confirmed) {
        [marks.confirmed, marks.rejected, isStep] = [end, Infinity, true];
      } else if (!effects.reply.success && prevLogIndex > 0 && prevLogIndex < marks.rejected) {
        [marks.rejected, isStep] = [prevLogIndex, true];
      }
    }
    if (isStep) this.steps++;
    return isStep;
  }
}

export function lagsBehind(server: Replica, leader: Replica): boolean {
  const last = leader.log.length - 1;
  return server.log[last]?.term !== leader.log[last]?.term || server.commitIndex < leader.commitIndex;
}
