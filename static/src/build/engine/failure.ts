// What ends a run early.

export type Fields = Readonly<Record<string, string | number>>;

export type Problem = {
  /** The code couldn't run, violated a safety property, broke a scenario's rule, or made no progress. */
  readonly kind: "error" | "safety" | "rule" | "stall";
  /** The end of its catalog key. */
  readonly code: string;
  readonly fields: Fields;
  readonly line?: number;
};

/** This isn't an Error, because shrinking throws thousands, and their stack traces would be slow. */
export class Failure {
  constructor(readonly problem: Problem) {}
}

// A learner's code can catch a failure, and must not be able to change later ones through it.
Object.freeze(Object.freeze(Failure).prototype);

export function fail(kind: Problem["kind"], code: string, fields: Fields = {}): never {
  throw new Failure({ kind, code, fields });
}

/** The first of these catalog keys that exists is the headline. */
export function headlineKeys({ kind, code, fields }: Problem): readonly string[] {
  const key = `build.${kind}.${code}`;
  // The judge may compare a server with its own past.
  return [
    fields["server"] === fields["other"] ? `${key}.self` : key,
    key,
    `build.rule.${code}`,
    `contradiction.${code}`,
  ];
}

/** Whether the failure is that a server never stored or applied something. */
export function isLagging(problem: Problem | undefined): boolean {
  return ["wrongLog", "wrongApplied", "neverRepaired", "appliedFew", "neverStored", "neverApplied"].includes(
    problem?.code ?? "",
  );
}

/** Thrown to end a script without a verdict. */
export const stop = Symbol("stop");

export function attempt(script: () => void): Problem | undefined {
  try {
    script();
  } catch (thrown) {
    if (thrown instanceof Failure) return thrown.problem;
    if (thrown !== stop) throw thrown;
  }
  return undefined;
}
