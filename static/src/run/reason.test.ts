// Checks reasons and knowledge against the messages and logs of seeded runs with random faults.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import test from "node:test";

import type { Event, Message, Server, State } from "../wire/protocol";
import { type Heard, knowledgeOf } from "./knowledge";
import { Past } from "./past";
import { type ComparedLogs, type Minority, type Overlap, type Reason, reasonAt } from "./reason";
import { reduce } from "./reducer";

type Run = { readonly seed: number; readonly start: State; readonly events: readonly Event[] };

const { STORY_RUNS = "24", STORY_SEED = "0" } = process.env;
const command = ["run", "../internal/testkit/storyfacts", "-runs", STORY_RUNS, "-seed", STORY_SEED];
const runs: readonly Run[] = execFileSync("go", command, { encoding: "utf8", maxBuffer: Infinity })
  .trimEnd()
  .split("\n")
  .map((line) => {
    const { seed, start, events } = JSON.parse(line) as Run;
    return { seed, start, events };
  });

/** `received` has every message that was delivered so far. */
type Moment = { past: Past; event: Event; state: State; received: readonly Message[] };

function* play({ start, events }: Run): Generator<Moment> {
  const past = new Past(start, (events[0]?.seq ?? 1) - 1);
  const sent = new Map<number, Message>();
  const received: Message[] = [];
  let state = start;
  for (const event of events) {
    past.add(event, state);
    state = reduce(state, event);
    if (event.kind === "sent") sent.set(event.message.id, event.message);
    if (event.kind === "duplicated") sent.set(event.copy.id, event.copy);
    if (event.kind === "delivered") received.push(sent.get(event.message) as Message);
    yield { past, event, state, received };
  }
}

function named({ servers }: State, name: string): Server {
  return servers.find(({ server }) => server === name) as Server;
}

function checkOverlap({ entry, stored, voted, leader }: Overlap, { state, received }: Moment, run: Run): void {
  const term = named(state, leader).currentTerm;
  for (const voter of voted.filter((name) => name !== leader)) {
    const replies = received.filter((one) => one.type === "RequestVoteReply" && one.from === voter);
    assert.ok(replies.some((one) => one.to === leader && one.term === term && one.voteGranted));
  }
  const commit = run.events.find((event) => event.kind === "commit" && event.index >= entry.index);
  assert.ok(commit?.kind === "commit" && commit.at <= state.now);
  assert.ok(stored.length >= (commit.needed ?? Infinity));
  for (const name of stored.filter((one) => one !== commit.server)) {
    const replies = received.filter(({ from, to }) => from === name && to === commit.server);
    assert.ok(replies.some((one) => (one.matchIndex ?? one.lastIncludedIndex ?? 0) >= entry.index));
  }
  const shared = stored.filter((name) => voted.includes(name));
  assert.notEqual(shared.length, 0);
  for (const { log, snapshot } of [leader, ...shared].map((name) => named(state, name))) {
    if ((snapshot?.lastIncludedIndex ?? 0) >= entry.index) continue;
    assert.deepEqual(
      log.find(({ index }) => index === entry.index),
      entry,
    );
  }
}

function checkLogs({ voter, candidate, own, offered, at }: ComparedLogs, run: Run): void {
  const vote = run.events.find(
    (one) => one.kind === "vote" && one.at === at && one.server === voter && one.for === candidate && !one.granted,
  );
  const fields = ["ownLastLogIndex", "ownLastLogTerm", "lastLogIndex", "lastLogTerm"];
  assert.deepEqual(
    [own.index, own.term, offered.index, offered.term],
    fields.map((field) => Reflect.get(vote ?? {}, field) ?? 0),
  );
}

function checkMinority({ side, have, all, leader }: Minority, state: State): void {
  assert.equal(side.length, have);
  assert.ok(2 * have <= all);
  assert.ok(side.every((name) => named(state, name).status === "up"));
  if (leader === undefined) return;
  assert.equal(named(state, leader).role, "leader");
  assert.ok(!state.cuts.some((cut) => cut.includes(leader) && cut.every((name) => side.includes(name))));
}

test("a reason names the servers that really stored, voted or are cut off, however the moment is reached", (t) => {
  const counts = { overlap: 0, minority: 0, logs: 0 };
  for (const run of runs) {
    const changes: (Moment & { reason: Reason | undefined })[] = [];
    for (const moment of play(run)) {
      const { past, event, state } = moment;
      const reason = reasonAt(past, event.seq, state);
      if (reason?.kind === "minority") checkMinority(reason, state);
      if (reason === changes.at(-1)?.reason) continue;
      changes.push({ ...moment, reason });
      if (reason !== undefined) counts[reason.kind]++;
      if (reason?.kind === "overlap") checkOverlap(reason, moment, run);
      if (reason?.kind === "logs") checkLogs(reason, run);
    }
    const reloaded = changes[0]?.past.copy() as Past;
    for (const { event, state, reason } of changes.reverse()) {
      assert.deepEqual(reasonAt(reloaded, event.seq, state), reason, `seed ${run.seed}, event ${event.seq}`);
    }
  }
  t.diagnostic(JSON.stringify(counts));
  assert.ok(Object.values(counts).every((count) => count > 0));
});

test("a server knows the last message from each other server since its last crash, also after a rewind", () => {
  for (const run of runs) {
    let heard = new Map<string, Heard>();
    const samples: (Moment & { heard: typeof heard })[] = [];
    for (const moment of play(run)) {
      const { event, received } = moment;
      if (event.kind === "crashed" && event.server === "S1") heard = new Map();
      if (event.kind === "delivered" && event.to === "S1" && event.from.startsWith("S")) {
        heard = new Map(heard).set(event.from, { at: event.at, message: received.at(-1) as Message });
      }
      if (event.seq % 37 === 0) samples.push({ ...moment, heard });
    }
    for (const { past, event, state, heard } of [...samples, ...[...samples].reverse()]) {
      assert.deepEqual(knowledgeOf(past, event.seq, state, "S1")?.heard, heard, `seed ${run.seed}, event ${event.seq}`);
    }
  }
});
