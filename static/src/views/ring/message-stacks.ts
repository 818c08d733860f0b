// The messages under way as the stage shows them: those that would hide each other on one link stand as one stack.

import type { Flight, Micros } from "../../wire/protocol";
import { messageAt, routeOf } from "./geometry";
import type { Drawn, Route, Stage } from "./geometry";

export type Stack = Drawn & {
  /** The one that is ahead of the others, and stands for them. */
  readonly front: Flight;
  /** All of them, the front first. */
  readonly messages: readonly Flight[];
};

/** Nearer to each other than this, of one glyph the letter would be hidden. */
const legible = 14;

/** traffic places the messages in flight at the time shown, in the order in which they were sent. */
export function traffic(on: Stage, messages: readonly Flight[], shown: Micros, motion: boolean): readonly Stack[] {
  // This runs for every message in every frame, so it copies as little as it can.
  const links = new Map<Route | undefined, Growing[]>();
  const all: Growing[] = [];
  for (const front of messages) {
    const drawn = messageAt(on, front, shown, motion);
    if (drawn === undefined) continue;
    const stack = { at: drawn.at, tail: drawn.tail, opacity: drawn.opacity, way: drawn.way, degrees: drawn.degrees, front, messages: [front] };
    const route = routeOf(on, front.from, front.to);
    if (!links.get(route)?.push(stack)) links.set(route, [stack]);
    all.push(stack);
  }
  links.forEach(merge);
  return all.filter((stack) => stack.messages.length > 0);
}

/** A crowd has too many messages to find a free spot for each. */
export function isCrowd(stacks: readonly Stack[], { servers }: Stage): boolean {
  return stacks.length > 2 * servers.size;
}

type Growing = Omit<Stack, "messages" | "opacity"> & { messages: Flight[]; opacity: number };

/** merge moves each message of a link into the stack just ahead of it, if there is one. */
function merge(link: Growing[]): void {
  let ahead: Growing | undefined;
  for (const next of link.sort((a, b) => b.way - a.way)) {
    if (ahead === undefined || ahead.way - next.way >= legible) {
      ahead = next;
      continue;
    }
    ahead.messages.push(next.front);
    ahead.opacity = Math.max(ahead.opacity, next.opacity);
    next.messages = [];
  }
}
