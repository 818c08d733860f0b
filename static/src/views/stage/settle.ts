// Where messages are drawn while the clock is paused. It often pauses at the instant when a server sends several,
// and they would cover each other and the server. So each slides along its path to the nearest free spot.

import type { Model } from "../model";
import { boxAround, kept } from "../ring/boxes";
import { type Box, isSmall, routeOf, type Stage } from "../ring/geometry";
import { widthFor, wordFor } from "../ring/message-label";
import { along, isCrowd, type Stack } from "../ring/message-stacks";
import { crossing, sidesOf } from "../ring/sides";
import { depth, type Shape } from "./placement";

/** boxOf is the room that a message's pill or dot takes. */
export function boxOf({ at, front }: Pick<Stack, "at" | "front">, model: Model): Box {
  const text = wordFor(front, model);
  return text === "" ? boxAround(at, 10, 10) : boxAround(at, widthFor(front, model) + 2, 27);
}

const allSteps = Array.from({ length: 21 }, (_, i) => i / 20);

/** How far a message may step off its path if it's too wide for the room between two servers. */
const sidesteps = [0, 14, -14, 28, -28, 42, -42];

/** On a shorter route, a message seems to stand still. */
const shortestRoute = 16;

/** Two pills can overlap this much without hiding a letter. */
const pillPadding = 6;

export function settle(
  stacks: readonly Stack[],
  on: Stage,
  obstacles: readonly Shape[],
  model: Model,
  unmoved: readonly Stack[] = [],
): readonly Stack[] {
  const pills = unmoved.map((stack) => boxOf(stack, model));
  const covered = (box: Box): number => pills.reduce((sum, one) => sum + depth(box, one), 0);
  return stacks.map((stack) => {
    const { front, limit } = stack;
    const route = routeOf(on, front.from, front.to);
    if (route === undefined) return stack;
    const part = stack.way / route.length;
    const { width, height } = boxOf(stack, model);
    let best = { stack, cost: Infinity };
    // A message that gets lost must not be drawn past the point where it does.
    const end = limit ?? (front.dies === undefined ? 1 : 0.5);
    const steps = allSteps.filter((step) => step <= end);
    const angle = (route.degrees * Math.PI) / 180;
    // A message on a cut link keeps to it. Another one stays on its side of the crack.
    const sides = route.bend ? [] : sidesOf([...on.servers.keys()], model.state.cuts);
    for (const aside of limit === undefined ? sidesteps : [0]) {
      if (Math.abs(aside) >= best.cost) break;
      for (const other of [part, ...steps]) {
        const { at: spot, tail } = along(route, other);
        const at = {
          x: kept(spot.x - aside * Math.sin(angle), width / 2, on.box),
          y: spot.y + aside * Math.cos(angle),
        };
        const box = boxAround(at, width, height);
        if (aside !== 0 && (box.y < on.box.y || box.y + height > on.box.y + on.box.height)) continue;
        // Touching two servers is better than going under one.
        const under = obstacles.reduce((sum, one) => sum + (depth(box, one) + 2) ** 2 - 4, 0);
        const cost = under + covered(box) + 8 * Math.abs(other - part) + Math.abs(aside);
        if (cost >= best.cost || (aside !== 0 && sides[0] && crossing(on, sides, { from: spot, to: at }) < 1.5))
          continue;
        best = { stack: { ...stack, at, tail: aside === 0 ? tail : at }, cost };
      }
    }
    pills.push(boxOf(best.stack, model));
    return best.stack;
  });
}

/**
 * The playground keeps each message to the stretch of its path where it's in full view, so that it still moves with each step.
 * Only one that is hidden there too settles elsewhere. A crowd stays as it is.
 */
export function uncover(stacks: readonly Stack[], on: Stage, taken: readonly Shape[], model: Model): readonly Stack[] {
  if (isCrowd(stacks, on)) return stacks;
  const isHidden = (box: Box): boolean => taken.some((shape) => depth(box, shape) > 0);
  const inView = stacks.map((stack) => {
    const route = routeOf(on, stack.front.from, stack.front.to);
    if (route === undefined || stack.limit !== undefined || !model.motion) return stack;
    const { width, height } = boxOf(stack, model);
    const free = allSteps.filter((step) => !isHidden(boxAround(route.at(step), width, height)));
    const [first = 0, last = 1] = [free[0], free.at(-1)];
    return { ...stack, ...along(route, first + ((last - first) * stack.way) / route.length) };
  });
  // Messages that leave a server together would hide each other.
  const isLeaving = ({ front }: Stack): boolean => model.motion && front.sent === model.state.now;
  const hidden = inView.filter((stack) => isLeaving(stack) || isHidden(boxOf(stack, model)));
  const unmoved = inView.filter((stack) => !hidden.includes(stack));
  const moved = settle(hidden, on, taken, model, unmoved);
  const all = inView.map((stack) => moved[hidden.indexOf(stack)] ?? stack);
  // A word steps aside for another word. A small ring has no room for that: see message-words.ts.
  const isWorded = ({ front }: Stack): boolean => wordFor(front, model) !== "";
  for (const stack of isSmall(on) ? [] : all.filter(isWorded)) {
    const others = all.filter((one) => one !== stack && isWorded(one)).map((one) => boxOf(one, model));
    if (others.some((box) => depth(boxOf(stack, model), box) > pillPadding))
      all.splice(all.indexOf(stack), 1, ...settle([stack], on, [...taken, ...others], model));
  }
  return all;
}

/** Between close neighbors, a message hardly moves and is never in full view, so it settles while the clock runs too. */
export function unsqueeze(
  stacks: readonly Stack[],
  on: Stage,
  taken: () => readonly Shape[],
  model: Model,
): readonly Stack[] {
  const tight = stacks.filter(({ front }) => (routeOf(on, front.from, front.to)?.length ?? 0) < shortestRoute);
  if (tight.length === 0 || isCrowd(stacks, on)) return stacks;
  const moved = settle(tight, on, taken(), model);
  return stacks.map((stack) => moved[tight.indexOf(stack)] ?? stack);
}
