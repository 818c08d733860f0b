// What a reader must be able to tell from the timeline, in small runs and at several zooms.

import assert from "node:assert/strict";
import test from "node:test";

import { golden, goldens } from "../../run/goldens";
import type { Event, State } from "../../wire/protocol";
import { en } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { labelsIn } from "./canvas";
import { captionsOf } from "./captions";
import { Chart } from "./chart";
import { lineCutouts } from "./cutouts";
import { trueScale } from "./folds";
import { paint, paintArrow } from "./paint";
import { colours, type Palette } from "./palette";
import { barHeight, gutter, type Picture, picture } from "./picture";
import { initial, moved, xOf } from "./scale";

const writer = { words: translator(en, "en"), widthOf: (text: string) => 6 * text.length };
const baseOf = (name: string): State => (golden(name)[0] as { state: State }).state;

/** Five servers at the true scale, with one pixel for each millisecond. */
function draw(events: readonly object[], cuts: State["cuts"] = []): Picture {
  const base = baseOf("election.ndjson");
  const servers = ["S1", "S2", "S3", "S4", "S5"].map((server) => ({ ...base.servers[0], server }));
  const chart = new Chart({ ...base, servers, cuts } as State, 0);
  for (const [i, event] of events.entries()) chart.add({ ...event, seq: i + 1 } as Event);
  return picture(chart, initial, { width: gutter + 500, height: 190 }, "true", 500_000);
}

const election = [
  { kind: "term", at: 10_000, server: "S2", from: 0, to: 1 },
  { kind: "role", at: 10_000, server: "S2", from: "follower", to: "candidate", term: 1 },
  { kind: "tally", at: 10_000, server: "S2", votes: ["S2"], voters: 5 },
  { kind: "tally", at: 100_000, server: "S2", votes: ["S2", "S1"], voters: 5 },
  { kind: "tally", at: 200_000, server: "S2", votes: ["S2", "S1", "S3"], voters: 5 },
  { kind: "role", at: 200_000, server: "S2", from: "candidate", to: "leader", term: 1 },
];

/** Lists the calls of a canvas, each with the stroke color of that moment. */
function record(drawOn: (ctx: CanvasRenderingContext2D) => void): readonly string[] {
  const calls: string[] = [];
  const ctx = new Proxy(
    { strokeStyle: "" },
    {
      get:
        (target, name) =>
        (...values: unknown[]) => {
          calls.push(`${String(name)}(${values}) ${target.strokeStyle}`);
          return { width: 10 };
        },
    },
  );
  drawOn(ctx as CanvasRenderingContext2D);
  return calls;
}

const blackOnWhite = Object.fromEntries(
  colours.map((name) => [name, name === "surface" ? "white" : "black"]),
) as Palette;

test("at any zoom, each leader has a bar from its win on, and each text starts at what it names", () => {
  let named = 0;
  for (const name of goldens) {
    const events = golden(name).flatMap((line) => ("event" in line ? line.event : []));
    const chart = new Chart(baseOf(name), 0);
    for (const event of events) chart.add(event);
    const end = events.at(-1)?.at ?? 0;
    for (const timing of ["true", "folded"] as const) {
      const { position } = timing === "true" ? trueScale : chart.folds.axis(end);
      const scale = moved(initial, { kind: "fit", grows: true }, { first: position(0), last: position(end) });
      for (const width of [320, 900, 4000]) {
        const made = picture(chart, scale, { width: gutter + width, height: 190 }, timing, end);
        const captions = captionsOf(made, writer, end).filter(({ isOnArrow }) => !isOnArrow);
        for (const { text, since, left, color } of captions) {
          const mayFollowItsBar = color === "client";
          assert.ok(since < left && (mayFollowItsBar || left - since < 17), `${name}: ${text}`);
        }
        for (const win of events) {
          if (win.kind !== "role" || win.to !== "leader") continue;
          const x = xOf(scale, gutter, width, position(win.at));
          const led = made.bars.find(
            ({ server, bar, x1 }) => server === win.server && bar.look === "leader" && x1 === x,
          );
          assert.ok(led, `${name}: term ${win.term} at ${width} px`);
          const own = captions.find(({ y, since, box }) => y === led.y && since === x && box?.kind === "leader");
          if (own === undefined) continue;
          assert.match(own.text, new RegExp(`(term\\s|T)${win.term}$`), name);
          named++;
        }
      }
    }
  }
  assert.ok(named > 50, `${named} names`);
});

test("a candidate's bar counts only the votes up to the playhead", () => {
  const made = draw(election);
  const names = [0, 50_000, 199_999, 200_000].map((shown) => captionsOf(made, writer, shown)[0]?.text);
  assert.deepEqual(names, ["candidate", "1 of 5 votes", "2 of 5 votes", "candidate"]);
});

