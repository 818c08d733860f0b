import assert from "node:assert/strict";
import test from "node:test";
import { edited, ours, verdictOf } from "../testkit/build-fixtures";
import { en, zh } from "../words/catalogue";
import { translator } from "../words/i18n";
import { Service } from "./engine/service";
import { headline } from "./story";

const problemOf = (source: string) => new Service().answer({ do: "check", source, stage: 1, last: undefined }).problem;

const ask = 'server.send("S2", { type: "RequestVote", term: 1';

for (const [body, code, line] of [
  ["for (;;);", "endless", 2],
  ["again: do continue again; while (true)", "endless", 2],
  ["try { while (true) {} } catch {}", "endless", 2],
  ["const f = (n) => n && f(n - 1) + f(n - 1); f(60)", "endless", 2],
  ["const f = () => f() + 1; f()", "endless", 2],
  ["server.log[one()].term", "exception", 2],
  ["const m = {\nterm: server.log[1].term }", "exception", 3],
  ["throw null", "exception", 2],
  ["votes = 1", "exception", 2],
  ["fetch(1)", "unavailable", 2],
  ["Math.votes = 1", "builtIn", 2],
  ["setTimeout(one)", "noTimers", 2],
  [`for (;;) ${ask} })`, "manySends", 2],
  [`${ask}, server })`, "notData", 2],
  [`const a = []; a.push(a); ${ask}, a })`, "tooLarge", 2],
  [`${ask} + undefined })`, "needsInteger", 2],
  ["server.send(server.id, {})", "notPeer", 2],
  ['server.send("S2")', "needsType", 2],
  ['server.send("S2", { type: "AppendEntries", term: 1, entries: [1] })', "needsEntries", 2],
  ["server.save()", "needsObject", 2],
  ['server.apply("a")', "needsCount", 2],
  ['server.role = "Leader"', "needsRole"],
  ["server.log = []", "needsLog"],
  ["server.log[2] = { term: 0 }", "needsEntry"],
  ["server.log.length = 1e9", "longLog"],
] as const) {
  test(`${body} is an error that names its handler`, () => {
    const problem = problemOf(`function onElectionTimeout(server) {\n${body}\n}\nfunction one() {\nreturn 1;\n}`);
    assert.ok(problem);
    assert.deepEqual([problem.code, problem.line], [code, line]);
    for (const words of [translator(en, "en"), translator(zh, "zh")]) {
      assert.match(headline(problem, words), /onElectionTimeout/);
      assert.doesNotMatch(headline(problem, words), /\{\w+\}/);
    }
  });
}

test("a file may export its handlers for Node.js", () => {
  const code = "function onElectionTimeout() { throw 7 }";
  for (const line of ["module.exports = { onElectionTimeout }", "exports.a = onElectionTimeout;"])
    assert.deepEqual(problemOf(`${code}\n${line}`), problemOf(code));
});

test("an error in the top-level code blames no handler", () => {
  for (const source of [
    "module.exports = { onStart() {} }",
    "setTimeout(1)",
    "server.id",
    "for (;;);",
    "Math.votes = 1",
  ]) {
    const problem = problemOf(`function onStart() {}\n${source}`);
    assert.equal(problem?.line, 2);
    for (const words of [translator(en, "en"), translator(zh, "zh")])
      assert.doesNotMatch(headline(problem, words), /onStart|\{\w+\}/, source);
  }
  const problem = problemOf("function onStart() { module.exports = {} }");
  assert.match((problem && headline(problem, translator(en, "en"))) ?? "", /onStart/);
});

test("a file that can't run is refused, at its line if it has one", () => {
  for (const [source, code, line] of [
    ["\n\nlet x = ;", "syntax", 3],
    ["function onStart() {}\nfunction onStart() {}", "syntax", 2],
    ["\nasync function onStart() {}", "unsupported", 2],
    ['import("x")', "unsupported", 1],
    ["// Raft Playground API 2", "newerAPI"],
    [" ".repeat(100_001), "tooLong"],
  ] as const) {
    assert.deepEqual([problemOf(source)?.code, problemOf(source)?.line], [code, line]);
  }
});

