// The details that the detailed view writes next to each message while the clock is paused.

import type { Translator } from "../../words/i18n";
import type { Model } from "../model";
import { boxAround, widthOf } from "./boxes";
import type { Box, Point, Stage } from "./geometry";
import { labelHeight, placed } from "./label-placement";
import { messageLabel, widthFor } from "./message-label";
import type { Stack } from "./message-stacks";

export type Label = { readonly text: string; readonly at: Point };

/** The font size of a label, as in the style sheet. */
const labelSize = 12;

/** placeLabels leaves out the labels that don't fit. The selected server's messages choose first. */
export function placeLabels(
  stacks: readonly Stack[],
  on: Stage,
  model: Model,
  taken: readonly Box[],
): ReadonlyMap<Stack, Label> {
  const { selected, words } = model;
  const across = ({ front }: Stack): number => Math.max(25, widthFor(front, model));
  const texts = new Map(stacks.map((stack) => [stack, textOf(stack, words)]));
  const wishes = stacks.map((stack) => ({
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
      ...[...on.servers.values()].map((at) => boxAround(at, 2 * on.radius + 6, 2 * on.radius + 6)),
      ...stacks.map((stack) => boxAround(stack.at, across(stack), 23)),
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
