// Node's test function, which also reports each duration for `make test-times`, and divides the tests in two: SMOKE=only runs those
// with @smoke in their name (`make test`), and SMOKE=skip runs all the others.

import { appendFile } from "node:fs/promises";
import { test as nodeTest, type TestContext, type TestOptions } from "node:test";
import { namingChecks } from "./check";

type Body = (t: TestContext) => Promise<void>;

export function test(name: string, ...rest: [Body] | [TestOptions, Body]): void {
  if (process.env["SMOKE"] === (name.includes("@smoke") ? "skip" : "only")) return;
  const [options, body] = rest.length === 1 ? [{}, rest[0]] : rest;
  const times = process.env["PLAYGROUND_TIMES"];
  const file = times && /e2e\/[\w-]+\.test\.ts/.exec(new Error().stack ?? "")?.[0];
  void nodeTest(name, options, async (t) => {
    const start = performance.now();
    await namingChecks(() => body(t));
    if (times) await appendFile(times, `${file} ${(performance.now() - start) / 1000}\n`);
  });
}
