// Takes the tour on the real simulator, as the page does: it waits for each stop, and pauses a little late.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import test from "node:test";

import { Past } from "../../run/past";
import { reduce } from "../../run/reducer";
import { byDeadline } from "../../run/situation";
import type { Event, State } from "../../wire/protocol";
import { storyteller } from "../../words/story";
import { acting } from "../context-fixture";
import { placeOf, script, tourMoves } from "./tour";

const context = acting({});
const { words } = context;

/** The move that leads to each stop, and the headline and the point there. */
const expected = [
  "Start the election: led leads",
  "Write x = 1: committed log",
  "Crash 2 followers: stillLed down",
  "Write x = 2: committed committed",
  "Crash the leader: stalled tooFew",
  "Restart S and S: survivedCrash kept",
  "Restart S: caughtUp caughtUp",
  "Split the network: twoLeaders twoLeaders",
  "Write to old leader: stranded atRisk",
  "See it as S does",
  "Write x = 4: committed majority",
  "Heal the network: overwritten unconfirmed",
];

type Ask = (request: object) => Promise<{ start: State; events: Event[] }>;

async function takeTour(seed: number, ask: Ask): Promise<void> {
  let { start: state } = await ask({ seed });
  let [past, now, hasLooked] = [undefined as Past | undefined, 0, false];
  const tell = storyteller(words, true);
  const story = () => tell(past ?? new Past(state, 0), past?.lastSeq ?? 0, state);
  const moves = () => tourMoves({ ...context, state }, story(), undefined, hasLooked);
  const send = async (request: object): Promise<void> => {
    for (const event of (await ask(request)).events) {
      past ??= new Past(state, event.seq - 1);
      past.add(event, state);
      state = reduce(state, event);
    }
  };
  const wait = async (span: number): Promise<void> => {
    now += span;
    await send({ until: now });
    const { steps, best } = moves() ?? assert.fail(`seed ${seed}: the tour has left its script`);
    assert.ok(best === "course" || steps.some(({ kind }) => kind === best), `seed ${seed}: no move is highlighted`);
    const lines = story().facts.lines.map(({ kind }) => kind);
    assert.doesNotMatch(String(lines), /splitVote|timeout|wonAgain|denied|retr|futile/, `seed ${seed}`);
  };

  // The page pauses a new cluster anywhere up to 20 ms before its first timeout.
  if (seed % 2 === 1) await wait((byDeadline(state)[0]?.timers["election"]?.deadline ?? 0) - 20_000);
  const visited: string[] = [];
  for (let next = moves(); next && next.best !== "course"; next = moves()) {
    const { steps, best, stop } = next;
    const label = steps.find(({ kind }) => kind === best)?.label.replace(/S\d/g, "S") ?? "";
    if (stop === undefined) {
      hasLooked = true;
      visited.push(label);
      continue;
    }
    for (const action of stop.commands(state)) await send({ action });
    for (const began = now; !stop.isReached(state); await wait(5_000)) assert.ok(now < began + 500_000, `seed ${seed}`);
    await wait((seed % 4) * 5_000);
    const { headline, point } = story().facts;
    visited.push(`${label}: ${headline.kind} ${point?.kind}`);
    if (point?.kind !== "kept") continue;
    const lacking = state.servers.filter(
      ({ status, log }) => status === "up" && !log.some((e) => e.data?.value === "2"),
    );
    assert.equal(lacking.length, 2, `seed ${seed}: the picture shows that the write was at risk`);
  }
  assert.deepEqual(visited, expected, `seed ${seed}`);

  await send({ until: now + 500_000 });
  for (const { machine, log } of state.servers)
    assert.deepEqual([machine["x"], log.flatMap(({ data }) => data?.value ?? [])], ["4", ["1", "2", "4"]]);
  await send({ action: { do: "read", key: "x" } });
  assert.equal(placeOf(story().facts.deeds, state), undefined);
}

test("the tour has the same stops with 200 seeds, and always highlights a move", async (t) => {
  const go = spawn("go", ["run", "../internal/testkit/storyfacts", "-remote"], { stdio: ["pipe", "pipe", "inherit"] });
  t.after(() => go.stdin.end());
  const replies = createInterface({ input: go.stdout })[Symbol.asyncIterator]();
  const ask: Ask = async (request) => {
    go.stdin.write(`${JSON.stringify(request)}\n`);
    return JSON.parse((await replies.next()).value);
  };
  assert.equal(expected.length, script.length + 1);
  for (let seed = 0; seed < 200; seed++) await takeTour(seed, ask);
});
