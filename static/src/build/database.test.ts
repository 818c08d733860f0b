import assert from "node:assert/strict";
import test from "node:test";

import { isWrong } from "../run/answers";
import { reduce } from "../run/reducer";
import { edited, leftovers, ours, readIndex, rewritten, verdictOf } from "../testkit/build-fixtures";
import { isShort } from "../testkit/short";
import { type Command, checkFrame, type Event } from "../wire/protocol";
import { en } from "../words/catalogue";
import { translator } from "../words/i18n";
import { randomRun } from "./engine/check";
import { isClientMessage } from "./engine/client-picture";
import { measure, metricNames, reached } from "./engine/metrics";
import { stormPlan } from "./engine/plan";
import { Program } from "./engine/program";
import { type Replay, replay } from "./engine/replay";
import { stubsFor } from "./solution";
import { headline, story } from "./story";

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

const finalState = (run: Replay) => run.events.reduce(reduce, run.state);
const valuesOf = (run: Replay) => finalState(run).servers.map(({ machine }) => machine["x"]);
const resultsOf = (run: Replay) =>
  finalState(run).operations.map(
    ({ client, op, value, outcome, result }) => `${client} ${op} ${result ?? value} ${outcome}`,
  );

test("the picture has the clients and the values that the code stored, and the story leaves out routine steps", () => {
  const repeats = edited("seq > (", "seq >= (", ours(10));
  const inMap = `const db = new Map();${rewritten(repeats, "server.data[key] = value", "db.set(key, value)", "server.data[key]", "db.get(key)")}`;
  for (const source of [repeats, inMap]) {
    const run = replay(new Program(source), verdictOf(source, 10).plan ?? assert.fail());
    assert.equal(checkFrame({ kind: "events", epoch: "", seq: 1, now: run.end, events: run.events }).kind, "events");
    assert.deepEqual(resultsOf(run), ["Ann write 1 ok", "Bo read 1 ok", "Bo write 2 ok", "Cy read 1 ok"]);
    assert.deepEqual(valuesOf(run), ["1", "1", "1"]);
    const others = story(run, english).filter(({ text }) => !/Ann|Bo|Cy/.test(text));
    assert.deepEqual(
      others.map(({ text }) => /became the leader/.test(text)),
      [true],
    );
  }
});

test("a step lists only what it changed", () => {
  const plan = { stage: 10, size: 3, seed: 0, scenario: "several-clients", moves: [], calms: false };
  const calls = replay(new Program(ours(10)), plan).steps.filter((step) => "handler" in step);
  const [added, saved, ...sent] = calls.filter(({ handler }) => handler === "onWrite")[1]?.effects ?? [];
  assert.equal(added, 'log[2]: {term: 1, request: {client: "Ann", seq: 2, key: "x", value: 2}}');
  assert.equal(saved, 'save({currentTerm: 1, votedFor: "S1", log: …})');
  assert.match(sent.join("\n"), /^send\(.*\) → S2, S3$/);
  assert.ok(calls.some(({ effects }) => effects.includes("data.x: 1 → 2")));
});

test("the learner writes, reads, crashes and splits their database, and only a stage-9 database reads stale data", () => {
  const [write, read] = [
    { do: "write", key: "x", value: "" },
    { do: "read", key: "x" },
  ] as const;
  const played = (stage: number, commands: readonly Command[]): Replay => {
    const actions = [{ do: "timeout", server: "S1" } as const, ...commands].map((command, i) => ({
      at: i * 600_000,
      command,
    }));
    return replay(new Program(ours(stage)), { stage, size: 5, seed: 2, moves: [], calms: false }, actions);
  };
  const split: Command[] = [
    write,
    {
      do: "partition",
      groups: [
        ["S1", "S2"],
        ["S3", "S4", "S5"],
      ],
    },
    write,
    { ...read, to: "S1" },
  ];
  const stale = played(9, split);
  assert.equal(stale.problem?.code, "staleAfterWrite");
  const last = finalState(stale);
  assert.deepEqual(
    last.operations.map((one) => isWrong(one, last)),
    [false, false, true],
  );
  const run = played(10, split);
  assert.deepEqual(resultsOf(run), ["Ann write 1 ok", "Ann write 2 ok", "Bo read 2 ok"]);
  assert.deepEqual(valuesOf(run), ["1", "1", "2", "2", "2"]);
  const crashed = played(10, [
    { do: "crash", server: "S1" },
    { ...write, to: "S1" },
    read,
    { do: "restart", server: "S1" },
  ]);
  assert.deepEqual(resultsOf(crashed), ["Ann write 1 ok", "Bo read 1 ok"]);
  assert.deepEqual(valuesOf(crashed), ["1", "1", "1", "1", "1"]);
  const stuck = played(10, [
    ...["S1", "S2", "S3"].map((server) => ({ do: "crash", server }) as const),
    write,
    write,
    read,
    read,
  ]);
  assert.match(
    story(stuck, english)
      .map(({ text }) => text)
      .join(),
    /All three clients were still waiting/,
  );
});

