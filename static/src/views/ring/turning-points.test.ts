import assert from "node:assert/strict";
import test from "node:test";

import { server, state } from "../../run/fixtures";
import { Past } from "../../run/past";
import type { Entry, Event, Server, State } from "../../wire/protocol";
import { en } from "../../words/catalogue";
import { translator } from "../../words/i18n";
import { kindOf } from "../shared/glyph";
import { stripHeight } from "./geometry";
import { noteOn } from "./hints";
import { tailEntry } from "./log-tail";
import { tailColumns } from "./tail-columns";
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

/** Returns the picture of any moment of a run: the captions of its turning points, and its small logs. */
function run(start: State, ...events: readonly object[]): (shown: number) => { captions: string[]; logs: string[] } {
  const past = new Past(start, 0);
  for (const [i, event] of events.entries())
    past.add({ seq: i + 1, server: "S1", ...event } as Event, past.stateAfter(i));
  return (shown) => {
    const now = past.stateAt(shown);
    const points = turningPoints({ state: now, past, shown, words });
    const servers = now.servers.map((one) => ({ server: one, turn: points.get(one.server) }));
    const { columns } = tailColumns(servers, { width: 116, height: stripHeight.labeled }, words);
    const rows = servers.map((one) =>
      columns.map(({ index, hides }) => (hides ? { text: "…", struck: false } : tailEntry(one, index, words, servers))),
    );
    return {
      captions: [...points].map(([name, { caption }]) => `${name} ${caption}`),
      logs: rows.map((row) =>
        row.map((entry) => (entry?.struck ? `~${entry.text}~` : entry ? (entry.text ?? "|") : "_")).join(" "),
      ),
    };
  };
}

const cluster = (...all: readonly Partial<Server>[]): State =>
  state({ servers: all.map((one, i) => server(`S${i + 1}`, one)), founders: all.map((_, i) => `S${i + 1}`) });

test("the small logs share their indexes, so a lagging server has a gap and one with a snapshot has none", () => {
  const snapshot = { lastIncludedIndex: 5, lastIncludedTerm: 1, config: { voters: [] } };
  const { logs } = run(cluster({ log: writes(6) }, { log: writes(5) }, { snapshot, log: [write(6)] }))(0);
  assert.deepEqual(logs, ["… x=4 x=5 x=6", "… x=4 x=5 _", "… ✓ ✓ x=6"]);
});

test("a no-op is a sliver, and is explained once it follows a write", () => {
  const first = cluster({ role: "leader", log: [noop(1), write(2)] }, { log: [noop(1)] });
  assert.deepEqual(run(first)(0).logs, ["| x=2", "| _"]);
  assert.equal(noteOn(first, true), undefined);
  assert.equal(noteOn(cluster({ role: "leader", log: [write(1), noop(2)] }), true), "noop");
});

test("a step down and an overwrite show for a moment, whichever way that moment is reached", () => {
  const at = run(
    cluster({ role: "leader", log: [write(1, 1, "9")] }, { log: writes(8, 2) }),
    { at: 100_000, kind: "role", from: "leader", to: "follower", term: 2 },
    { at: 120_000, kind: "truncate", fromIndex: 1 },
    { at: 120_000, kind: "append", index: 1, entries: writes(8, 2) },
  );
  const moments = [
    [99_999],
    [100_000, "S1 stepped down"],
    [120_000, "S1 x=9 overwritten"],
    [159_999, "S1 x=9 overwritten"],
    [160_000],
  ] as const;
  for (const [from] of moments) {
    for (const [to, ...captions] of moments) {
      at(from);
      assert.deepEqual(at(to).captions, captions, `from ${from} to ${to}`);
    }
  }
  assert.deepEqual(at(120_000).logs, ["~x=9~ … x=7 x=8", "x=1 … x=7 x=8"]);
});

test("Multi-Paxos overwrites a slot only by accepting another value", () => {
  const accepts = (value: string, granted: boolean): string[] =>
    run(
      { ...cluster({ log: [write(1, 11)] }), algorithm: "paxos" },
      { at: 1, kind: "accept", granted, entries: [write(1, 22, value)] },
    )(1).captions;
  assert.deepEqual([accepts("1", true), accepts("2", false), accepts("2", true)], [[], [], ["S1 x=1 overwritten"]]);
});

test("a vote is split only once no candidate can win, and not for lack of a majority", () => {
  const candidates = ["S1", "S2"].map((name) => ({ role: "candidate" as const, votedFor: name, votes: [name] }));
  const isSplit = (...others: readonly Partial<Server>[]): boolean =>
    run(cluster(...candidates, ...others))(0).captions.length > 0;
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

test("a crashed server's entry is solid if another server knows that the same entry is committed", () => {
  const all = [
    server("S1", { log: [write(1), write(2, 2), write(3, 2)], commitIndex: 2 }),
    server("S2", { log: [write(1), write(2, 2), write(3, 2)], commitIndex: 0, status: "crashed" }),
    server("S3", { log: writes(3), commitIndex: 0, status: "crashed" }),
    server("S4", { log: writes(1), commitIndex: 0 }),
  ].map((server) => ({ server, turn: undefined }));
  const solid = all.map((one) => [1, 2, 3].filter((index) => tailEntry(one, index, words, all)?.committed));
  assert.deepEqual(solid, [[1, 2], [1, 2], [1], []]);
});
