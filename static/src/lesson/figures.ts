// Which figure a card shows, and which of its drawings belongs to a moment. See lesson/figure.go.

import type { Of } from "../wire/json";
import { list, number, record, text } from "../wire/json";
import type { Micros } from "../wire/protocol";
import type { Deck } from "./deck";

export const drawings = list(record({ at: number, html: text, description: text }));
export type Drawing = Of<typeof drawings>[number];

export type Choice = { readonly name: string; readonly alone: boolean };

const withFigures = record({ figures: record({}, { default: text, alone: list(text) }) });

/** The figure of a card with this HTML. It is undefined if the card shows only the cluster. */
export function figureOf(deck: Deck | undefined, html: string): Choice | undefined {
  const figures = withFigures(deck) ? deck.figures : undefined;
  const name = /<span data-figure="([^"]*)"/.exec(html)?.[1] ?? figures?.default;
  return name === undefined || name === "none" ? undefined : { name, alone: figures?.alone?.includes(name) ?? false };
}

/** Drawings that sample the run from one time to another. */
export type Reel = { readonly from: Micros; readonly to: Micros; readonly drawings: readonly Drawing[] };

/** A sample is good enough while the clock runs. A pause needs a drawing of its own moment. */
export function covers({ from, to }: Reel, at: Micros, playing: boolean): boolean {
  return playing ? from <= at && at <= to : at === from || at === to;
}

export function drawingAt({ drawings }: Reel, at: Micros): Drawing | undefined {
  return drawings.filter((drawing) => drawing.at <= at).pop() ?? drawings[0];
}
