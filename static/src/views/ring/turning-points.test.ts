import assert from "node:assert/strict";
import test from "node:test";

import { server, state } from "../../run/fixtures";
import { overwrittenSince } from "../../run/losses";
import { Past } from "../../run/past";
import type { Entry, Event, Flight, Server, State } from "../../wire/protocol";
import { en } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { kindOf } from "../shared/glyph";
import { noteOn } from "./hints";
import { spoken } from "./message-label";
import { turningPoints } from "./turning-points";

const words = translator(en, "en");
const write = (index: number, term = 1, value = `${index}`): Entry => ({
  index,
  term,
  type: "write",
  data: { key: "x", value },
});
const noop = (index: number, term = 1): Entry => ({ index, term, type: "noop" });
const writes = (length: number, term = 1): Entry[] => Array.from({ length }, (_, i) => write(i + 1, term));

function pastOf(start: State, ...events: readonly object[]): Past {
  const past = new Past(start, 0);
  for (const [i, event] of events.entries())
    past.add({ seq: i + 1, server: "S1", ...event } as Event, past.stateAfter(i));
  return past;
}

/** Returns the turning points of any moment of a run. */
function run(start: State, ...events: readonly object[]): (shown: number) => string[] {
  const past = pastOf(start, ...events);
  return (shown) =>
    [...turningPoints({ state: past.stateAt(shown), past, shown, words })].map(([name, [text]]) => `${name} ${text}`);
}

const cluster = (...all: readonly Partial<Server>[]): State =>
  state({ servers: all.map((one, i) => server(`S${i + 1}`, one)), founders: all.map((_, i) => `S${i + 1}`) });

test("a no-op is explained once it follows a write", () => {
  assert.equal(noteOn(cluster({ role: "leader", log: [noop(1), write(2)] })), undefined);
  assert.equal(noteOn(cluster({ role: "leader", log: [write(1), noop(2)] })), "noop");
});

test("a step down shows for a moment, whichever way that moment is reached", () => {
  const at = run(cluster({ role: "leader" }, {}), {
    at: 100_000,
    kind: "role",
    from: "leader",
    to: "follower",
    term: 2,
  });
  const moments = [[99_999], [100_000, "S1 stepped down"], [139_999, "S1 stepped down"], [140_000]] as const;
  for (const [from] of moments) {
    for (const [to, ...labels] of moments) {
      at(from);
      assert.deepEqual(at(to), labels, `from ${from} to ${to}`);
    }
  }
});

test("Multi-Paxos overwrites a slot only by accepting another value", () => {
  const lost = (value: string, granted: boolean): string | undefined => {
    const start = { ...cluster({ log: [write(1, 11)] }), algorithm: "paxos" };
    const past = pastOf(start, { at: 1, kind: "accept", granted, entries: [write(1, 22, value)] });
    return overwrittenSince(past, 1, past.stateAfter(1), 0)?.entry.data?.value;
  };
  assert.deepEqual([lost("1", true), lost("2", false), lost("2", true)], [undefined, undefined, "1"]);
});

test("an entry has a word on its first way to a crashed server, and none when it's sent again", () => {
  const entries = writes(1);
  const past = pastOf(cluster({ role: "leader" }, { status: "crashed" }, {}), {
    at: 5,
    kind: "append",
    index: 1,
    entries,
  });
  const word = (to: string, sent: number): string | undefined => {
    const message: Flight = { id: 1, type: "AppendEntries", from: "S1", to, term: 1, entries, sent };
    return spoken(message, { state: past.stateAfter(1), past, words });
  };
  assert.deepEqual([word("S2", 5), word("S2", 50_000), word("S3", 50_000)], ["x=1", "", "x=1"]);
});

test("a vote is split only once no candidate can win, and not for lack of a majority", () => {
  const candidates = ["S1", "S2"].map((name) => ({ role: "candidate" as const, votedFor: name, votes: [name] }));
  const isSplit = (...others: readonly Partial<Server>[]): boolean =>
    run(cluster(...candidates, ...others))(0).length > 0;
  const [one, two, down] = [{ votedFor: "S1" }, { votedFor: "S2" }, { status: "crashed" }] as const;
  assert.ok(isSplit(one, two) && isSplit(one, two, down));
  assert.ok(!isSplit(one, two, {}), "S5 has yet to vote");
  assert.ok(!isSplit(one, two, { ...down, ...one }), "the deciding vote may be in flight");
  assert.ok(!isSplit(down, down, down));
});

test("every kind of no is a refusal", () => {
  const noes = [
    "voteRefused",
    "preVoteRefused",
    "appendRefused",
    "readRefused",
    "clientRefused",
    "clientRedirect",
  ] as const;
  assert.deepEqual(
    noes.filter((glyph) => kindOf(glyph) !== "refusal"),
    [],
  );
  assert.deepEqual([kindOf("voteGranted"), kindOf("appendOk"), kindOf("entries")], ["reply", "reply", "request"]);
});