for (const [name, source] of Object.entries(leftovers)) {
  test(`a database that ${name} fails in a scenario, and in the random runs alone`, () => {
    assert.equal(verdictOf(source, 10, 0).problem?.kind, "safety");
    const program = new Program(source);
    const seeds = Array.from({ length: 150 }, (_, seed) => seed + 1);
    assert.ok(seeds.some((seed) => randomRun(program, 10, "reigns", seed)?.problem.kind === "safety"));
  });
}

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
  test(`a database that ${name} passes`, { skip: isShort }, () => {
    for (const stage of [9, 10]) assert.equal(verdictOf(source, stage, 0.15).problem, undefined);
  });
}

test("the storm's counts are those of the run that is shown", { skip: isShort }, () => {
  for (const stage of [8, 10]) {
    const program = new Program(readIndex);
    const { events, steps, problem } = replay(program, stormPlan(stage));
    const isOfClient = (event: Event): boolean =>
      (event.kind === "sent" && isClientMessage(event.message.id)) ||
      (event.kind === "lost" && isClientMessage(event.message));
    const count = (kind: string): number => events.filter((event) => event.kind === kind && !isOfClient(event)).length;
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

const waiting = edited("persist(server);\n  onHeartbeatTimeout(server);", "persist(server);");

/** The tips for messages and for time to commit both lead to this code. */
const batching = rewritten(
  ours(),
  "function onHeartbeatTimeout(server) {\n  for (const peer of server.peers) {",
  `function sendNew(server) {
    const isReady = (peer) => server.matchIndex[peer] >= server.sent[peer] && lastIndex(server) > server.sent[peer];
    onHeartbeatTimeout(server, server.peers.filter(isReady));
  }
  function onHeartbeatTimeout(server, peers = server.peers) {
    for (const peer of peers) { (server.sent ??= {})[peer] = lastIndex(server);`,
  "persist(server);\n  onHeartbeatTimeout(server);",
  "persist(server); sendNew(server);",
  "const copies",
  "sendNew(server); const copies",
);

const withFastBackup = (source: string): string =>
  rewritten(
    source,
    "    return { term, success: false }",
    "return { term, success: false, first: server.log.findIndex((one) => one.term === server.log[index]?.term) }",
    "+ 1, request.prevLogIndex)",
    "+ 1, reply.first)",
  );

function reachedBy(source: string): readonly string[] {
  const metrics = measure(new Program(source), 8);
  return metricNames.filter((name) => reached(metrics, name));
}

test("each tip reaches its target, and waiting for heartbeats reaches none", { skip: isShort }, () => {
  const { messages = 0, latency, repair } = measure(new Program(ours()), 8);
  // Each command takes four requests, four replies and one round trip, and each conflicting entry one rejection.
  assert.deepEqual([Math.floor(messages), latency, repair], [8, 20, 131]);
  assert.deepEqual(reachedBy(ours()), ["latency"]);
  assert.deepEqual(reachedBy(waiting), []);
  assert.deepEqual(reachedBy(batching), ["messages", "latency"]);
  assert.deepEqual(reachedBy(withFastBackup(ours())), ["latency", "repair"]);
  assert.deepEqual(reachedBy(withFastBackup(batching)), metricNames);
  assert.ok(verdictOf(withFastBackup(batching), 8, 0.1).pass);
});
