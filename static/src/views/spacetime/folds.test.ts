// The folded timeline of every golden run: its axis, its bands and its words, against the run's own events.

import assert from "node:assert/strict";
import test from "node:test";

import { golden, goldens } from "../../run/goldens";
import type { Event, State } from "../../wire/protocol";
import { en } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { captionsOf } from "./captions";
import { Chart } from "./chart";
import type { Election } from "./elections";
import { Folds } from "./folds";
import { gutter, heightOf, picture } from "./picture";

const wording = { words: translator(en, "en"), widthOf: (text: string) => 7 * text.length };

function run(name: string) {
  const lines = golden(name);
  const events = lines.flatMap((line) =>
    "event" in line && line.event.kind !== "unknown" ? (line.event as Event) : [],
  );
  const chart = new Chart((lines[0] as { state: State }).state, (events[0]?.seq ?? 1) - 1);
  return { chart, events, end: events.at(-1)?.at ?? 0 };
}

/** The whole run at the usual zoom, in a window that is wide enough for it. */
function drawn(name: string) {
  const { chart, events, end } = run(name);
  for (const event of events) chart.add(event);
  const { position } = chart.folds.axis(end);
  const [start, span] = [position(0) - chart.folds.hop, position(end) - position(0) + 5 * chart.folds.hop];
  const size = { width: gutter + (44 * span) / chart.folds.hop, height: Math.max(190, heightOf(chart)) };
  const made = picture(chart, { start, span, follows: false }, size, "folded", end);
  return { events, made, captions: captionsOf(made, wording, Infinity) };
}

test("what is drawn holds still while the run goes on, and a position leads back to its instant", () => {
  for (const name of goldens) {
    const { chart, events, end } = run(name);
    const places = new Map<number, number>();
    const elections = new Set<Election>();
    for (const event of events) {
      chart.add(event);
      const { start, fan, election } = chart.talk.last ?? {};
      if (election) elections.add(election);
      // An election that may yet be folded or unfolded is the exception.
      const mayMove = election?.state === "folded" || [...elections].some(({ state }) => state === "tentative");
      if (fan && !mayMove && start === event.at) places.set(start, chart.folds.axis(start).position(start));
    }
    const { position, instant } = chart.folds.axis(end);
    for (const [at, place] of places) assert.ok(Math.abs(position(at) - place) < 0.01, `${name} at ${at}`);
    for (let at = 0; at < end; at += 997) {
      assert.ok(position(at) < position(at + 997), `${name} at ${at}`);
      assert.ok(Math.abs(instant(position(at)) - at) < 0.01, `${name} at ${at}`);
    }
  }
});

test("a band hides no news but failed elections, and says truly whether it held heartbeats", () => {
  const news = /^(role|vote|crashed|restarted|frozen|thawed|invoke|return|network|link|truncate|violation)$/;
  let bands = 0;
  for (const name of goldens) {
    const { events, made } = drawn(name);
    for (const { fold } of made.bands) {
      const inside = events.filter(({ at }) => at > fold.start && at < fold.end);
      const rounds = inside.flatMap((one) =>
        one.kind === "sent" && !/Reply|Accepted|Vote/.test(one.message.type) ? one.at : [],
      );
      const isInVain = (one: Event): boolean =>
        one.kind === "vote" || (one.kind === "role" && one.to !== "leader" && one.from !== "leader");
      assert.deepEqual(
        inside.filter((one) => news.test(one.kind) && !(fold.failed && isInVain(one))),
        [],
        name,
      );
      assert.equal(fold.beats, new Set(rounds).size, `${name} from ${fold.start}`);
      bands++;
    }
  }
  assert.ok(bands > 50, `${bands} bands`);
});

test("no two captions overlap, and each says what the run recorded", () => {
  for (const name of goldens) {
    const { events, made, captions } = drawn(name);
    for (const [i, a] of captions.entries()) {
      for (const b of captions.slice(i + 1))
        assert.ok(a.right <= b.left || b.right <= a.left || Math.abs(a.y - b.y) >= 12, `${name}: ${a.text}, ${b.text}`);
      const server = made.lanes.find(({ y }) => y === a.y)?.name;
      const own = events.filter((one) => "server" in one && one.server === server);
      const [, write, fate] = /^(\w+=\w+) (committed|overwritten)$/.exec(a.text) ?? [];
      const isWrite = (data?: { key?: string; value?: string }) => `${data?.key}=${data?.value}` === write;
      const mark = made.marks.find(({ x, y, isEdge }) => x === a.since && y === a.y && !isEdge)?.mark;
      const then = own.filter(({ at }) => at === mark?.start);
      if (fate === "committed")
        assert.ok(
          then.some((one) => one.kind === "apply" && isWrite(one.data)),
          `${name}: ${a.text}`,
        );
      if (fate === "overwritten") {
        const from = then.find((one) => one.kind === "truncate")?.fromIndex ?? Infinity;
        const held = own.flatMap((one) => (one.kind === "append" && one.seq < (mark?.seq ?? 0) ? one.entries : []));
        assert.ok(
          held.some(({ index, data }) => index >= from && isWrite(data)),
          `${name}: ${a.text}`,
        );
      }
    }
  }
});

