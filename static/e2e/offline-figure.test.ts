// An exported figure plays from a file, with no server and with the network off.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before } from "node:test";
import { pathToFileURL } from "node:url";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { noViolations } from "./support/axe";
import { words } from "./support/catalogue";
import { launch } from "./support/chromium";
import { exportFigure, partitioned } from "./support/figure";
import { launchFirefox, troublesOf } from "./support/firefox";
import { painted, readable } from "./support/readable";
import { PATIENCE } from "./support/stream";
import { test } from "./support/timed";

const READY = 'html[data-connection="open"] pg-track input';
const leader = (server: string): string => `pg-ring [data-server="${server}"][data-role="leader"]`;

const dir = mkdtempSync(join(tmpdir(), "figure-"));
const urlOf = (name: string, scenario: object, ...flags: string[]): string =>
  pathToFileURL(exportFigure(dir, name, scenario, ...flags)).href;

let browser: Browser;
let whole: string;
before(async () => {
  whole = urlOf("whole", partitioned);
  browser = await launch();
});
after(async () => {
  await (browser as Browser | undefined)?.close();
  rmSync(dir, { recursive: true });
});

/** Opens a figure offline, and fails if it logs an error or requests anything but itself. */
async function opened(url: string, options: BrowserContextOptions, body: (page: Page) => Promise<void>): Promise<void> {
  const context = await browser.newContext({ offline: true, viewport: { width: 800, height: 520 }, ...options });
  try {
    const page = await context.newPage();
    page.setDefaultTimeout(PATIENCE);
    const troubles: string[] = [];
    page.on("request", (request) => request.url() !== url && troubles.push(`request for ${request.url()}`));
    page.on("console", (message) => message.type() === "error" && troubles.push(message.text()));
    page.on("pageerror", (error) => troubles.push(String(error)));
    await page.goto(url);
    await body(page);
    assert.deepEqual(troubles, []);
  } finally {
    await context.close();
  }
}

test("a reader plays, scrubs and inspects a figure in Chromium", async () => {
  await opened(whole, {}, async (page) => {
    await page.waitForSelector(READY);
    readable(await page.evaluate(painted), 5);
    await page.locator("pg-transport .pace").selectOption("1");
    await page.getByTestId("play").click();
    await page.waitForSelector('pg-transport[data-now="1300000"]');
    await page.waitForSelector(leader("S1"));
    const copies = page.locator("pg-logs .entry", { hasText: "z=007" });
    await copies.nth(2).waitFor({ state: "attached" });
    assert.equal(await copies.count(), 3);

    await page.locator(READY).fill("500000");
    await page.waitForSelector('pg-ring [data-server="S1"][data-role="follower"]');
    await page.locator("pg-narration .narration", { hasText: /S3/ }).waitFor();
    await page.locator(leader("S3")).click();
    await page.locator("pg-inspector h2", { hasText: "S3" }).waitFor();
    assert.match(await page.locator("pg-inspector .facts").first().innerText(), /currentTerm\s+1\s+votedFor\s+S3/);
    await noViolations(page, "with the inspector open");

    await page.click('[data-opens="timeline"]');
    await page.locator("pg-spacetime canvas").first().waitFor();
    await page.click('[data-opens="events"]');
    await page.locator("pg-events [data-row]").first().waitFor();
    assert.doesNotMatch(await page.locator("body").innerText(), /\bui\.\w+/);

    await page.keyboard.press("k");
    await page.getByText(words("trace.refusal.recorded")).first().waitFor();
  });
});

test("a figure of a time range starts there, also when it is played again", async () => {
  const url = urlOf("part", partitioned, "-from", "900ms", "-until", "1.2s", "-lang", "zh");
  await opened(url, { viewport: { width: 360, height: 640 } }, async (page) => {
    await page.waitForSelector(READY);
    await page.waitForSelector('pg-transport[data-now="900000"]');
    await page.getByTestId("back").click();
    await page.locator(READY).fill("1150000");
    await page.waitForSelector(leader("S1"));
    assert.match(await page.locator("pg-narration").innerText(), /\p{Script=Han}/u);
    await page.locator("pg-transport .pace").selectOption("1");
    await page.getByTestId("play").click();
    await page.waitForSelector('pg-transport[data-now="1200000"]');
    await page.locator("pg-transport .pace").selectOption("0.002");
    await page.getByTestId("play").click();
    await page.waitForSelector('pg-transport[data-now^="9"]');
    assert.equal(await page.evaluate(() => document.body.scrollWidth), 360);
  });
});

test("without JavaScript a figure is a still image", async () => {
  await opened(whole, { javaScriptEnabled: false }, async (page) => {
    await page.locator("#still svg").waitFor();
    await page.getByText(words("ui.picture.needsScript")).waitFor();
  });
});

test("a reader plays and inspects a figure in Firefox", async () => {
  const firefox = await launchFirefox();
  try {
    const page = await firefox.newPage();
    page.setDefaultTimeout(PATIENCE);
    const troubles = troublesOf(page);
    const requested: string[] = [];
    page.on("request", (request) => /^(file|data):/.test(request.url()) || requested.push(request.url()));
    await page.setOfflineMode(true);
    await page.goto(whole);
    await page.waitForSelector(READY);
    assert.equal(await page.evaluate(() => navigator.onLine), false);
    readable(await page.evaluate(painted), 5);
    await page.select("pg-transport .pace", "1");
    await page.click('[data-testid="play"]');
    await page.waitForSelector('pg-transport[data-now="1300000"]');
    await page.click('[data-opens="state"]');
    await page.waitForSelector("pg-inspector .badge.leader");
    assert.deepEqual([...troubles, ...requested], []);
  } finally {
    await firefox.close();
  }
});

// In a ring of more than five servers, entries have no labels.
test("a long value is shortened to fit in its log entry", async () => {
  for (const { servers, width } of [
    { servers: 5, width: 1440 },
    { servers: 5, width: 360 },
    { servers: 3, width: 1440 },
    { servers: 3, width: 360 },
  ]) {
    const actions = [{ at: 400_000, do: "write", key: "余额", value: "一百元" }];
    const url = urlOf(`value-${servers}`, { ...partitioned, servers, actions }, "-from", "1s", "-lang", "zh");
    await opened(url, { viewport: { width, height: 800 } }, async (page) => {
      const values = page.locator("pg-ring .tail-entry text", { hasText: /^余.*…$/ });
      await values.nth(servers - 1).waitFor();
      const spilled = await values.evaluateAll((all: readonly SVGTextElement[]) =>
        all.flatMap((text) => {
          const room = Number(text.previousElementSibling?.getAttribute("width"));
          return text.getComputedTextLength() <= room ? [] : [text.textContent];
        }),
      );
      assert.deepEqual(spilled, []);
    });
  }
});
