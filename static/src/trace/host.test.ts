import assert from "node:assert/strict";
import test from "node:test";

import { Store } from "../run/store";
import { isShort } from "../testkit/short";
import { checkFrame } from "../wire/protocol";
import type { Command, Frame } from "../wire/protocol";
import { en } from "../words/catalogue";
import { translator } from "../words/i18n";
import { refusal } from "../words/refusal";
import { sampleOf } from "./fixtures";
import { Host } from "./host";
import { Lines } from "./parse/lines";
import { partsOf } from "./parts";
import type { Recording } from "./recording";

function recorded(text: string): Recording {
  const lines = new Lines();
  lines.add(text);
  lines.end();
  const [part] = partsOf(lines);
  assert.ok(part !== undefined);
  part.recording.advance(Infinity);
  return part.recording;
}

/** A page as far as it keeps the run. */
class Page {
  readonly host: Host;
  readonly frames: Frame[] = [];
  store: Store | undefined;
  #id = 0;

  constructor(recording: Recording) {
    this.host = new Host({ send: (frames) => frames.forEach((frame) => this.#hear(frame)) }, recording);
  }

  do(command: Command): Frame | undefined {
    this.host.hear(JSON.stringify({ id: ++this.#id, ...command }));
    return this.frames.at(-1);
  }

  #hear(told: object): void {
    const frame = checkFrame(JSON.parse(JSON.stringify(told)));
    if (frame.kind === "malformed") assert.fail(frame.why.slice(0, 400));
    this.frames.push(frame);
    if (frame.kind === "keyframe") {
      this.store ??= new Store(frame);
      this.store.replace(frame);
    }
    if (frame.kind !== "events") return;
    assert.ok(this.store?.add(frame), "events follow each other");
    this.store?.advance(frame.now);
  }
}

const long = recorded([...sampleOf({ lines: 30_000 })].join("\n"));
const short = recorded([...sampleOf({ lines: 600 })].join("\n"));

test("a run is shown at a moment, with all that is around it", () => {
  const page = new Page(short);
  page.host.open(short, 300_000);
  const { state, past } = page.store ?? assert.fail();
  assert.equal(state.now, 300_000);
  assert.equal(state.servers.find(({ role }) => role === "leader")?.server, "S1");
  assert.ok((state.servers[0]?.log.length ?? 0) > 0);
  assert.equal(past.last, short.end);
  assert.equal(past.lastSeq, short.seq);
});

test("time is moved as in any run", () => {
  const page = new Page(short);
  page.host.open(short, 0);
  page.do({ do: "jump", to: "election" });
  const at = page.host.now;
  assert.ok(at >= 0);
  page.do({ do: "step" });
  assert.ok(page.host.now > at);
  page.do({ do: "stepBack" });
  assert.equal(page.host.now, at);
  page.do({ do: "speed", x: 1 });
  page.do({ do: "play" });
  page.host.tick(100_000);
  page.host.tick(100_050);
  assert.ok(page.host.now > at);
  assert.equal(page.do({ do: "jump", to: "fault" })?.kind, "refused");
});

test("a run is played slowly where something happens, however short that is, and fast where nothing does", () => {
  const page = new Page(short);
  page.host.open(short, 0);
  page.do({ do: "play" });
  const speeds: number[] = [];
  for (let wall = 1e6; page.host.now < short.end && wall < 2e6; wall += 50) {
    const before = page.host.now;
    page.host.tick(wall);
    speeds.push((page.host.now - before) / 50_000);
  }
  assert.equal(page.host.now, short.end);
  assert.ok(Math.min(...speeds) < 0.05 && Math.max(...speeds) > 0.2, `${Math.min(...speeds)} to ${Math.max(...speeds)}`);
});

test("a step past the last event is refused in the page's own words", () => {
  const page = new Page(short);
  page.host.open(short, short.end);
  const frame = page.do({ do: "step" });
  assert.ok(frame?.kind === "refused");
  assert.equal(refusal(frame, translator(en, "en")), en["refusal.ended"]);
});

test("what has happened can't be changed", () => {
  const page = new Page(short);
  assert.equal(page.do({ do: "crash", server: "S1" })?.kind, "refused");
});

test("of a long run the page gets a part, and any moment is the same from wherever one comes", { skip: isShort }, () => {
  const page = new Page(long);
  page.host.open(long, 0);
  page.do({ do: "seek", at: long.end / 2 });
  const there = page.store?.state;
  page.do({ do: "seek", at: 10 });
  page.host.drag(long.end / 2, false);
  assert.ok((page.store?.past.lastSeq ?? 0) < long.seq / 2 + 5_000);
  assert.deepEqual(page.store?.state.servers, there?.servers);
  page.do({ do: "speed", x: 100 });
  page.do({ do: "play" });
  for (let wall = 0; wall < 200_000; wall += 1_000) page.host.tick(1e6 + wall);
  assert.equal(page.store?.past.lastSeq, long.seq);
});
