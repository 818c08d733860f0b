// A class can be open on several of its teacher's devices. The one that was used last presents, and the others show its card.
// They tell who presents from the announced card, which has up to three words: the spot, the tab, and the card that Explore left.

import type { Spot } from "./spot";
import { parseSpot, spotName } from "./spot";

const storageKey = "pg-presenter";

/** Names this tab, also after a reload. */
function ownName(): string {
  const name = Math.random().toString(36).slice(2, 10);
  try {
    if (sessionStorage.getItem(storageKey) === null) sessionStorage.setItem(storageKey, name);
    return sessionStorage.getItem(storageKey) ?? name;
  } catch {
    return name;
  }
}

let thisTab: string | undefined;

export type Presented = {
  readonly spot: Spot | undefined;
  /** Where Explore returns to. */
  readonly left: Spot | undefined;
  /** Undefined if no teacher's page has announced the card. */
  readonly by: "this tab" | "another tab" | undefined;
};

/** The announcement of a card by this tab. `last` is the end of its trail. */
export function presenting(card: string, last: string | undefined): string {
  thisTab ??= ownName();
  const isExploring = card === spotName({ kind: "exploring" });
  return [card, thisTab, ...(isExploring && last !== undefined ? [last] : [])].join(" ");
}

export function presented(announced = ""): Presented {
  const [spot, tab, left] = announced.split(" ");
  if (tab === undefined) return { spot: parseSpot(spot), left: undefined, by: undefined };
  thisTab ??= ownName();
  return { spot: parseSpot(spot), left: parseSpot(left), by: tab === thisTab ? "this tab" : "another tab" };
}
