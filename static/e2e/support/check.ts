// Checks with the same start share a test, because loading a page costs more than most checks do.

// A process runs one test at a time.
let current: string | undefined;

/** Starts the next check of a test. If the test fails from here on, the failure has this name. */
export function check(name: string): void {
  current = name;
}

/** Runs a test, and adds the name of the last check that it started to its failure. */
export async function namingChecks(test: () => Promise<void>): Promise<void> {
  current = undefined;
  try {
    await test();
  } catch (cause) {
    if (current === undefined) throw cause;
    throw new Error(`failed in or after the check "${current}"`, { cause });
  }
}
