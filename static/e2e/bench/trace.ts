// A long trace for the benchmark of the page: how long it takes to open, and a hand that drags through all of it.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createWriteStream } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { sampleOf } from "../../src/trace/fixtures";

const LINES = 1_000_000;

/** processorOf gives what reads how long the browser's pages and their workers have had a processor, in ms. */
async function processorOf(page: Page): Promise<() => Promise<number>> {
  const browser = page.context().browser() ?? assert.fail("no browser");
  const session = await browser.newBrowserCDPSession();
  return async () => {
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    return processInfo.filter(({ type }) => type === "renderer").reduce((sum, { cpuTime }) => sum + 1000 * cpuTime, 0);
  };
}

/** openLongTrace chooses a file on the page for traces, prints how long that took, and gives what drags through it. */
export async function openLongTrace(page: Page, url: string): Promise<() => Promise<void>> {
  const path = join(tmpdir(), `playground-trace-${process.pid}.ndjson`);
  const file = createWriteStream(path);
  for (const line of sampleOf({ lines: LINES, servers: 5 })) if (!file.write(`${line}\n`)) await once(file, "drain");
  await new Promise((done) => file.end(done));
  try {
    await page.goto(`${url}/trace?show=everything`);
    await page.locator('#trace-open input[type="file"]').setInputFiles(path);
    const processor = await processorOf(page);
    const before = await processor();
    const begun = performance.now();
    const since = async (): Promise<string> => `${(performance.now() - begun).toFixed(0)} ms (${((await processor()) - before).toFixed(0)} ms of the processor's time)`;
    await page.locator("pg-ring circle").first().waitFor();
    const shown = await since();
    await page.locator("#findings .found:not([data-checking])").waitFor({ state: "attached" });
    const checked = await since();
    const { size, memory } = await page.evaluate(() => ({
      size: document.querySelector<HTMLInputElement>("pg-trace .whole input")?.max ?? "",
      memory: (performance as unknown as { memory: { usedJSHeapSize: number } }).memory.usedJSHeapSize,
    }));
    console.log(`a trace of ${LINES} lines: shown after ${shown}, checked to its end (${size} µs) after ${checked}; the page's own heap has ${(memory / 1e6).toFixed(0)} MB`);
  } finally {
    await rm(path);
  }
  const box = (await page.locator("pg-trace .whole input").boundingBox()) ?? assert.fail("no line of the whole run");
  const y = box.y + box.height / 2;
  return async () => {
    await page.mouse.move(box.x + box.width - 10, y);
    await page.mouse.down();
    for (let i = 0; i <= 200; i++) {
      await page.mouse.move(box.x + 10 + (box.width - 20) * (0.5 + 0.49 * Math.sin(i / 9)), y);
      await page.evaluate(async () => new Promise(requestAnimationFrame));
    }
    await page.mouse.up();
  };
}
