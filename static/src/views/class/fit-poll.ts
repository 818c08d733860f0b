// A class can't scroll the projector, so large text shrinks again until a poll's question and all its answers fit.

import { isLarge } from "../../browser/large-type";

/** Shares of the large size, as `--fit` in large.css. */
const sizes = [1, 0.9, 0.8, 0.7, 0.6];

export function fitPoll(poll: HTMLElement): void {
  const overflows = (one: Element): boolean =>
    one.scrollHeight > one.clientHeight + 1 && getComputedStyle(one).overflowY !== "visible";
  for (const size of sizes) {
    poll.style.setProperty("--fit", String(size));
    if (!isLarge() || ![poll, ...poll.children].some(overflows)) return;
  }
}
