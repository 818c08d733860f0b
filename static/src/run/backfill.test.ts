import assert from "node:assert/strict";
import test from "node:test";

import { isShort } from "../testkit/short";
import type { Event } from "../wire/protocol";
import { backfill, eventsPerSlice, longestOwnRun } from "./backfill";
import { server, state } from "./fixtures";
import { eventsKept, Past } from "./past";
import { reduce } from "./reducer";
import { Chronicle } from "./story/chronicle";

const events: readonly Event[] = [1, 2, 3, 4].map((seq) => ({ seq, at: seq * 1000, kind: "term", server: "S2", from: seq - 1, to: seq }));
const lines = `${events.map((event) => JSON.stringify(event)).join("\n")}\n`;

const base = state();
const later = (): Past => new Past(events.slice(0, 3).reduce(reduce, base), 3);
const told = (files: Readonly<Record<string, string>>): ((name: string) => Promise<string | undefined>) => async (name) => files[name];
const whole = { start: JSON.stringify({ seq: 0, state: base }), events: lines };

test("what happened before the page was opened is put before what it knows", async () => {
  const past = later();
  assert.equal(await backfill(past, told(whole)), true);
  assert.deepEqual([past.firstSeq, past.lastSeq, past.first], [1, 3, 0]);
  assert.equal(past.stateAt(1500).servers[1]?.currentTerm, 1);
});

test("a jump before the beginning has arrived still gets the whole past", async () => {
  const past = new Past(events.slice(0, 1).reduce(reduce, base), 1);
  past.resume(events.slice(0, 3).reduce(reduce, base), 3, true);
  assert.equal(await backfill(past, told({ ...whole, "events?after=1": lines.slice(lines.indexOf("\n")) })), true);
  assert.deepEqual([past.firstSeq, past.lastSeq], [1, 3]);
});

test("a run that began with full disks, and some events, has its past too", async () => {
  const past = later();
  const first = { ...reduce({ ...base, servers: [server("S1", { currentTerm: 9 }), server("S2")] }, events[0]!), now: 0 };
  const after = new Past(events.slice(1, 3).reduce(reduce, first), 3);
  assert.equal(await backfill(past, told({ ...whole, start: JSON.stringify({ seq: 1, state: first }) })), false, "of another run");
  assert.equal(await backfill(after, told({ ...whole, start: JSON.stringify({ seq: 1, state: first }) })), true);
  assert.deepEqual([after.firstSeq, after.lastSeq], [2, 3]);
  assert.equal(await backfill(after, told({ ...whole, start: JSON.stringify({ seq: 1, state: first }) })), false, "there is no more");
});

test("the time before the first event belongs to the past, too", async () => {
  const past = new Past({ ...base, now: 900 }, 0);
  assert.equal(await backfill(past, told(whole)), false, "the page began with the run");
  const later = new Past({ ...events.slice(0, 1).reduce(reduce, base), now: 1900 }, 1);
  const start = JSON.stringify({ seq: 1, state: { ...events.slice(0, 1).reduce(reduce, base), now: 0 } });
  assert.equal(await backfill(later, told({ ...whole, start })), true);
  assert.deepEqual([later.firstSeq, later.first], [2, 0]);
  assert.equal(await backfill(later, told({ ...whole, start })), false);
});

test("what can't be had, or does not fit, leaves the past as it is", async () => {
  for (const files of [
    {},
    { ...whole, start: "{" },
    { start: whole.start },
    { ...whole, events: "no event" },
    { ...whole, events: lines.replace('"to":2', '"to":"two"') },
    { ...whole, events: lines.split("\n").slice(1).join("\n") },
    { ...whole, start: JSON.stringify({ seq: 0, state: state({ servers: [server("S1")] }) }) },
  ]) {
    const past = later();
    const { lineage } = past;
    assert.equal(await backfill(past, told(files)), false);
    assert.deepEqual([past.firstSeq, past.lineage], [4, lineage]);
  }
});

test("nothing is asked for if nothing is missing, or more than is kept", async () => {
  const never = async (): Promise<string> => assert.fail("asked");
  assert.equal(await backfill(new Past(base, 0), never), false);
  assert.equal(await backfill(new Past({ ...base, now: 9 }, eventsKept + 1), never), false);
  assert.equal(await backfill(new Past({ ...base, now: 9 }, longestOwnRun + 1), never, { isOwn: true }), false);
});

test("the owner of a run that is longer than a past gets its latest events and its whole story, once", { skip: isShort }, async () => {
  const length = eventsKept + 1000;
  const long = Array.from({ length }, (_, i): Event => {
    const when = { seq: i + 1, at: i + 1, server: "S2" };
    return i === 0 ? { ...when, kind: "frozen" } : { ...when, server: "S1", kind: "term", from: i - 1, to: i };
  });
  const end = long.reduce(reduce, base);
  const past = new Past(end, length);
  assert.ok(await Chronicle.backfill(past, told({ ...whole, events: long.map((event) => JSON.stringify(event)).join("\n") }), true));
  assert.ok(past.lastSeq - past.firstSeq + 1 >= eventsKept);
  assert.deepEqual([past.whole, past.event(1)], [false, undefined]);
  assert.equal(Chronicle.of(past).storyAfter(length, end).lines[0]?.event.kind, "frozen");
  past.resume(past.stateAfter(length - 500), length - 500, false);
  assert.equal(await backfill(past, async () => assert.fail("asked again after an undo"), { isOwn: true }), false);
});

test("a long run is read in slices, along with its story", async (t) => {
  const length = 2 * eventsPerSlice + 10;
  const long = Array.from({ length }, (_, i): Event => ({ seq: i + 1, at: i + 1, kind: "frozen", server: "S2" }));
  const end = long.reduce(reduce, base);
  const past = new Past(end, length);
  let hasYielded = false;
  setTimeout(() => (hasYielded = true));
  assert.ok(await Chronicle.backfill(past, told({ ...whole, events: long.map((event) => JSON.stringify(event)).join("\n") })));
  assert.ok(hasYielded);
  const expected = new Chronicle(past).storyAfter(length, end);
  const reads = t.mock.method(past, "event");
  assert.deepEqual(Chronicle.of(past).storyAfter(length, end), expected);
  assert.deepEqual([expected.lines.length, reads.mock.callCount()], [1, 0]);
});
