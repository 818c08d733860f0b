import assert from "node:assert/strict";
import test from "node:test";

import { lagMs, ShownClock } from "./clock";

const speed = 0.05;
const perMs = 1000 * speed; // cluster µs in a ms on the wall

/** A server that plays from wall time 0 and speaks at the times given; frames at 60 a second. */
function play(clock: ShownClock, speaks: (wall: number) => boolean, until: number): number[] {
  const shown: number[] = [];
  for (let wall = 0; wall <= until; wall += 16) {
    if (speaks(wall)) clock.hear(wall * perMs, wall);
    shown.push(clock.tick(wall));
  }
  return shown;
}

test("while playing, the picture settles a little behind the server", () => {
  const clock = new ShownClock();
  clock.set(true, speed, 0, 0);
  const shown = play(clock, (wall) => wall % 48 === 0, 4800);
  const behindMs = 4800 - (shown.at(-1) ?? 0) / perMs;
  assert.ok(Math.abs(behindMs - lagMs) < 10, `${behindMs} ms behind`);
});

test("after it has waited for a glide, it catches up without a jump", () => {
  const clock = new ShownClock();
  clock.set(true, speed, 0, 0);
  let shown = play(clock, () => true, 1600).at(-1) ?? 0;
  for (let wall = 1616; wall <= 4800; wall += 16) {
    clock.hear(wall * perMs, wall);
    const step = clock.tick(wall, wall < 1920) - shown;
    assert.ok(wall < 1920 ? step === 0 : step > 0 && step <= 32 * perMs, `a step of ${step} at ${wall}`);
    shown += step;
  }
  assert.ok(Math.abs(4800 - shown / perMs - lagMs) < 10);
});

test("it is smooth when the server speaks but once a second", () => {
  const clock = new ShownClock();
  clock.set(true, speed, 0, 0);
  const shown = play(clock, (wall) => wall % 960 === 0, 6000);
  const steps = shown.slice(1).map((now, i) => (now - (shown[i] ?? 0)) / (16 * perMs));
  assert.ok(Math.min(...steps) > 0.5, `slowest step ${Math.min(...steps)}`);
  assert.ok(Math.max(...steps) < 1.5, `fastest step ${Math.max(...steps)}`);
});

test("it never shows more than the server can have reached", () => {
  const clock = new ShownClock();
  clock.set(true, speed, 0, 0);
  for (const [i, now] of play(clock, (wall) => wall % 96 === 0, 3000).entries()) assert.ok(now <= i * 16 * perMs);
});

test("it stops when the server falls silent", () => {
  const clock = new ShownClock();
  clock.set(true, speed, 0, 0);
  const shown = play(clock, () => false, 10_000);
  assert.ok((shown.at(-1) ?? 0) <= 1500 * perMs);
  assert.equal(shown.at(-1), shown.at(-100));
});

test("it waits, and never goes back, when the server turns out to be slower", () => {
  const clock = new ShownClock();
  clock.set(true, speed, 0, 0);
  play(clock, (wall) => wall % 48 === 0, 2000);
  const before = clock.shown;
  clock.hear(500 * perMs, 2001);
  assert.equal(clock.tick(2016), before);
});

test("paused, it shows the server's own instant at once", () => {
  const clock = new ShownClock();
  clock.set(true, speed, 0, 0);
  play(clock, (wall) => wall % 48 === 0, 1000);
  clock.set(false, speed, 51_234, 1010);
  assert.equal(clock.tick(1016), 51_234);
  clock.hear(60_000, 1020); // a step
  assert.equal(clock.tick(1032), 60_000);
  assert.equal(clock.tick(9000), 60_000);
});

test("playing on after a pause starts from where it stood", () => {
  const clock = new ShownClock();
  clock.set(false, speed, 50_000, 0);
  clock.set(true, speed, 50_000, 60_000);
  assert.ok(clock.tick(60_016) <= 50_000 + 16 * perMs);
});

test("far behind, it jumps to its place", () => {
  const clock = new ShownClock();
  clock.set(true, speed, 0, 0);
  clock.tick(16);
  clock.hear(30_000 * perMs, 30_000);
  assert.equal(clock.tick(30_000), (30_000 - lagMs) * perMs);
});

test("when the server slows down, the picture does so at the same instant of the run, without a jump", () => {
  const clock = new ShownClock();
  clock.set(true, 0.24, 0, 0);
  let now = 0;
  let before = 0;
  for (let wall = 16; wall <= 4000; wall += 16) {
    const slow = wall > 1600;
    now += 16_000 * (slow ? 0.014 : 0.24);
    if (wall % 48 === 0) clock.set(true, slow ? 0.014 : 0.24, now, wall);
    const shown = clock.tick(wall);
    assert.ok(shown - before <= 16_000 * 0.24 * 1.1, `${shown - before} µs in one picture at ${wall}`);
    if (before > 1600 * 240) assert.ok(shown - before <= 16_000 * 0.014 * 1.5, `${shown - before} µs in one picture at ${wall}`);
    before = shown;
  }
  assert.ok(now - before < 2 * lagMs * 14, `${now - before} µs behind`);
});

test("it follows the speeds that were foretold, until others are", () => {
  const clock = new ShownClock();
  clock.set(true, 0.1, 0, 0);
  clock.hear(0, 0, [[50_000, 0.01]]); // 500 ms on the way
  for (let wall = 0; wall <= 1200; wall += 16) clock.tick(wall);
  assert.ok(Math.abs(clock.shown - 56_000) < 300, `${clock.shown} µs after 1.1 s`);
  clock.hear(57_000, 1200);
  assert.equal(clock.speed, 0.01);
  clock.hear(57_000, 1200, [[58_000, 0.2]]);
  clock.hear(57_000, 1200);
  for (let wall = 1200; wall <= 2200; wall += 16) clock.tick(wall);
  assert.ok(clock.shown < 67_000, `${clock.shown} µs, and what was foretold last is void`);
});

test("it runs evenly from one forecast to the next, and stops at the end of the last", () => {
  const clock = new ShownClock();
  clock.set(true, 0.1, 0, 0);
  for (let wall = 0; wall <= 12_000; wall += 20) {
    if (wall <= 6000 && wall % 3000 === 0) clock.hear(100 * wall, wall, [], 100 * (wall + 4500));
    const shown = clock.tick(wall);
    assert.equal(clock.moves(wall), wall < 11_000, `at ${wall} ms`);
    if (wall > 2000 && wall < 10_400) assert.ok(Math.abs(shown - 100 * (wall - lagMs)) < 2000, `${shown} µs at ${wall} ms`);
  }
  assert.equal(clock.shown, 1_050_000);
});

test("a jump moves it both ways", () => {
  const clock = new ShownClock();
  clock.jump(90_000, 0);
  assert.equal(clock.shown, 90_000);
  clock.jump(10_000, 1);
  assert.equal(clock.shown, 10_000);
});
