// What the playback bar draws, in pixels.

import type { Micros } from "../../wire/protocol";
import type { Writer } from "../spacetime/wordings";
import type { Named } from "./piece-names";
import type { Request } from "./request";

/** A bar that hasn't ended has no right edge, and a point has no width. */
export type Placed = Named & { readonly left: number; right: number | undefined };

export type Piece = Placed & {
  /** The name that is shown, or "" if none fits. */
  readonly text: string;
  /** The lane of the bottom row, counted from the top. A dot is in no lane. */
  readonly lane?: number;
  /** The requests that a name, a dot or a line stands for. A name has exactly one. */
  readonly requests?: readonly Request[];
};

export type Frame = {
  readonly x: (at: Micros) => number;
  /** The instant that the run has got to. */
  readonly now: Micros;
  /** No name reaches beyond this. */
  readonly width: number;
  /** How many lanes the bottom row has. Without any, every request is a dot. */
  readonly lanes: number;
};

export function point(named: Named, left: number): Placed {
  return { ...named, left, right: left };
}

/** Takes the longest name that fits. */
export function fit(placed: Placed, room: number, { widthOf }: Writer): Piece {
  return { ...placed, text: placed.names.find((name) => widthOf(name) <= room) ?? "" };
}

/** However long the run is, a row has at most one piece for each pixel. */
export function lastOfEachPixel<T>(items: readonly T[], leftOf: (item: T) => number): T[] {
  const pixels = items.map((item) => Math.floor(leftOf(item)));
  return items.filter((_, i) => pixels[i] !== pixels[i + 1]);
}
