// The player must stop the clock where `lesson check` does, or the check would judge routes that no learner can take.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as idle } from "node:timers/promises";

import { outputLines } from "../testkit/go-output";
import type { Command } from "../wire/protocol";
import type { Deck } from "./deck";
import type { Step } from "./lesson";
import type { Cluster } from "./playthrough";
import { Playthrough } from "./playthrough";

/** A line that TestPacing in lesson/routes_test.go has written. */
type Route = {
  readonly task: string;
  readonly goals: readonly string[];
  readonly answers: readonly string[];
  readonly rounds: readonly (readonly [reached: number, moves: number, wait: number])[];
  readonly patience: number;
  readonly results: readonly { goal: string; at: number; actions: number; missed?: boolean }[];
  readonly stops: readonly { run?: boolean; at: number }[];
};

async function stopsOf(route: Route): Promise<readonly number[]> {
  const part = (id: string): Step["goals"][number] => ({ id, label: "", said: "" });
  const [goals, ask] = [route.goals.map(part), route.answers.map(part)];
  const step: Step = { id: "", title: "", text: "", fresh: true, print: "", hints: [], goals, ask };
  const deck: Deck = {
    start: { at: 0, actions: 0 },
    cards: [{ kind: "task", at: 0, html: "" }],
    results: Object.fromEntries(route.goals.map((id) => [id, ["card"]])),
    missed: {},
    hints: [],
    oneBranch: true,
    rounds: route.rounds.map(([reached, moves, wait]) => ({ reached, moves, wait })),
    patience: route.patience,
  };
  let [at, actions] = [0, 0];
  const cluster = (): Cluster => {
    const found = route.results.filter((one) => one.at <= at && one.actions <= actions);
    const here = found.filter(({ missed }) => !missed).map(({ goal }) => goal);
    const missed = found.filter(({ missed }) => missed).map(({ goal }) => goal);
    return { branch: 1, at, actions, playing: false, until: undefined, here, reached: here, missed };
  };
  const send = async (command: Command): Promise<boolean> => {
    const next = route.results.find((one) => one.at > at && one.actions <= actions);
    if (command.do === "run") at = Math.min(command.until, next?.at ?? Infinity);
    return true;
  };
  const host = { cluster, send, isDriven: () => false, changed: () => undefined, finished: () => undefined };
  const play = new Playthrough(step, deck, { openingPages: 0, isLastStep: true }, host);
  play.update();
  const stops: number[] = [];
  for (const { run } of route.stops) {
    if (run) play.next();
    else {
      actions++;
      play.update();
    }
    for (await idle(); play.spot.kind === "outcome"; await idle()) play.next();
    stops.push(at);
  }
  return stops;
}

test("the player stops the clock where lesson check does", async () => {
  const lines = outputLines("go test ./lesson -run TestPacing", "pacing.ndjson");
  for (const route of lines.map((line) => JSON.parse(line) as Route))
    assert.deepEqual(
      await stopsOf(route),
      route.stops.map(({ at }) => at),
      route.task,
    );
});
