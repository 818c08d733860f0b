// Places the texts of one row of the timeline. A text starts at its instant, and ends before the next symbol or edge of a
// bar. It takes the longest wording that fits, or none. It never moves to find room, so it can't be out of order.

import type { Look } from "./chart";
import type { Colour } from "./palette";
import { gutter } from "./picture";
import type { Wordings } from "./wordings";

export type BoxKind = Exclude<Look, "follower" | "learner"> | "call" | "outage";

export type Extent = { readonly left: number; readonly right: number };

/** The visible part of a bar. One that hasn't ended reaches the picture's right edge. */
export type Box = Extent & { readonly kind: BoxKind };

export type Caption = Extent & {
  readonly text: string;
  readonly y: number;
  readonly color?: Colour | undefined;
  /** The bar that it is written on. */
  readonly box?: Box | undefined;
  /** Where the thing that it names begins. */
  readonly since: number;
  /** It names a bar that began out of view, and stays at the left edge while the picture moves. */
  readonly isPinned?: boolean;
  /** How far the picture can move before it must be placed again. */
  readonly slack?: number;
  readonly isOnArrow?: boolean;
};

/** From a bar's edge or a symbol to its text. */
export const indent = 4;

/** No text fits in less. */
export const leastRoom = 9;

export class Row {
  readonly y: number;
  readonly boxes: Box[] = [];
  readonly symbols: Extent[] = [];
  readonly captions: Caption[] = [];
  readonly #width: number;
  readonly #widthOf: (text: string) => number;

  constructor(y: number, width: number, widthOf: (text: string) => number) {
    this.y = y;
    this.#width = width;
    this.#widthOf = widthOf;
  }

  boxAt(x: number): Box | undefined {
    return this.boxes.find(({ left, right }) => left <= x && x < right);
  }

  /** Writes to the right of `after` and left of `limit`, and returns whether a wording fit. Add all boxes and symbols first. */
  write(since: number, after: number, { texts, color }: Wordings, limit = Infinity): boolean {
    const left = after + indent;
    if (texts.length === 0 || left >= limit) return false;
    const end = Math.min(limit, this.#endOfRoom(left));
    if (end - left < leastRoom) return false;
    for (const text of texts) {
      const right = left + this.#widthOf(text);
      if (right + 2 > end) continue;
      const isPinned = after < gutter + 0.5;
      const slack = isPinned ? end - right : after - gutter;
      this.captions.push({ text, color, box: this.boxAt(left), left, right, y: this.y, since, isPinned, slack });
      return true;
    }
    return false;
  }

  #endOfRoom(x: number): number {
    let end = this.#width;
    for (const { left, right } of this.boxes) if (right > x) end = Math.min(end, left > x ? left : right);
    for (const { left, right } of this.symbols) if (right > x) end = Math.min(end, left);
    for (const { left, right } of this.captions) if (right + indent > x) end = Math.min(end, left - indent);
    return end;
  }
}
