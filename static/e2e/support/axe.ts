// Accessibility, checked by axe: every rule it has, those of WCAG 2.2 AA and its own good practice. The
// size of targets it has to be asked for. It takes a second for a whole page, as long as many a test: so rules about
// single elements are asked only where something stands that no page showed before, and those about a whole page where it is made
// up as none was.

import type axe from "axe-core";
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "playwright-core";
import { news } from "./news";

const source = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** What compares parts of the page, or counts them: all of it has to be looked at. */
const ABOUT_THE_WHOLE = [
  "accesskeys",
  "bypass",
  "duplicate-id-aria",
  "frame-title-unique",
  "heading-order",
  "landmark-no-duplicate-banner",
  "landmark-no-duplicate-contentinfo",
  "landmark-no-duplicate-main",
  "landmark-one-main",
  "landmark-unique",
  "page-has-heading-one",
  "region",
];

/** What another theme can change. */
const ABOUT_COLOURS = ["color-contrast", "link-in-text-block"];

/** noViolations fails with what axe finds wrong on the page as it stands. */
export async function noViolations(page: Page, when: string): Promise<void> {
  await page.evaluate(() => {
    // Text that is still fading in doesn't have its final contrast.
    for (const one of document.getAnimations()) {
      if (one instanceof CSSAnimation && one.effect?.getComputedTiming().endTime !== Infinity) one.finish();
    }
  });
  assert.deepEqual(await violations(page), [], `violations ${when}`);
}

/** noViolationsInBothThemes does so in the theme in which the page is, and looks at its colours in the other one. */
export async function noViolationsInBothThemes(page: Page, when: string): Promise<void> {
  assert.deepEqual(await violationsInBothThemes(page), [], `violations ${when}`);
}

/** Lists the violations, each with its theme. */
export async function violationsInBothThemes(page: Page): Promise<readonly string[]> {
  const dark = await page.evaluate(() => matchMedia("(prefers-color-scheme: dark)").matches);
  const [now, other] = dark ? (["dark", "light"] as const) : (["light", "dark"] as const);
  await inTheme(page, now);
  const found = (await violations(page)).map((one) => `(${now}) ${one}`);
  await inTheme(page, other);
  found.push(...(await violations(page, true)).map((one) => `(${other}) ${one}`));
  await inTheme(page, now);
  return found;
}

/** inTheme has the page light or dark, at once. */
async function inTheme(page: Page, colorScheme: "light" | "dark"): Promise<void> {
  await page.emulateMedia({ colorScheme });
  await page.evaluate(() => {
    // Half a colour is no colour to judge.
    for (const one of document.getAnimations()) {
      if (one.effect?.getComputedTiming().endTime === Infinity) one.cancel();
      else one.finish();
    }
  });
}

/** noViolationsAtTheEnd checks the page as a test leaves it, in both themes unless told otherwise. The page is of no use afterwards. */
export async function noViolationsAtTheEnd(page: Page, themes: "both themes" | "this theme" = "both themes"): Promise<void> {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    window.requestAnimationFrame = () => 0; // a cluster that goes on must not change what is being looked at
  });
  if (themes === "both themes") await noViolationsInBothThemes(page, "at the end");
  else await noViolations(page, "at the end");
}

/** violations runs axe, which is put into the page once: of all that it looks at, only what is wrong is written down. */
async function violations(page: Page, onlyColours = false): Promise<readonly string[]> {
  const { around, elements, whole } = await news(page);
  if (!elements && (onlyColours || !whole)) return [];
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(source);
  return around.evaluate(
    async (around, { onlyColours, colours, about, whole }) => {
      const elements = around.filter((element) => element.isConnected);
      const { axe: here } = window as unknown as { readonly axe: typeof axe };
      const options = { resultTypes: ["violations" as const], preload: false };
      const one = onlyColours ? { runOnly: colours } : { rules: { "target-size": { enabled: true }, ...Object.fromEntries(about.map((id) => [id, { enabled: false }])) } };
      const found = [
        ...(elements.length === 0 ? [] : (await here.run({ include: elements }, { ...options, ...one })).violations),
        ...(onlyColours || !whole ? [] : (await here.run(document, { ...options, runOnly: about })).violations),
      ];
      return found.map(({ id, help, nodes }) => `${id}: ${help}\n${nodes.map((node) => `    ${node.html}\n    ${node.failureSummary ?? ""}`).join("\n")}`);
    },
    { onlyColours, colours: ABOUT_COLOURS, about: ABOUT_THE_WHOLE, whole },
  );
}
