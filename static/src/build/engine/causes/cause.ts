// Where a run that failed first went wrong. A cause only explains a failure, and never decides a verdict.

import type { Micros } from "../../../wire/protocol";
import type { Handler } from "../api";
import type { Fields } from "../failure";
import type { Transition } from "../transition";

export type Cause = {
  /** The end of its catalog key. */
  readonly code: string;
  readonly fields: Fields;
  readonly at: Micros;
  readonly handler: Handler;
  readonly line?: number;
};

export type Context = { readonly stage: number; readonly earlier: readonly Transition[] };

/** Compares one step with a rule of Figure 2. */
export type Rule = (step: Transition, context: Context) => Cause | undefined;

export function blame({ at, handler, server, message, after }: Transition, code: string, fields: Fields = {}): Cause {
  return { code, at, handler, fields: { server, handler, peer: message?.from ?? "", term: after.term, ...fields } };
}

export function hasWon({ before, after }: Transition): boolean {
  return after.role === "leader" && before.role !== "leader";
}
