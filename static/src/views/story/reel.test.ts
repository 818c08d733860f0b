import assert from "node:assert/strict";
import test from "node:test";

import { golden, goldens } from "../../run/goldens";
import { chapterQuery, parseChapterLink } from "../../wire/story";
import { en } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { offeredStops } from "../share/story-stops";
import { glyphOf } from "../shared/glyph";
import { pastOf, Reel } from "./reel";

const reels = goldens.map((name) => {
  const [first, ...rest] = golden(name);
  assert.ok(first && "state" in first);
  const events = rest.flatMap((line) => ("event" in line && line.event.kind !== "unknown" ? [line.event] : []));
  const past = pastOf({ chapters: [], state: first.state, seq: (events[0]?.seq ?? 1) - 1, events });
  const stops = offeredStops(past, past.last, translator(en, "en"))
    .map(({ at }) => at)
    .filter((at) => at > past.first);
  return new Reel(
    past,
    past.first,
    stops.map((until) => ({ until })),
  );
});

test("the slider starts before anything has happened, only moves forward, and reaches each stop", () => {
  for (const reel of reels) {
    let at = reel.past.first;
    for (const [index, { until }] of reel.pages.entries()) {
      assert.equal(reel.momentAt({ index, part: 0 }), at);
      for (let step = 1; step <= 10; step++) {
        const next = reel.momentAt({ index, part: step / 10 });
        assert.ok(at <= next && next <= until);
        at = next;
      }
      assert.equal(at, until);
    }
  }
});

test("a stop shows every message but heartbeats, and some heartbeats are left out", () => {
  let [shown, hidden] = [0, 0];
  for (const reel of reels) {
    for (const [index, { until }] of reel.pages.entries()) {
      const { messages } = reel.stateAt({ index, part: 1 });
      const missing = reel.past.stateAt(until).messages.filter(({ id }) => messages.every((one) => one.id !== id));
      assert.ok(missing.every((one) => glyphOf(one) === "heartbeat"));
      [shown, hidden] = [shown + messages.length, hidden + missing.length];
    }
  }
  assert.ok(shown > 0 && hidden > 0);
});

test("flipping the switch keeps the moment, goes on to the next stop, or shows the other ending", () => {
  const reel = reels.find(({ pages }) => pages.length >= 4) ?? assert.fail("no run has four stops");
  const fewer = new Reel(reel.past, reel.past.first, reel.pages.slice(1, 3));
  const midway = { index: 1, part: 0.5 };
  assert.ok(Math.abs(reel.momentAt(reel.matching(reel, midway)) - reel.momentAt(midway)) <= 1);
  assert.deepEqual(fewer.matching(reel, { index: 0, part: 1 }), { index: 0, part: 1 });
  assert.deepEqual(fewer.matching(reel, { index: 3, part: 0.5 }), fewer.end);
  assert.deepEqual(reel.matching(fewer, fewer.end), reel.end);
});

test("a link names a chapter, also in the older form that counts from 0", () => {
  const link = { index: 2, isFlipped: true };
  assert.deepEqual(parseChapterLink(`#${chapterQuery(link)}`), link);
  assert.deepEqual(parseChapterLink("#1"), { index: 1, isFlipped: false });
  assert.equal(parseChapterLink("#figure"), undefined);
});
