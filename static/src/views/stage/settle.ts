// Where messages are drawn while a lesson is paused. A lesson often pauses at the instant when a server sends several,
// and they would cover each other and the server. So each slides along its path to the nearest free spot.

import type { Model } from "../model";
import { boxAround } from "../ring/boxes";
import { type Box, messageAt, progress, type Stage } from "../ring/geometry";
import { widthFor, wordFor } from "../ring/message-label";
import { isCrowd, type Stack } from "../ring/message-stacks";
import { depth, type Shape } from "./placement";

/** boxOf is the room that a message's pill or dot takes. */
export function boxOf({ at, front }: Pick<Stack, "at" | "front">, model: Model): Box {
  const text = wordFor(front, model);
  return text === "" ? boxAround(at, 10, 10) : boxAround(at, widthFor(front, model) + 2, 27);
}

export function settle(
  stacks: readonly Stack[],
  on: Stage,
  obstacles: readonly Shape[],
  model: Model,
): readonly Stack[] {
  const taken = [...obstacles];
  return stacks.map((stack) => {
    const { front } = stack;
    const { part } = progress(front, model.shown);
    const { width, height } = boxOf(stack, model);
    let best = { stack, cost: Infinity };
    // A message that gets lost must not be drawn past the point where it does.
    const steps = Array.from({ length: front.dies === undefined ? 21 : 11 }, (_, i) => i / 20);
    for (const other of [part, ...steps]) {
      const drawn = messageAt(on, { ...front, sent: 0, arrives: 1 }, other, true) ?? stack;
      const box = boxAround(drawn.at, width, height);
      const cost = taken.reduce((sum, shape) => sum + depth(box, shape), 0) + 8 * Math.abs(other - part);
      if (cost < best.cost) best = { stack: { ...stack, at: drawn.at, tail: drawn.tail }, cost };
    }
    taken.push(boxOf(best.stack, model));
    return best.stack;
  });
}

/** The playground only moves the messages that are just leaving, so that the others move with each step. A crowd stays as it is. */
export function uncover(stacks: readonly Stack[], on: Stage, taken: readonly Shape[], model: Model): readonly Stack[] {
  if (isCrowd(stacks, on)) return stacks;
  const covering = stacks.filter(
    (stack) => stack.front.sent === model.state.now && taken.some((shape) => depth(boxOf(stack, model), shape) > 0),
  );
  const moved = settle(covering, on, taken, model);
  return stacks.map((stack) => moved[covering.indexOf(stack)] ?? stack);
}