test("a failover reads as in a textbook, with one word for each fan", () => {
  const { captions, events } = drawn("crash.ndjson");
  const texts = captions.map(({ text }) => text);
  for (const text of ["vote?", "I won", "leader, term 1", "crashed", "leader, term 2"])
    assert.ok(texts.includes(text), `${text} in ${texts}`);
  const candidacies = events.filter((one) => one.kind === "role" && one.to === "candidate");
  assert.ok(texts.filter((text) => text.startsWith("vote?")).length <= candidacies.length);
});

test("competing candidates have their counts on the lanes", () => {
  const { chart } = run("election.ndjson");
  let seq = 0;
  const add = (event: object) => chart.add({ ...event, seq: ++seq } as Event);
  for (const [server, voter] of [
    ["S1", "S2"],
    ["S3", undefined],
  ] as const) {
    add({ kind: "term", at: 1000, server, from: 0, to: 1 });
    add({ kind: "role", at: 1000, server, from: "follower", to: "candidate", term: 1 });
    add({
      kind: "sent",
      at: 1000,
      message: { id: seq, type: "RequestVote", from: server, to: "S2", term: 1 },
      arrives: 16_000,
    });
    add({ kind: "tally", at: 1000, server, peer: server, granted: true, votes: [server], voters: 5 });
    if (voter) add({ kind: "tally", at: 1000, server, peer: voter, granted: true, votes: [server, voter], voters: 5 });
  }
  const made = picture(
    chart,
    { start: 0, span: 200_000, follows: false },
    { width: 800, height: 190 },
    "folded",
    150_000,
  );
  const all = chart.servers.length;
  assert.deepEqual(
    captionsOf(made, wording, Infinity).map(({ text }) => text),
    ["2 of 5 votes", `1 of ${all} votes`, "vote?", "vote?"],
  );
});

test("a repair in manual mode shows its reply, and an earlier leader's no-op doesn't claim a win", () => {
  const { chart } = run("election.ndjson");
  const append = { type: "AppendEntries", from: "S1", to: "S2", term: 3, prevLogIndex: 1, prevLogTerm: 1 };
  const messages = [
    { ...append, entries: [{ index: 2, term: 2, type: "noop" }] },
    { type: "AppendEntriesReply", from: "S2", to: "S1", term: 3, success: true, matchIndex: 2 },
  ];
  for (const [id, message] of messages.entries()) {
    const at = 1000 + 30_000 * id;
    chart.add({ kind: "sent", at, seq: 2 * id + 1, message: { ...message, id } } as Event);
    chart.add({ kind: "delivered", at: at + 25_000, seq: 2 * id + 2, message: id } as Event);
  }
  const size = { width: 800, height: 190 };
  const made = picture(chart, { start: 0, span: 100_000, follows: false }, size, "folded", 60_000);
  assert.deepEqual(
    captionsOf(made, wording, Infinity).map(({ text }) => text),
    ["no-op", "saved"],
  );
});

test("a wipe isn't hidden by its crash, nor a second cut by the first", () => {
  const { chart } = run("election.ndjson");
  const hardState = { currentTerm: 0 };
  const events = [
    { kind: "link", at: 1000, from: "S1", to: "S2", both: true, reason: "cut" },
    { kind: "link", at: 1000, from: "S1", to: "S3", both: true, reason: "cut" },
    { kind: "crashed", at: 1000, server: "S2", hardState, lastIndex: 0 },
    { kind: "wiped", at: 1000, server: "S2" },
  ];
  for (const [i, event] of events.entries()) chart.add({ ...event, seq: i + 1 } as Event);
  const made = picture(chart, { start: 0, span: 200_000, follows: false }, { width: 800, height: 190 }, "folded", 2000);
  assert.deepEqual(
    captionsOf(made, wording, Infinity).map(({ text }) => text),
    ["link S1–S2 cut, and 1 more", "S2 loses its disk"],
  );
});

test("positions stay when old folds are forgotten", () => {
  const folds = new Folds(0, 15_000);
  for (let at = 200_000; at <= 2_000_000; at += 200_000) folds.busy(at);
  const before = folds.axis(2_000_000).position(1_600_000);
  folds.drop(1_500_000);
  assert.equal(folds.axis(2_000_000).position(1_600_000), before);
  assert.equal(folds.axis(2_000_000).between(0, Infinity).length, 4);
});
