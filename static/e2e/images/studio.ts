// What the image generators share. They need ImageMagick's `convert`.

import { execFileSync } from "node:child_process";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import type { Playground, Session } from "../support/playground";
import type { State } from "../support/stream";

export type Studio = { readonly browser: Browser; readonly program: Playground; readonly folder: string };

/** open shows a page in English and in the light theme, once its typeface has loaded. */
export async function open({ browser }: Studio, url: string, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 1200, height: 700 },
    colorScheme: "light",
    locale: "en-US",
    ...options,
  });
  await page.goto(url);
  // A lesson's link leads on to its player after it has loaded.
  await page.locator("[data-opening]").waitFor({ state: "detached" });
  await page.waitForLoadState();
  await page.evaluate(() => document.fonts.load('16px "Inter Playground"'));
  return page;
}

/** reach steps a cluster until it is as wanted, and waits for the page to show that moment. */
export async function reach(page: Page, session: Session, wanted: (state: State) => boolean): Promise<void> {
  const seq = await session.runTo(String(wanted), (state, last) => (wanted(state) ? last : undefined));
  await page.locator(`html[data-seq="${seq}"]`).waitFor({ state: "attached" });
}

/** save writes a screenshot with a palette, which makes the file about a third as large. */
export function save({ folder }: Studio, name: string, png: Buffer): void {
  execFileSync("convert", ["png:-", "-strip", "+dither", "-colors", "255", `png8:${folder}/${name}.png`], {
    input: png,
  });
}
