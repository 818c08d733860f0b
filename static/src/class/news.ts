// What the page of a class says aloud when it has come about.

import type { Room } from "../wire/class";

/** News is what a page says aloud when it has come about. */
export type News = "asked" | "closed" | "right" | "wanted" | "you" | "student" | "teacher" | "ended" | "moved";

/** news compares two states of a class; what was so when the page came is no news. */
export function news(before: Room | undefined, after: Room): readonly News[] {
  if (before === undefined) return [];
  const all: News[] = [];
  const [was, is] = [before.question, after.question];
  if (is?.open === true && !(was?.id === is.id && was.open)) all.push("asked");
  if (was?.open === true && is?.id === was.id && !is.open) all.push("closed");
  // A prediction's answer is announced by its verdict card.
  if (is?.right !== undefined && is.lesson === undefined && (was?.id !== is.id || was.right === undefined)) all.push("right");
  if (after.role === "student" && before.role === "student" && after.wanted && !before.wanted && !after.agreed) all.push("wanted");
  if (after.role === "student" && before.role === "student" && (after.missedMoves ?? 0) > (before.missedMoves ?? 0)) all.push("moved");
  if (after.shown !== before.shown) all.push(after.shown === "you" || after.shown === "teacher" ? after.shown : "student");
  if (after.ended && !before.ended) all.push("ended");
  return all;
}
