// Which messages on the ring show their word. The others keep their mark. No DOM: stacks in, words out.

import type { Message } from "../../wire/protocol";
import type { Model } from "../model";
import { pillWidth } from "../picture/message";
import { family, glyphOf, kindOf } from "../shared/glyph";
import { depth, type Shape } from "../stage/placement";
import { boxAround, kept } from "./boxes";
import type { Box } from "./geometry";
import { lookOf, wordFor } from "./message-label";
import type { Stack } from "./message-stacks";

/** `x` is where the word's center is, which keeps it inside the picture. */
export type Word = { readonly text: string; readonly x: number };

type Wish = {
  /** What it would like to say, best first. */
  readonly texts: readonly { readonly text: string; readonly width: number }[];
  readonly rank: number;
};

/** A moving word appears at most once: after it has given way, it doesn't come back. */
type Phase = "waiting" | "shown" | "gone";

/** Two pills can touch without hiding a letter. */
const slack = { width: 4, height: 21 };

/** A moving word appears only this far from the others, or it would give way again at once. */
const clearance = 14;

export class MessageWords {
  readonly #known = new Map<number, { wish: Wish; phase: Phase; call: number }>();
  #calls = 0;

  /**
   * While the messages stand still, pass the `obstacles` that a word must keep clear of. Moving words pass under
   * them. `isReworded` says that the state has changed since the last call.
   */
  choose(
    stacks: readonly Stack[],
    frame: Box,
    model: Model,
    obstacles: readonly Shape[] | undefined,
    isReworded = true,
  ): ReadonlyMap<Stack, Word> {
    const named = obstacles && model.detailed ? firstOfFans(stacks) : undefined;
    const call = ++this.#calls;
    if (obstacles) this.#known.clear();
    else if (this.#known.size > 2 * model.state.messages.length) this.#forgetArrived(model);
    const wishing = stacks.flatMap((stack) => {
      const known = this.#known.get(stack.front.id);
      if (known?.phase === "gone") return [];
      const wish = known && !isReworded ? known.wish : wishOf(stack.front, model, named?.has(stack) === true);
      // A message that was hidden in a stack has given way too.
      const phase: Phase = known?.phase === "shown" && known.call < call - 1 ? "gone" : (known?.phase ?? "waiting");
      const memory = { wish, phase, call };
      this.#known.set(stack.front.id, memory);
      return wish.texts.length === 0 || memory.phase === "gone" ? [] : { stack, memory };
    });
    const order = ({ memory }: (typeof wishing)[number]): number =>
      2 * memory.wish.rank + Number(memory.phase !== "shown");
    const [words, taken] = [new Map<Stack, Word>(), [] as Box[]];
    for (const { stack, memory } of wishing.sort((a, b) => order(a) - order(b))) {
      const margin = obstacles || memory.phase === "shown" ? 0 : clearance;
      for (const { text, width } of memory.wish.texts) {
        const at = { x: kept(stack.at.x, width / 2, frame), y: stack.at.y };
        const box = boxAround(at, width - slack.width, slack.height);
        const room = margin === 0 ? box : boxAround(at, box.width + margin, box.height + margin);
        if (taken.some((other) => depth(room, other) > 0) || obstacles?.some((shape) => depth(box, shape) > 0))
          continue;
        taken.push(box);
        words.set(stack, { text, x: at.x });
        break;
      }
      memory.phase = words.has(stack) ? "shown" : memory.phase === "shown" ? "gone" : "waiting";
    }
    return words;
  }

  #forgetArrived({ state }: Model): void {
    const flying = new Set(state.messages.map(({ id }) => id));
    for (const id of this.#known.keys()) if (!flying.has(id)) this.#known.delete(id);
  }
}

/** Refusals and writes come first, then votes. */
export function rankOf(message: Message): number {
  const glyph = glyphOf(message);
  const isWrite = glyph === "clientRequest" || message.entries?.some(({ type }) => type !== "noop");
  return kindOf(glyph) === "refusal" || isWrite ? 0 : family(glyph) === "vote" ? 1 : glyph === "heartbeat" ? 3 : 2;
}

function wishOf(message: Message, model: Model, isNamed: boolean): Wish {
  const texts = [isNamed ? message.type : "", wordFor(message, model)].filter((text) => text !== "");
  const glyph = glyphOf(message);
  return { texts: texts.map((text) => ({ text, width: pillWidth(lookOf(glyph, text)) })), rank: rankOf(message) };
}

/** Of the requests that a server sent together, the first has the RPC's name. */
function firstOfFans(stacks: readonly Stack[]): ReadonlySet<Stack> {
  const fans = new Map<string, Stack>();
  for (const stack of stacks) {
    const { from, type, sent } = stack.front;
    const fan = `${from} ${type} ${sent}`;
    const glyph = glyphOf(stack.front);
    if (!fans.has(fan) && kindOf(glyph) === "request" && family(glyph) !== "client") fans.set(fan, stack);
  }
  return new Set(fans.values());
}
