// The playground in a browser of late 2021, made of the newest: names can be read, and controls are where the newest has them.

import assert from "node:assert/strict";
import type { Frame } from "playwright-core";
import { debugging } from "../src/browser/panels";
import { controls, inPlace } from "./support/controls";
import { coursePage } from "./support/course-page";
import { age } from "./support/older";
import { painted, readable } from "./support/readable";
import { type Stage, suite } from "./support/suite";
import type { Visit } from "./support/visit";

const test = suite();

/** What is compared, as a page or within one. */
type Scene = { readonly v: Visit; readonly frame: Frame; readonly servers: number };

const scenes: Readonly<Record<string, (stage: Stage) => Promise<Scene>>> = {
  "the page": async ({ still }) => {
    const v = await still({}, { panels: debugging });
    return { v, frame: v.page.mainFrame(), servers: 5 };
  },
  "a lesson": async ({ program, visit }) => {
    const v = await visit(`${program.url}/lessons/election#text`);
    await v.button("ui.lessons.begin").first().click();
    return { v, frame: v.page.mainFrame(), servers: 3 };
  },
  "an embed": async ({ program, visit }) => {
    const embed = `<iframe title="A cluster" src="${program.url}/embed?servers=3&seed=7&paused=1" width="800" height="600"></iframe>`;
    const v = await coursePage(embed, visit);
    v.watch.expect(new RegExp(`request to another host: (http|ws)://${new URL(program.url).host}/`));
    const frame = await (await v.page.locator("iframe").elementHandle())?.contentFrame();
    assert.ok(frame);
    await frame.locator("a.begin").click();
    return { v, frame, servers: 3 };
  },
};

for (const [name, scene] of Object.entries(scenes)) {
  test(`without the newest CSS ${name} can be read in both themes, and its controls are where they were`, async (stage) => {
    const { v, frame, servers } = await scene(stage);
    const newest = await found(v, frame);
    await age(v.context);
    await frame.goto(frame.url());
    const older = await found(v, frame);
    for (const [i, [when, there]] of newest.entries()) inPlace(older[i]?.[1] ?? [], there, when);
    for (const colorScheme of ["dark", "light"] as const) {
      await v.page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
      await frame.waitForFunction((wanted) => matchMedia(`(prefers-color-scheme: ${wanted})`).matches && document.getAnimations().length === 0, colorScheme);
      readable(await frame.evaluate(painted), servers);
    }
  });
}

/** found gives the places of the controls with a server's menu, without, and with a dialog. */
async function found({ page }: Visit, frame: Frame): Promise<readonly (readonly [string, Awaited<ReturnType<typeof controls>>])[]> {
  await frame.locator('html[data-connection="open"]').waitFor({ state: "attached" });
  // A menu opens where its server is, and a lesson's scripts move the ring when they arrive.
  if ((await frame.locator("pg-player").count()) > 0) {
    await frame.locator("pg-player[data-spot]:not([data-busy])").waitFor();
    await frame.locator("pg-ring .ring.annotated").waitFor();
  }
  await frame.evaluate(async () => {
    for (let drawn = 0; drawn < 3; drawn++) await new Promise(requestAnimationFrame);
  });
  const menu = frame.getByRole("menu");
  const dialog = frame.locator("dialog[open]");
  await frame.locator('pg-ring [data-server="S2"]').click();
  await menu.waitFor();
  const withMenu = await frame.evaluate(controls);
  await page.keyboard.press("Escape");
  await menu.waitFor({ state: "hidden" });
  const plain = await frame.evaluate(controls);
  await page.keyboard.press("?");
  await dialog.waitFor();
  const withDialog = await frame.evaluate(controls);
  await page.keyboard.press("Escape");
  await dialog.waitFor({ state: "hidden" });
  return [["with a menu", withMenu], ["with nothing open", plain], ["with a dialog", withDialog]];
}