test("an arrow is painted over a leader's bar that it crosses, and stops at the edge of one that it reaches", () => {
  const sent = (id: number, to: string): object => {
    return { kind: "sent", at: 400_000, arrives: 420_000, message: { id, type: "RequestVote", from: "S3", to } };
  };
  const made = draw([...election, sent(1, "S1"), sent(2, "S2")]);
  const [s1 = 0, s2 = 0] = made.lanes.map(({ y }) => y);
  assert.deepEqual(
    made.arrows.map(({ y2 }) => y2),
    [s1, s2 + barHeight / 2],
  );
  const calls = record((ctx) => paint(ctx, made, blackOnWhite, { sans: "", mono: "" }, labelsIn(writer.words)));
  const lastBar = calls.map((call) => call.startsWith("arcTo")).lastIndexOf(true);
  const shaft = `lineTo(460,${s1})`;
  assert.deepEqual(
    calls.slice(lastBar).filter((call) => call.startsWith(shaft)),
    [`${shaft} white`, `${shaft} black`],
  );
});

test("a request, an acceptance and a refusal differ without color", () => {
  const course = { x1: 0, y1: 0, x2: 40, y2: 40, faint: false };
  const glyphs = ["requestVote", "voteGranted", "voteRefused"] as const;
  const looks = glyphs.map((glyph) => record((ctx) => paintArrow(ctx, course, glyph, "arrives", blackOnWhite)).join());
  assert.equal(new Set(looks).size, 3);
});

test("a partition has at most two lines, and darkens only the lanes that are cut off from a main side", () => {
  const drawn = (...sides: readonly string[]): readonly unknown[] => {
    const all = [...sides.join("")];
    const isCut = (a: string, b: string): boolean => !sides.some((side) => side.includes(a) && side.includes(b));
    const cuts = all.flatMap((a) => all.filter((b) => isCut(a, b)).map((b): [string, string] => [`S${a}`, `S${b}`]));
    const [outage] = draw([], cuts).outages;
    return [outage?.borders.length, outage?.ys.length];
  };
  assert.deepEqual(drawn("12", "345"), [1, 2]);
  assert.deepEqual(drawn("12", "34", "5"), [2, 0]);
  assert.deepEqual(drawn("14", "25", "3"), [0, 0]);
  assert.deepEqual(drawn("135", "2", "4"), [0, 2]);
});

test("the playhead has a gap for a text, also after the picture has moved", () => {
  const captions = [{ text: "crashed", since: 96, left: 100, right: 140, y: 50 }];
  assert.match(lineCutouts({ captions, glide: 0 }, 120), /0px 42px, 24px 42px, 24px 58px, 0px 58px/);
  assert.equal(lineCutouts({ captions, glide: 30 }, 120), "");
  assert.notEqual(lineCutouts({ captions, glide: 30 }, 80), "");
});

test("a leader's full name follows its first commit if only an abbreviation fits before it", () => {
  const made = draw([...election, { kind: "commit", at: 230_000, server: "S2", from: 0, to: 1 }]);
  assert.ok(made.marks.some(({ mark }) => mark.start === 230_000));
  const name = captionsOf(made, writer, Infinity).find(({ box }) => box?.kind === "leader");
  assert.match(name?.text ?? "", /^leader, term\s1$/);
});

test("a band keeps its name when a setting changes right after it begins", () => {
  const { network, options, electionTimeout } = baseOf("election.ndjson");
  const cuts = ["S2", "S3", "S4", "S5"].flatMap((other) => [
    ["S1", other],
    [other, "S1"],
  ]);
  const texts = (at: number): readonly string[] => {
    const made = draw([
      { kind: "network", reason: "partition", at: 10_000, ...network, cuts },
      { kind: "options", at, ...options, electionTimeout, heartbeat: 40_000 },
    ]);
    return captionsOf(made, writer, Infinity).map(({ text }) => text.replace(/\s/g, " "));
  };
  assert.deepEqual(texts(30_000), ["partition: S1 | S2 S3 S4 S5"]);
  assert.deepEqual(texts(100_000), ["partition", "Heartbeat: 40 ms"]);
});

test("a violation's ring doesn't cover a leader's name", () => {
  const made = draw(election);
  const ring = { x: gutter + 200, y: made.lanes[1]?.y ?? 0, label: "1" };
  const name = captionsOf(made, writer, Infinity, [ring]).find(({ text }) => text.startsWith("leader"));
  assert.ok(name && name.left > ring.x + 10);
});

test("the labels of two arrows never read as one phrase", () => {
  const gaps: number[] = [];
  for (const name of goldens) {
    const events = golden(name).flatMap((line) => ("event" in line ? line.event : []));
    const chart = new Chart(baseOf(name), 0);
    for (const event of events) chart.add(event);
    const end = events.at(-1)?.at ?? 0;
    const { position } = chart.folds.axis(end);
    const span = 16 * chart.folds.hop;
    for (let start = position(0); start < position(end); start += span) {
      const made = picture(chart, { start, span, follows: false }, { width: gutter + 704, height: 190 }, "folded", end);
      const labels = captionsOf(made, writer, end).filter(({ isOnArrow }) => isOnArrow);
      for (const a of labels) {
        gaps.push(...labels.filter((b) => b.y === a.y && b.left > a.left).map((b) => b.left - a.right));
      }
    }
  }
  assert.ok(gaps.length > 20);
  assert.ok(Math.min(...gaps) >= writer.widthOf("   "), `two labels are ${Math.min(...gaps)} px apart`);
});
