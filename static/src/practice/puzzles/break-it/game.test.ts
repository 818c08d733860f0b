import assert from "node:assert/strict";
import { test } from "node:test";

import { Game, type Moves, type Progress } from "./game";

const after = (moves: Moves): Progress => ({ position: { servers: [], messages: [] }, labels: {}, steps: moves });

function start(): { game: Game; requests: string[] } {
  const requests: string[] = [];
  const game = new Game(after([]), async (moves) => {
    requests.push(moves.join());
    if (moves.includes("lost")) throw new Error("offline");
    return after(moves);
  });
  return { game, requests };
}

test("a double tap makes one move, and undoing and repeating it needs no request", async () => {
  const { game, requests } = start();
  assert.deepEqual(await Promise.all([game.play("a"), game.play("a")]), [true, false]);
  await game.show([]);
  await game.play("a");
  assert.deepEqual([game.progress.steps, requests], [["a"], ["a"]]);
});

test("a move that fails keeps the position, and the next one works", async () => {
  const { game } = start();
  await game.play("a");
  await game.play("lost");
  assert.deepEqual([game.moves, game.hasFailed], [["a"], true]);
  await game.play("b");
  assert.deepEqual([game.moves, game.hasFailed], [["a", "b"], false]);
});

test("starting over wins against a move in flight", async () => {
  const { game } = start();
  await game.play("a");
  await Promise.all([game.play("b"), game.show([])]);
  assert.deepEqual([game.moves, game.progress.steps], [[], []]);
});

test("a hint is only shown in the position that it is about", async () => {
  const { game } = start();
  const ask = async (moves: Moves) => ({ text: `after ${moves}` });
  await game.play("a");
  await game.advise(ask);
  assert.deepEqual(game.hint, { text: "after a" });
  await Promise.all([game.advise(ask), game.show([])]);
  assert.equal(game.hint, undefined);
});

test("a hint gives the plan and its reason before it gives a move", async () => {
  const { game } = start();
  const ask = async () => ({ text: "Do a.", move: "a", plan: "plan", reason: "reason" });
  await Promise.all([game.advise(ask), game.advise(ask)]);
  assert.deepEqual([game.plan, game.hint], ["plan", { text: "reason" }]);
  await game.advise(ask);
  assert.equal(game.hint?.move, "a");
});
