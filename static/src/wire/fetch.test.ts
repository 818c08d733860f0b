import assert from "node:assert/strict";
import test, { type TestContext } from "node:test";

import { fetch } from "./fetch";

function refusal(code: string, seconds = "2", status = 503): Response {
  return new Response(JSON.stringify({ code }), { status, headers: { "Retry-After": seconds } });
}

/** Sends a request to a server that gives these responses and then succeeds. Returns the final body and the waits. */
async function send(t: TestContext, method: string, responses: Response[]): Promise<[string, number[]]> {
  const waits: number[] = [];
  globalThis.dispatchEvent = () => true;
  const mocks = [
    t.mock.method(Math, "random", () => 0.5),
    t.mock.method(globalThis, "fetch", async () => responses.shift() ?? new Response("done")),
    t.mock.method(globalThis, "setTimeout", (resume: () => void, ms: number) => waits.push(ms) && resume()),
  ];
  const response = await fetch("/path", { method });
  for (const { mock } of mocks) mock.restore();
  return [await response.text(), waits];
}

test("an overloaded server is asked again after the time that it names, plus jitter", async (t) => {
  for (const code of ["crowded", "memory", "busy", "replays", "gradingBusy"])
    assert.deepEqual(await send(t, "POST", [refusal(code), refusal(code, "4")]), ["done", [3000, 6000]]);
});

test("only a read is repeated after a failure that may have had an effect", async (t) => {
  assert.deepEqual(await send(t, "GET", [refusal("storageUnavailable")]), ["done", [3000]]);
  assert.deepEqual(await send(t, "POST", [refusal("storageUnavailable")]), ['{"code":"storageUnavailable"}', []]);
});

test("the caller gets a refusal that is final, far off or persistent", async (t) => {
  for (const response of [refusal("busy", ""), refusal("busy", "600"), refusal("busy", "2", 404)])
    assert.deepEqual(await send(t, "GET", [response]), ['{"code":"busy"}', []]);
  const always = Array.from({ length: 20 }, () => refusal("busy"));
  assert.deepEqual(await send(t, "GET", always), ['{"code":"busy"}', Array(8).fill(3000)]);
});
