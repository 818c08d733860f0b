// What ends a run early.

export type Fields = Readonly<Record<string, string | number>>;

export type Problem = {
  /** The code couldn't run, violated a safety property, broke a scenario's rule, or made no progress. */
  readonly kind: "error" | "safety" | "rule" | "stall";
  /** The end of its catalog key. */
  readonly code: string;
  readonly fields: Fields;
  readonly line?: number;
  /** Set if it came from the file's top-level code, before any handler ran. */
  readonly isTopLevel?: boolean;
};

/**
 * A learner's code can catch a failure, and throw whatever it likes. So a failure is an empty token, and only this record
 * says what it means. It isn't an Error, because shrinking throws thousands, and their stack traces would be slow.
 */
const problems = new WeakMap<object, Problem>();

export function failure(problem: Problem): object {
  const token = {};
  problems.set(token, problem);
  return token;
}

/** Returns undefined for anything that the checker didn't make. */
export function problemIn(thrown: unknown): Problem | undefined {
  return problems.get(thrown as object);
}

export function fail(kind: Problem["kind"], code: string, fields: Fields = {}): never {
  throw failure({ kind, code, fields });
}

/** The first of these catalog keys that exists is the headline. */
export function headlineKeys({ kind, code, fields, isTopLevel }: Problem): readonly string[] {
  const key = `build.${kind}.${code}`;
  return [
    ...(isTopLevel ? [`${key}.topLevel`] : []),
    ...(fields["typo"] ? [`${key}.${fields["typo"]}`] : []),
    // The judge may compare a server with its own past.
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

/** Thrown to end a script without a verdict. It is never thrown through a learner's code, which therefore can't get it. */
export const stop = Symbol("stop");

/** Returns undefined only if the script reached its end, or the checker stopped it. */
export function attempt(script: () => void): Problem | undefined {
  try {
    script();
  } catch (thrown) {
    const problem = problemIn(thrown);
    if (problem) return problem;
    if (thrown !== stop) throw thrown;
  }
  return undefined;
}
