// For tests: `make test` sets SHORT, which works like Go's -short. Tests then try fewer seeds, and the longest are left to CI.

export const isShort: boolean = Boolean(process.env["SHORT"]);

/** Returns all cases of a test, or in a short run the first and every nth after it. */
export function fewer<T>(cases: readonly T[], nth: number): readonly T[] {
  return isShort ? cases.filter((_, i) => i % nth === 0) : cases;
}
