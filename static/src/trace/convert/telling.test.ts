import assert from "node:assert/strict";
import test from "node:test";

import type { Told } from "../judge/judge";
import { Lines } from "../parse/lines";
import { partsOf } from "../parts";

/** tell gives the events of some lines: a kind and a field of each, marked if no line tells it. */
function tell(...rows: readonly object[]): readonly Told[] {
  const lines = new Lines();
  lines.add(rows.map((row, i) => `${JSON.stringify({ t: i * 1000, ...row })}\n`).join(""));
  const [part] = partsOf(lines);
  assert.ok(part !== undefined);
  part.recording.advance(Infinity);
  return part.recording.from(0, 0).tell(Infinity, part.recording.again);
}

const kinds = (told: readonly Told[]): readonly string[] => told.filter(({ event }) => event.kind !== "persisted").map(({ event, inferred }) => `${event.kind}${inferred ? "?" : ""}`);

test("roles, terms and votes of servers that tell messages alone follow from these, and are marked so", () => {
  const told = tell(
    { server: 0, send: { type: "RequestVote", to: 1, id: 1, term: 1 } },
    { server: 1, receive: { type: "RequestVote", from: 0, id: 1 } },
    { server: 1, send: { type: "RequestVoteReply", to: 0, id: 2, term: 1, voteGranted: true } },
    { server: 0, receive: { type: "RequestVoteReply", from: 1, id: 2 } },
    { server: 0, send: { type: "AppendEntries", to: 1, id: 3, term: 1, prevLogIndex: 0, entries: [1], leaderCommit: 0 } },
    { server: 1, receive: { type: "AppendEntries", from: 0, id: 3 } },
  );
  assert.deepEqual(kinds(told), [
    ...["term?", "vote?", "role?", "tally?", "sent", "delivered", "term?", "vote?", "sent", "delivered", "tally?"],
    ...["role?", "append?", "sent", "delivered", "follow?"],
  ]);
});

test("a candidate that logs its role before its term campaigns in the new term", () => {
  const campaigns = (...rows: readonly object[]): readonly number[] =>
    tell({ server: 0, term: 1, votedFor: 1 }, { server: 0, role: "candidate" }, ...rows).flatMap(({ event }) => (event.kind === "role" ? [event.term] : []));
  assert.deepEqual(campaigns({ server: 1, term: 5 }, { server: 0, term: 2, votedFor: 0 }), [2]);
  assert.deepEqual(campaigns({ server: 0, term: 2, votedFor: 1 }), [1], "another server's election");
});

test("what a server says itself is not inferred", () => {
  const told = tell(
    { server: 0, role: "candidate", term: 1, votedFor: 0, log: [], commit: 0 },
    { server: 0, send: { type: "RequestVote", to: 1, id: 1, term: 1 } },
    { server: 1, receive: { type: "RequestVote", from: 0, id: 1 } },
    { server: 1, role: "follower", term: 1, votedFor: 0, log: [], commit: 0 },
  );
  assert.deepEqual(kinds(told), ["term", "vote", "role", "tally?", "sent", "delivered", "term", "vote"]);
});

test("logs are told as what changes in them, whatever part of them a line has", () => {
  const changes = tell(
    { server: 0, log: [0, 1, 1] }, // as the labs keep it: the first entry stands for nothing
    { server: 0, log: [1, 1] },
    { server: 0, first: 3, log: [{ Term: 2, Command: "x" }] },
    { server: 0, first: 2, log: [3] },
    { server: 0, first: 9, log: [4] },
  ).flatMap(({ event }) => {
    if (event.kind === "append") return [`+${event.index} ${event.entries.map(({ term }) => term).join(" ")}`];
    if (event.kind === "truncate") return [`-${event.fromIndex}`];
    return event.kind === "snapshot" ? [`?${event.lastIncludedIndex}`] : [];
  });
  assert.deepEqual(changes, ["+1 1 1", "+3 2", "-2", "+2 3", "?8", "+9 4"]);
});

test("behind a snapshot the labs' logs go on where they were", () => {
  const entry = (Term: number, Command: number | null): object => ({ Term, Command });
  const changes = tell(
    { server: 0, log: [entry(0, null), entry(1, 1), entry(1, 2), entry(2, 3), entry(2, 4)] },
    { server: 0, log: [entry(2, null), entry(2, 4)] },
    { server: 0, log: [entry(2, null), entry(2, 4), entry(2, 5)] },
    { server: 0, commit: 9, log: [entry(3, null)] }, // installed from a leader
    { server: 0, log: [entry(3, null), entry(3, 10)] },
  ).flatMap(({ event }) => (event.kind === "append" ? [`+${event.index}`] : event.kind === "truncate" ? [`-${event.fromIndex}`] : event.kind === "snapshot" ? [`?${event.lastIncludedIndex}`] : []));
  assert.deepEqual(changes, ["+1", "+5", "?9", "+10"]);
});

test("a message that never arrives is lost, unless nobody tells of arrivals", () => {
  const send = { server: 0, send: { type: "AppendEntries", to: 1, term: 1 } };
  const later = { t: 900_000, server: 1, note: "later" };
  assert.ok(kinds(tell(send, later)).includes("delivered?"));
  assert.ok(kinds(tell(send, { server: 1, receive: { type: "AppendEntries", from: 0 } }, send, later)).includes("lost?"));
});

test("entries that no line shows are unknown, and neither a snapshot nor committed", () => {
  const told = tell(
    { server: 0, send: { type: "AppendEntries", to: 1, id: 1, term: 1, prevLogIndex: 1, prevLogTerm: 0, entries: [1, 1] } },
    { server: 0, send: { type: "AppendEntries", to: 1, id: 2, term: 1, prevLogIndex: 1, prevLogTerm: 0, entries: [1] } },
  ).map(({ event }) => event);
  assert.deepEqual(told.flatMap((event) => (event.kind === "snapshot" ? [[event.lastIncludedIndex, event.lastIncludedTerm]] : [])), [[1, 0]]);
  assert.deepEqual(told.filter(({ kind }) => kind === "installed" || kind === "truncate" || kind === "commit"), []);
});

test("a commitIndex that is logged just before its entries takes effect with them", () => {
  const told = tell({ server: 0, term: 2, log: [1] }, { server: 0, commit: 2 }, { server: 0, log: [2, 2] });
  assert.deepEqual(kinds(told).slice(-3), ["truncate", "append", "commit"]);
});
