import assert from "node:assert/strict";
import test from "node:test";
import { Lab, reportOf } from "../testkit/lab-traces";
import { isShort } from "../testkit/short";
import { sampleOf } from "./fixtures";
import { Reader } from "./reader";

const summed = (text: string): readonly string[] =>
  reportOf(text).entries.map(({ name, result, check, servers, messages }) =>
    [name, result ?? "-", check, servers.length, ...messages].join(" | "),
  );

const good = (lab: Lab): Lab => lab.elect(0, 1).append(0, 1);
const twoLeaders = (lab: Lab): Lab => lab.elect(0, 1).say(1, { role: "leader" });

function read(text: string): Reader {
  const reader = new Reader({ send: () => undefined });
  reader.take(text);
  reader.end();
  return reader;
}

test("every test is listed with its result, whether or not it printed a trace", () => {
  const lab = good(new Lab().start("TestGood")).end("TestGood");
  lab.print("=== RUN   TestSkipped", "--- SKIP: TestSkipped (0.00s)");
  good(lab.start("TestFails")).end("TestFails", 'got {"server": 7}');
  twoLeaders(lab.start("TestLucky")).end("TestLucky");
  good(lab.start("TestPanics")).print("panic: boom", "exit status 2", "FAIL\traft\t1.2s");
  const want = [
    "TestGood | passed | clean | 3",
    "TestSkipped | skipped | unchecked | 0",
    'TestFails | failed | clean | 3 | raft_test.go:10: got {"server": 7}',
    "TestLucky | passed | findings | 3",
    "TestPanics | failed | clean | 3 | panic: boom",
  ];
  assert.deepEqual(summed(lab.text), want);
  assert.deepEqual(reportOf(lab.text).headline.fields, { n: 5, failing: 3, clean: 3, done: 5 });
  let name = "";
  const records = lab.lines.map((line) => {
    name = /^=== RUN +(\S+)/.exec(line)?.[1] ?? name;
    return JSON.stringify({ Action: "output", Package: "raft", Test: name, Output: `${line}\n` });
  });
  assert.deepEqual(summed(`${records.join("\n")}\n`), want, "go test -json");
});

test("without -v, a failure belongs to the lines before it", () => {
  const lab = good(new Lab().start().print("Test (3A): initial election ...")).print("  ... Passed --   3.0");
  good(lab.start().print("Test (3A): many elections ..."));
  lab.print("--- FAIL: TestManyElections3A (5.00s)", "    config.go:462: expected one leader, got none");
  good(lab.start().print("Test (3B): basic agreement ...")).print("2026/01/02 10:00:00 no good", "exit status 1");
  assert.deepEqual(summed(lab.text), [
    "initial election | passed | clean | 3",
    "TestManyElections3A | failed | clean | 3 | config.go:462: expected one leader, got none",
    "basic agreement | failed | clean | 3 | 2026/01/02 10:00:00 no good",
  ]);
});

test("any harness can report a result in the trace", () => {
  const lab = good(new Lab().start()).print('{"t": 1, "test": {"result": "failed", "message": "no reads"}}');
  assert.deepEqual(summed(lab.text), [" | failed | clean | 3 | no reads"]);
});

test("a performance finding is only a warning if its test passed", () => {
  const slow = (): Lab => {
    const lab = new Lab().start("TestSlow").elect(0, 1);
    lab.say(0, { log: Array(12).fill(1) });
    for (let prevLogIndex = 12; prevLogIndex > 2; prevLogIndex--) {
      lab.call("AppendEntries", 0, 1, { term: 1, prevLogIndex, prevLogTerm: 1, entries: [] }, { success: false });
    }
    return lab;
  };
  const verdict = ({ text }: Lab): unknown => {
    const { outcome, entries } = reportOf(text);
    return [outcome, entries[0]?.check, entries[0]?.findings[0]?.code];
  };
  assert.deepEqual(verdict(slow().end("TestSlow")), ["clean", "warnings", "slowBacktrack"]);
  assert.equal(reportOf(slow().end("TestSlow").text).headline.key, "ui.trace.verdict.warnings");
  assert.deepEqual(verdict(slow().end("TestSlow", "too slow")), ["failed", "findings", "unexplained"]);
  assert.deepEqual(verdict(slow()), ["failed", "findings", "slowBacktrack"]);
  const unsafe = slow().say(1, { role: "leader" }).end("TestSlow");
  assert.deepEqual(verdict(unsafe), ["failed", "findings", "slowBacktrack"]);
});

test("a field that is logged but never changes is not reported as missing", () => {
  const gaps = (lab: Lab): unknown => reportOf(lab.text).entries[0]?.gaps;
  const lab = new Lab().start("TestElection").elect(0, 1);
  assert.deepEqual(gaps(lab), ["noCommits", "noApplies"]);
  for (const server of [0, 1, 2]) lab.say(server, { commit: 0 });
  assert.deepEqual(gaps(lab), []);
  lab.say(0, { log: [1] }).append(0, 1, { entries: [1] }, { log: [1] });
  assert.deepEqual(gaps(lab.say(0, { commit: 1 })), ["noApplies"]);
});

test("a file with nothing to check is not clean", () => {
  for (const text of ["", "ok  \traft\t1.2s\n", "FAIL\traft [build failed]\nFAIL\n", new Lab().start().text]) {
    assert.equal(reportOf(text).outcome, "unchecked", text);
  }
  assert.equal(reportOf("--- FAIL: TestNoTrace (1.00s)\n").outcome, "failed");
});

