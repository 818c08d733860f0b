// Tries a page at several window sizes.

import type { Page } from "playwright-core";

/** Resizes the window to a size such as "1280x720", and waits until the page has arranged itself. */
export async function resize(page: Page, size: string): Promise<{ readonly width: number; readonly height: number }> {
  const [width = 0, height = 0] = size.split("x").map(Number);
  await page.setViewportSize({ width, height });
  // The table makes its room in one frame, and the ring takes the rest in the next.
  await page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  });
  return { width, height };
}

/** Lists the selectors that match nothing, or an element whose bottom edge stays covered or out of view. */
export function hidden(page: Page, ...selectors: readonly string[]): Promise<readonly string[]> {
  return page.evaluate(async (all) => {
    const isHidden = (one: Element): boolean => {
      const { x, bottom, width } = one.getBoundingClientRect();
      return !(one.closest("pg-ring") ?? one).contains(document.elementFromPoint(x + width / 2, bottom - 2));
    };
    const fails = (one: string): boolean =>
      !document.querySelector(one) || [...document.querySelectorAll(one)].some(isHidden);
    // The page may still be arranging itself, so everything has to be in view in three frames in a row.
    for (let frame = 0, calm = 0; frame < 1000 && calm < 3; frame++) {
      await new Promise(requestAnimationFrame);
      calm = all.some(fails) ? 0 : calm + 1;
    }
    return all.filter(fails);
  }, selectors);
}
