// The text, the picture and the main button are visible together on the screens that people have.

import assert from "node:assert/strict";
import type { Frame, Page } from "playwright-core";
import { suite } from "./support/suite";

const test = suite();

const calm = { reducedMotion: "reduce" } as const;

/** The last four are the first four at 200% zoom. */
const sizes = "1280x720 1366x650 1920x1080 1024x768 390x664 360x560 844x340 640x360 683x325 960x540 512x384";

/** Lists the parts that are outside the window, or too small to be of use. */
async function misfits(page: Page, parts: readonly string[], frame?: Frame): Promise<string[]> {
  const found: string[] = [];
  for (const size of sizes.split(" ")) {
    const [width = 0, height = 0] = size.split("x").map(Number);
    await page.setViewportSize({ width, height });
    await (await frame?.frameElement())?.evaluate((one: Element) => one.scrollIntoView({ block: "center" }));
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    for (const part of parts) {
      const box = await (frame ?? page).locator(`${part}:visible`).first().boundingBox();
      const isInside = box && box.y >= -1 && box.y + box.height <= height + 1 && box.x + box.width <= width + 1;
      if (!isInside || box.height < (/picture|table/.test(part) ? 170 : 18))
        found.push(`${size}: ${part} is at ${JSON.stringify(box)}`);
    }
  }
  return found;
}

for (const lang of ["en", "zh"]) {
  test(`the playground and a lesson fit every screen (${lang})`, async ({ visit, program }) => {
    const { page } = await visit(`${program.url}/?lang=${lang}`, calm);
    await page.locator("pg-tour .main").click();
    await page.locator("pg-tour .next").waitFor();
    assert.deepEqual(await misfits(page, ["pg-tour .body", ".cluster-picture", "pg-tour .main", ".time"]), []);
    await page.locator("pg-tour .leave").click();
    await page.locator(".moves .main[data-step=write]").waitFor();
    assert.deepEqual(await misfits(page, [".narration", ".cluster-picture", ".moves .main", ".time"]), []);
    await page.goto(`${program.url}/lessons/same-logs?lang=${lang}`);
    await page.locator("pg-player[data-spot] .main").click();
    assert.deepEqual(await misfits(page, [".card .prose", ".cluster-picture", ".card .main"]), []);
  });

  test(`a story and the essay fit every screen (${lang})`, async ({ visit, program }) => {
    for (const path of ["/story?story=intro-crash&", "/intro?"]) {
      const { page } = await visit(`${program.url}${path}lang=${lang}`, calm);
      const frame = (await (await page.locator("iframe").last().elementHandle())?.contentFrame()) ?? assert.fail();
      assert.deepEqual(await misfits(page, ["h1", "[data-current]", "#player .picture", ".next"], frame), [], path);
      if (path === "/intro?") continue;
      await page.setViewportSize({ width: 640, height: 330 });
      await frame.locator('[data-table="beside"] .stored').waitFor();
    }
  });

  test(`nine ranges fit every screen, and ignore a class's large text (${lang})`, async ({ visit, program }) => {
    const { page } = await visit(`${program.url}/ranges?lang=${lang}`, calm);
    await page.locator(".moves .main").click();
    await page.locator("table.ranges .range").nth(8).waitFor();
    assert.deepEqual(await misfits(page, [".card .body", "table.ranges", ".moves .main", ".time"]), []);
    await page.setViewportSize({ width: 1024, height: 768 });
    await page.evaluate(() => localStorage.setItem("type", "large"));
    await page.reload();
    await page.locator("table.ranges .range").nth(8).waitFor();
    assert.notEqual(await page.locator("html").getAttribute("data-type"), "large");
  });
}
