// What the playground is for, in a second engine.

import assert from "node:assert/strict";
import { after, before } from "node:test";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "puppeteer-core";
import { coursePage } from "./support/course-page";
import { scratchPath } from "./support/exported";
import { exportFigure, partitioned } from "./support/figure";
import { launchFirefox, troublesOf } from "./support/firefox";
import { Playground } from "./support/playground";
import { painted, readable } from "./support/readable";
import { PATIENCE } from "./support/stream";
import { test } from "./support/timed";

const LEADER = 'pg-ring [data-role="leader"][data-status="up"]';

let program: Playground;
let browser: Browser;
before(async () => {
  [program, browser] = await Promise.all([Playground.start(), launchFirefox()]);
});
after(async () => {
  await (browser as Browser | undefined)?.close();
  await (program as Playground | undefined)?.stop();
});

test("Firefox draws a cluster whose servers can be read, sees it elect a leader, and runs a learner's code", async () => {
  await opened(program.url, async (page) => {
    await (await page.waitForSelector('html[data-connection="open"] pg-tour .main'))?.click();
    await page.waitForSelector(LEADER);
    readable(await page.evaluate(painted), 5);
    await page.goto(`${program.url}/build?lang=en`);
    await page.waitForSelector("pg-build-run .call ::-p-text(onElectionTimeout)");
  });
});

test("in Firefox a lesson's link turns into its player, a reload stays there, and another lesson begins by its form", async () => {
  await opened(`${program.url}/lessons/election?lang=en`, async (page) => {
    const ready = 'html[data-connection="open"] pg-player[data-spot]:not([data-busy]) .main';
    await page.waitForSelector(`${ready}:is([data-in-place] *)`);
    const session = await page.evaluate(() => location.href);
    await page.reload();
    await page.waitForSelector(ready);
    assert.equal(await page.evaluate(() => location.href), session);

    await page.goto(`${program.url}/lessons/one-leader?lang=en#text`);
    await Promise.all([page.waitForNavigation(), page.click('form[action$="/lessons/one-leader"] button')]);
    await page.waitForSelector(ready);
    readable(await page.evaluate(painted), 3);
  });
});

test("an embed in a page of another site starts in Firefox", async () => {
  const embed = `<script src="${program.url}/embed.js"></script><raft-playground servers="3" seed="7" speed="1"></raft-playground>`;
  await coursePage(embed, async (url) =>
    opened(url, async (page) => {
      const frame = await (await page.waitForSelector("raft-playground iframe"))?.contentFrame();
      assert.ok(frame);
      await (await frame.waitForSelector("a.begin"))?.click();
      await frame.waitForSelector(LEADER);
      readable(await frame.evaluate(painted), 3);
    }),
  );
});

test("a reader plays an exported figure in Firefox, offline", async (t) => {
  const page = await browser.newPage();
  t.after(() => page.close());
  page.setDefaultTimeout(PATIENCE);
  const troubles = troublesOf(page);
  const requested: string[] = [];
  page.on("request", (request) => /^(file|data):/.test(request.url()) || requested.push(request.url()));
  await page.setOfflineMode(true);
  await page.goto(pathToFileURL(exportFigure(scratchPath(), "whole", partitioned)).href);
  await page.waitForSelector("#player pg-ring svg");
  assert.equal(await page.evaluate(() => navigator.onLine), false);
  readable(await page.evaluate(painted), 5);
  await page.waitForSelector("#player:not([data-playing])");
  await page.click("#player .next");
  await page.waitForSelector("#player:not([data-playing]) .log-entry");
  assert.deepEqual([...troubles, ...requested], []);
});

/** opened opens an address as a new visitor with nothing remembered, and fails if anything goes wrong on its page meanwhile. */
async function opened(url: string, body: (page: Page) => Promise<void>): Promise<void> {
  const context = await browser.createBrowserContext();
  try {
    const page = await context.newPage();
    page.setDefaultTimeout(PATIENCE);
    const troubles = troublesOf(page);
    await page.goto(url);
    await body(page);
    assert.deepEqual(troubles, []);
  } finally {
    await context.close();
  }
}
