import assert from "node:assert/strict";
import test from "node:test";

import { en } from "../words/catalogue";
import { translator } from "../words/i18n";
import { measure } from "./engine/metrics";
import { stormPlan } from "./engine/plan";
import { Program } from "./engine/program";
import { replay } from "./engine/replay";
import { edited, ours, readIndex, rewritten, verdictOf } from "./fixtures";
import { stubsFor } from "./solution";
import { headline } from "./story";

const english = translator(en, "en");

test("a failure is told from the clients' side", () => {
  for (const [source, text] of [
    [ours(9), /^Ann wrote x = 2 and was told OK. Then Bo read x = 1.$/],
    [ours(8) + stubsFor(9, ours(8), english), /never got an answer/],
    [edited("server.data[key])", "server.data.x)", ours(10)), /Bo read y = 1, but nobody wrote/],
    [edited('"OK"', "true", ours(10)), /Ann's write with `true`/],
    [edited("server.data[key])", '"OK")', ours(10)), /Bo's read with `"OK"`/],
    [edited('request, "OK"', 'client, "OK"', ours(10)), /needs a request/],
  ] as const)
    assert.match(headline(verdictOf(source, 10).problem ?? assert.fail(), english), text);
});

const variants = {
  "checks with a majority": readIndex,
  "stores requests as JSON": rewritten(
    ours(10),
    "request });",
    "json: JSON.stringify(request) });",
    "{ request } = server.log[server.lastApplied]",
    'request = JSON.parse(server.log[server.lastApplied].json ?? "null")',
  ),
  "answers a known retry at once": edited(
    "  propose(",
    'if (request.seq <= server.lastSeq[request.client]) server.respond(request, "OK"); else propose(',
    ours(10),
  ),
};

for (const [name, source] of Object.entries(variants)) {
  test(`a database that ${name} passes`, () => {
    for (const stage of [9, 10]) assert.equal(verdictOf(source, stage, 0.15).problem, undefined);
  });
}

test("the storm's counts are those of the run that is shown", () => {
  for (const stage of [8, 10]) {
    const program = new Program(readIndex);
    const { events, steps, problem } = replay(program, stormPlan(stage));
    const count = (kind: string): number => events.filter((event) => event.kind === kind).length;
    const answers = steps.flatMap((step) => ("answers" in step ? step.answers : [])).filter(({ isLost }) => !isLost);
    const applied = new Set(events.flatMap((event) => (event.kind === "apply" && event.data ? [event.index] : [])));
    assert.equal(problem, undefined);
    assert.deepEqual(measure(program, stage).storm, {
      sent: count("sent"),
      lost: count("lost"),
      crashes: count("crashed"),
      partitions: events.filter((event) => event.kind === "network" && event.reason === "partition").length,
      elections: events.filter((event) => event.kind === "role" && event.to === "leader").length,
      done: stage === 10 ? answers.length : applied.size,
    });
  }
});

test("the metrics reward batching and fast backup, and show what waiting for a heartbeat costs", () => {
  const tuned = rewritten(
    ours(),
    "persist(server);\n  onHeartbeatTimeout(server);",
    "persist(server);",
    "    return { term, success: false }",
    "return { term, success: false, first: server.log.findIndex((one) => one.term === server.log[index]?.term) }",
    "+ 1, request.prevLogIndex)",
    "+ 1, reply.first)",
  );
  const [plain, other] = [measure(new Program(ours()), 8), measure(new Program(tuned), 8)];
  // Each command takes four requests and four replies, and each conflicting entry one rejection.
  assert.deepEqual([Math.floor(plain.messages ?? 0), plain.repair, other.repair], [8, 131, 2]);
  assert.ok(Number(other.messages) < 1.5);
  assert.ok(Number(plain.recovery) > 150 && Number(plain.recovery) < Number(other.recovery));
});
