// Which messages have room for their words while the clock is paused, and for the details of the detailed view.

import type { Translator } from "../../words/i18n";
import type { Model } from "../model";
import { glyphOf, kindOf } from "../shared/glyph";
import { circle, depth } from "../stage/placement";
import { boxAround, widthOf } from "./boxes";
import { type Box, isSmall, type Point, type Stage } from "./geometry";
import { labelHeight, overlap, placed } from "./label-placement";
import { messageLabel, widthFor, wordFor } from "./message-label";
import { isCrowd, type Stack } from "./message-stacks";

export type Label = { readonly text: string; readonly at: Point };

/** The font size of a label, as in the style sheet. */
const labelSize = 12;

/**
 * A message whose word would be partly under a server is a dot. In a crowd or on a small ring, so is one whose word would
 * cover other words. Refusals choose first.
 */
export function crowdedOut(
  stacks: readonly Stack[],
  on: Stage,
  widthAcross: (stack: Stack) => number,
): ReadonlySet<Stack> {
  const dots = new Set<Stack>();
  const isTight = isCrowd(stacks, on) || isSmall(on);
  const servers = [...on.servers.values()].map((at) => circle(at, on.radius));
  const taken: Box[] = [];
  const refuses = ({ front }: Stack): number => Number(kindOf(glyphOf(front)) === "refusal");
  for (const stack of [...stacks].sort((a, b) => refuses(b) - refuses(a))) {
    // Two pills can touch without hiding a letter.
    const box = boxAround(stack.at, widthAcross(stack) - 8, 18);
    if (servers.some((one) => depth(box, one) > 0) || taken.some((other) => overlap(box, other))) dots.add(stack);
    else if (isTight) taken.push(box);
  }
  return dots;
}

/** placeLabels leaves out the labels that don't fit or only repeat a word. The selected server's messages choose first. */
export function placeLabels(
  stacks: readonly Stack[],
  on: Stage,
  model: Model,
  taken: readonly Box[],
  dots: ReadonlySet<Stack>,
): ReadonlyMap<Stack, Label> {
  const { selected, words } = model;
  const across = (stack: Stack): number => (dots.has(stack) ? 25 : Math.max(25, widthFor(stack.front, model)));
  const texts = new Map(stacks.map((stack) => [stack, textOf(stack, words)]));
  const labeled = stacks.filter((stack) => dots.has(stack) || texts.get(stack) !== wordFor(stack.front, model));
  const wishes = labeled.map((stack) => ({
    of: stack,
    at: stack.at,
    width: widthOf(texts.get(stack) ?? "", labelSize),
    wider: across(stack) - 25,
    weight: stack.front.from === selected || stack.front.to === selected ? 1 : 0,
  }));
  const places = placed(
    wishes,
    [
      ...taken,
      ...stacks.map((stack) =>
        dots.has(stack) ? boxAround(stack.at, 10, 10) : boxAround(stack.at, across(stack), 23),
      ),
    ],
    on.box,
    labelHeight,
  );
  return new Map(
    [...places].map(([stack, at]) => [
      stack,
      { text: texts.get(stack) ?? "", at: { x: Math.round(at.x), y: Math.round(at.y) } },
    ]),
  );
}

/** A stack has its messages' label if they all have the same one, and otherwise their count. */
function textOf({ messages, front }: Stack, words: Translator): string {
  const text = messageLabel(front, words);
  const n = messages.length;
  return n === 1 || messages.every((message) => messageLabel(message, words) === text)
    ? text
    : words.t("ui.label.several", { n });
}