test("a syntax error names a stray brace or punctuation mark only if that is the mistake", () => {
  for (const [source, wanted] of [
    ["function onStart() {\n}\n}", /has no opening brace/],
    ["function onStart() {\nif (1) {\n} // end", /closing brace is missing/],
    ["let role = “leader”;", /`“` isn't ASCII punctuation. Replace it with `"`/],
    ["let term = 1；", /`；` isn't ASCII punctuation. Replace it with `;`/],
    ["function onStart() { let x = }", /Unexpected token/],
    ["function onStart(", /Unexpected token/],
  ] as const) {
    const problem = problemOf(source) ?? assert.fail(source);
    assert.match(headline(problem, translator(en, "en")), wanted);
    assert.doesNotMatch(headline(problem, translator(zh, "zh")), /\{\w+\}/);
  }
});

test("a call says whether the file lacks its handler", () => {
  const plan = { stage: 1, size: 3, seed: 1, moves: [], calms: false };
  const actions = [{ at: 0, command: { do: "timeout", server: "S1" } }] as const;
  for (const source of ["", "function onElectionTimeout() {}", "const onElectionTimeout = (_, {}) => 0;"]) {
    const { run } = new Service().answer({ do: "replay", source, plan, actions });
    const call = run?.steps.filter((step) => "handler" in step).find(({ handler }) => handler === "onElectionTimeout");
    assert.equal(call?.isMissing, source === "");
  }
});

test("requests that multiply are a flood", () => {
  const source = edited("const peer = reply.from;", "const peer = reply.from; onHeartbeatTimeout(server);");
  assert.equal(verdictOf(source).problem?.code, "flood");
});

function logsOf(source: string): string[] {
  const plan = { stage: 8, size: 3, seed: 1, moves: [], calms: false };
  const actions = [{ at: 0, command: { do: "restart", server: "S1" } }] as const;
  const { run, problem } = new Service().answer({ do: "replay", source, plan, actions });
  assert.equal(problem ?? run?.problem, undefined);
  return run?.steps.flatMap((step) => ("logs" in step ? step.logs : [])) ?? [];
}

test("instrumented code means the same", () => {
  const source = `const f = (x) => ({ x }), g = (a) => (b) => a + b, out = []
    ;[1].map((n) => out.push(f(n).x, g(1)(2), f?.(2).x))
    rows: for (let i = 0; i < 2; i++) for (const j of [0, 1]) if (j) continue rows; else if (i) out.push("i"); else out.push("o")
    switch (f(1).x) { case 1: out.push("one"); default: out.push("more") }
    class A { static n = f(4).x; m() {return(f)(5).x} }
    function* h() { yield 6 }
    console.log("%s %d", out.join(), A.n, new A().m(), ...h()) // the end`;
  assert.equal(logsOf(source)[0], "1,3,2,o,i,one,more 4 5 6");
});

test("each start has fresh variables, and only a copy of what was saved survives", () => {
  const source = `let starts = globalThis.starts ?? 0;
    globalThis.starts = 1;
    function onStart(server, saved) {
      console.log(++starts, server.own, saved);
      server.save(server.own = [1]);
      server.own.push(2);
    }`;
  assert.deepEqual(logsOf(source), [...Array(3).fill("1 undefined null"), "1 undefined [1]"]);
});

test("a receiver can't change the sender's objects", () => {
  const logs = logsOf(`const box = { n: 0 };
    function onElectionTimeout(server) { server.send(server.peers[0], { type: "AppendEntries", term: 0, box }); }
    function onAppendEntries(server, request) { request.box.n++; return { term: 0, success: true }; }
    function onAppendEntriesReply(server, reply, request) { console.log(box.n, request.box.n); }`);
  assert.deepEqual([...new Set(logs)], ["0 0"]);
});

test("time and random numbers come from the run", () => {
  const source = edited(
    "server.currentTerm += 1;",
    "server.currentTerm++; console.log(Date.now(), Math.random());",
    ours(1),
  );
  const logs = logsOf(source);
  assert.deepEqual(logsOf(source), logs);
  assert.match(logs[0] ?? "", /^\d{3} 0\.\d+$/);
  assert.equal(new Set(logs.map((line) => line.split(" ")[1])).size, logs.length);
});