test("the verdict is not clean before checking ends, and the page then moves to the first finding", {
  skip: isShort,
}, () => {
  const lab = new Lab().print("=== RUN   TestLong", ...sampleOf({ lines: 6_000 }), "--- PASS: TestLong (1.00s)");
  twoLeaders(lab.wait(100_000).start("TestLucky")).end("TestLucky");
  const [reader, steered] = [read(lab.text), read(lab.text)];
  for (const one of [reader, steered]) {
    one.work();
    one.show();
    assert.deepEqual([one.summary.verdict.outcome, one.summary.shown], ["checking", 0]);
    if (one === steered) one.drag(1000, true);
    while (!one.done) {
      assert.notEqual(one.summary.verdict.outcome, "clean");
      one.work();
    }
    one.show();
    assert.equal(one.summary.verdict.outcome, "failed");
  }
  assert.deepEqual([reader.summary.shown, steered.summary.shown], [1, 0]);
});

test("a clean run that was opened before checking ended moves on to its end", () => {
  let now = 0;
  const reader = new Reader({
    send: (frames) => {
      now = (frames.at(-1) as { now: number }).now;
    },
  });
  reader.take([...sampleOf({ lines: 6_000 })].join("\n"));
  reader.end();
  reader.work();
  reader.show();
  const early = now;
  while (!reader.done) reader.work();
  reader.show();
  assert.ok(early < now, `it stayed at ${early}`);
  assert.equal(now, reader.summary.end);
});

test("a failed test is opened, even if its trace shows nothing", () => {
  const lab = good(new Lab().start("TestGood")).end("TestGood");
  const reader = read(good(lab.start("TestBad")).end("TestBad", "no").text);
  reader.show();
  assert.equal(reader.summary.shown, 1);
});

test("what the previous test's servers still print is not part of the next test", () => {
  const lab = new Lab().start("TestFive", 5).elect(4, 7).print("--- PASS: TestFive (1.00s)", "=== RUN   TestThree");
  lab
    .say(0, { role: "leader", term: 1 })
    .start()
    .say(4, { send: { type: "AppendEntries", to: 3, term: 7 } });
  assert.deepEqual(summed(lab.elect(1, 1).text), ["TestFive | passed | clean | 5", "TestThree | - | clean | 3"]);

  const ticks = (from: number, ...servers: readonly number[]): string =>
    servers.map((server, i) => `0${from + 300 * i} TIMR S${server} tick\n`).join("");
  const sizes = (next: string): readonly number[] =>
    reportOf(`=== RUN   TestSeven\n${ticks(10_000, 0, 1, 2, 3, 4, 5, 6)}=== RUN   TestNext\n${next}`).entries.map(
      ({ servers }) => servers.length,
    );
  assert.deepEqual(sizes(ticks(20_000, 6, 0, 1, 2, 0, 1, 0, 1)), [7, 3]);
  assert.deepEqual(sizes(ticks(20_000, 3, 4, 0, 1, 2, 0, 1, 2)), [7, 3]);
  assert.deepEqual(sizes(ticks(20_000, 4, 6, 0, 1, 2, 3, 0, 1, 2, 3)), [7, 5]);
  assert.deepEqual(sizes(`${ticks(20_000, 3, 4, 0, 1, 2, 0, 1)}023000 LEAD S0 -> S4 heartbeat\n`), [7, 5]);
});

test("free text accuses nobody on a guess", () => {
  const text = `
000100 TERM S0 now in T1
000101 TERM S1 now in T1
000102 VOTE S2 Granting vote to S0 at T1
000103 VOTE S2 Not granting vote to S1 at T1
000104 LEAD S0 becoming leader
000900 LEAD S1 becoming leader
`;
  assert.deepEqual(reportOf(text).entries[0]?.findings, []);
  assert.equal(reportOf(text.replaceAll("leader", "leader at T1")).entries[0]?.findings[0]?.code, "twoLeaders");
});

test("the tester's messages and a dump of goroutines are not the program's own lines", () => {
  const own = (...text: readonly string[]): number | undefined => {
    const reader = read(good(new Lab().start("TestIt")).print(...text).text);
    while (!reader.done) reader.work();
    reader.show();
    return reader.output({ at: 0, search: "", hiddenTopics: [] })?.own;
  };
  const dump = ["panic: boom", "goroutine 1 [running]:", "raft.(*Raft).send(0x1)", "exit status 2"];
  assert.equal(own("2026/01/02 10:00:00 apply error: server 1 apply out of order 2", "labtrace: no log"), 0);
  assert.deepEqual([own(...dump), own("my line", ...dump)], [0, 1]);
});

test("the program's own lines are placed by server and time", () => {
  const lab = new Lab().print("=== RUN   TestIt", "000001 INFO S2 booting").start().wait(10).elect(0, 1);
  lab.print("2026/01/02 10:00:00 [1] got a heartbeat", "000200 VOTE S0 won", "the test waits").wait(10);
  const reader = read(lab.say(2, { note: "LOG2 saved" }).end("TestIt").text);
  while (!reader.done) reader.work();
  reader.show();
  const rows = (search: string, ...hiddenTopics: readonly string[]): unknown =>
    reader
      .output({ at: 0, search, hiddenTopics })
      ?.rows.map(({ at, server, topic, text }) => [Math.round(at / 10_000), server, topic, text].join("|"));
  assert.deepEqual(rows(""), [
    ...["0|||=== RUN   TestIt", "0|S2|INFO|booting", "1|S1||[1] got a heartbeat", "1|S0|VOTE|won"],
    ...["1|||the test waits", "2|S2|LOG2|saved", "2|||--- PASS: TestIt (0.00s)"],
  ]);
  assert.deepEqual(rows("O", "INFO", "LOG2"), ["1|S1||[1] got a heartbeat", "1|S0|VOTE|won"]);
  assert.equal(reader.summary.verdict.outcome, "clean");
});
