// <raft-playground> in a course page whose playground can't be reached.

import assert from "node:assert/strict";
import { after, before } from "node:test";
import type { Browser, Page } from "playwright-core";
import { words } from "./support/catalogue";
import { launch } from "./support/chromium";
import { coursePage } from "./support/course-page";
import { Playground } from "./support/playground";
import { PATIENCE } from "./support/stream";
import { test } from "./support/timed";

let program: Playground;
let browser: Browser;
before(async () => {
  [program, browser] = await Promise.all([Playground.start(), launch()]);
});
after(async () => {
  await (browser as Browser | undefined)?.close();
  await (program as Playground | undefined)?.stop();
});

/** Opens a page with one element. While `down` says so, requests to the playground fail. */
async function opened(attributes: string, down: (url: URL) => boolean, body: (page: Page) => Promise<void>) {
  const element = `<raft-playground ${attributes} style="width:700px"><b id="fallback">A figure</b></raft-playground>`;
  const page = await browser.newPage();
  try {
    page.setDefaultTimeout(PATIENCE);
    await page.route(`${program.url}/**`, (route) =>
      down(new URL(route.request().url())) ? route.abort() : route.continue(),
    );
    await coursePage(`<script src="${program.url}/embed.js"></script>${element}`, async (url) => {
      await page.goto(url);
      await body(page);
    });
  } finally {
    await page.close();
  }
}

async function showsFallback(page: Page): Promise<void> {
  await page.locator("#fallback").waitFor();
  await page.getByText(words("ui.element.unreachable")).waitFor();
  assert.equal(await page.locator("iframe").isVisible(), false);
}

test("the fallback replaces the frame if the browser has the script but the server is down @smoke", async () => {
  await opened('seed="7"', ({ pathname, search }) => `${pathname}${search}` !== "/embed.js", showsFallback);
});

test("the fallback appears if the server is gone when the reader clicks Start", async () => {
  let down = false;
  await opened(
    'seed="7"',
    () => down,
    async (page) => {
      const start = page.frameLocator("iframe").locator("a.begin");
      await start.waitFor();
      await (await (await page.locator("iframe").elementHandle())?.contentFrame())?.waitForLoadState();
      assert.equal(await page.locator("#fallback").isVisible(), false);
      down = true;
      await start.click();
      await showsFallback(page);
    },
  );
});

test("the element keeps its height when a cluster or a lesson starts", async () => {
  const keepsHeight = async (page: Page): Promise<void> => {
    const height = (): Promise<number> => page.locator("raft-playground").evaluate((one) => one.clientHeight);
    const start = page.frameLocator("iframe").locator("a.begin");
    await start.waitFor();
    const still = await height();
    await page.evaluate(`window.resized = new Promise((done) =>
      addEventListener("message", ({ data }) => data.type === "raft.resize" && setTimeout(done))); 0`);
    await start.click();
    await page.evaluate("resized");
    assert.equal(await height(), still, page.frames()[1]?.url());
    assert.equal(await page.locator("#fallback").isVisible(), false);
  };
  for (const attributes of ['seed="7"', 'lesson="election"']) await opened(attributes, () => false, keepsHeight);
});

test("an element that Moodle's editor has removed is rebuilt from its link", async () => {
  const link = (path: string): string => `<a class="raft-playground" href="${program.url}${path}">Raft</a>`;
  const html = `<script src="${program.url}/embed.js"></script>
    <p>${link("/embed/election?lang=zh&onclick=alert(1)")}</p>
    <raft-playground seed="7">${link("/embed?seed=7")}</raft-playground>`;
  const page = await browser.newPage();
  try {
    await coursePage(html, async (url) => {
      await page.goto(url);
      const elements = await page
        .locator("raft-playground:has(iframe)")
        .evaluateAll((all) =>
          all.map((one) => ["lesson", "lang", "onclick", "seed"].map((name) => one.getAttribute(name))),
        );
      assert.deepEqual(elements, [
        ["election", "zh", null, null],
        [null, null, null, "7"],
      ]);
    });
  } finally {
    await page.close();
  }
});
