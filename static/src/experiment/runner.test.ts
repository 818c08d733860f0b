import assert from "node:assert/strict";
import test, { type TestContext } from "node:test";
import type { Result } from "./api";
import { Runner } from "./runner";

/** Returns a runner whose requests finish at once, the queries it has sent, and a function that lets time pass. */
function setUp(t: TestContext) {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const sent: string[] = [];
  async function* source(query: string): AsyncGenerator<Result> {
    sent.push(query);
    yield { query, runs: [], total: 0, groups: [], sentence: "" };
  }
  const wait = async (): Promise<void> => {
    t.mock.timers.tick(1000);
    await new Promise(setImmediate);
  };
  return { runner: new Runner(source, () => {}), sent, wait };
}

test("a fast drag sends only its first and last positions", async (t) => {
  const { runner, sent, wait } = setUp(t);
  for (const query of ["a=1", "a=2", "a=3", "a=4"]) runner.run(query);
  await wait();
  assert.deepEqual([sent, runner.current?.query, runner.state], [["a=1", "a=4"], "a=4", "done"]);
});

test("the kept result lasts through a drag, and isn't shown next to itself", async (t) => {
  const { runner, wait } = setUp(t);
  runner.run("a=1");
  await wait();
  runner.keep();
  const previous = [];
  for (const query of ["a=2", "a=3", "a=1"]) {
    runner.run(query);
    await wait();
    previous.push(runner.previous?.query);
  }
  assert.deepEqual(previous, ["a=1", "a=1", undefined]);
});
