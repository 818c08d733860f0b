// The text, the picture and the main button are visible together on the screens that people have.

import assert from "node:assert/strict";
import type { Frame, Page } from "playwright-core";
import { suite } from "./support/suite";

const test = suite({ quiet: true });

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

/** Whether a click on the bottom edge of a part would reach it. */
function isUncovered(page: Page, part: string): Promise<boolean> {
  return page.locator(part).evaluate((one) => {
    const { x, width, bottom } = one.getBoundingClientRect();
    return one.contains(document.elementFromPoint(x + width / 2, bottom - 2));
  });
}

test("a larger window shows no fewer entries, and neither does the Logs panel", async ({ visit, program }) => {
  const { session } = await program.still();
  await session.act({ do: "seek", at: 1_000_000 });
  for (let i = 1; i <= 24; i++) {
    await session.act({ do: "write", key: "x", value: String(i % 10) });
    await session.act({ do: "seek", at: 1_000_000 + i * 100_000 });
  }
  const { page } = await visit(session.url, calm);
  // Both sides of each width at which the page changes its layout.
  const windows =
    `390x664 844x340 1023x340 699x768 700x768 780x768 1023x768 1024x768 699x1024 700x1024 1279x720 1280x720
    1599x900 1600x900 1920x1080`
      .split(/\s+/)
      .map((size) => ({ size, width: Number.parseInt(size, 10), height: Number(size.split("x")[1]) }));
  const counts = async (panels: string): Promise<number[]> => {
    await page.goto(`${session.url}?panels=${panels}`);
    await page.locator("td[data-type]").first().waitFor();
    const all: number[] = [];
    for (const { size, width, height } of windows) {
      await page.setViewportSize({ width, height });
      const count = await page.evaluate(async () => {
        for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
        const box = document.querySelector(".logs, .stored");
        const from = box?.querySelector("tbody th")?.getBoundingClientRect().right ?? 0;
        const cells = [...(box?.querySelectorAll("td[data-server=S1][data-type]") ?? [])];
        return cells.filter((one) => one.getBoundingClientRect().left >= from - 2).length;
      });
      all.push(count);
      assert.ok(await isUncovered(page, ".moves .main"), `${size}: the main button is hidden`);
    }
    return all;
  };
  const [table, logs] = [await counts(""), await counts("logs")];
  const drops = (all: readonly number[]): string[] =>
    windows.flatMap((a, i) =>
      windows
        .filter((b, j) => b.width >= a.width && b.height >= a.height && (all[j] ?? 0) < (all[i] ?? 0))
        .map((b) => `${a.size} to ${b.size}`),
    );
  assert.deepEqual([drops(table), drops(logs)], [[], []], `${table} and ${logs}`);
  assert.ok(
    logs.every((count, i) => count >= Math.max(1, table[i] ?? 0)),
    `${table} and ${logs}`,
  );
});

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

  test(`nine ranges fit every screen, and follow the large text setting (${lang})`, async ({ visit, program }) => {
    const { page } = await visit(`${program.url}/ranges?lang=${lang}`, calm);
    await page.locator(".moves .main").click();
    await page.locator("table.ranges .range").nth(8).waitFor();
    assert.deepEqual(await misfits(page, [".card .body", "table.ranges", ".moves .main", ".time"]), []);
    await page.setViewportSize({ width: 1024, height: 768 });
    const usual = await page.locator(".machine span").first().boundingBox();
    await page.evaluate(() => localStorage.setItem("type", "large"));
    await page.reload();
    await page.waitForFunction(
      (width) => (document.querySelector(".machine span")?.getBoundingClientRect().width ?? 0) > 1.3 * width,
      usual?.width ?? Infinity,
    );
  });
}
