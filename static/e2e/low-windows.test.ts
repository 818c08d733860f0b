// What must stay in view when room is short.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { suite } from "./support/suite";

const test = suite();

/** Waits until the bottom edge of each element is in view. */
async function inView(page: Page, ...selectors: readonly string[]): Promise<void> {
  await page.waitForFunction((all) => {
    const isInView = (one: Element | null): boolean => {
      const { x = 0, bottom = 0, width = 0 } = one?.getBoundingClientRect() ?? {};
      return one?.contains(document.elementFromPoint(x + width / 2, bottom - 3)) === true;
    };
    return all.every((one) => isInView(document.querySelector(one)));
  }, selectors);
}

test("a long story on a branch leaves the card's point and every button in view", async ({ program, visit }) => {
  const v = await visit(`${program.url}/?seed=7`, { reducedMotion: "reduce", viewport: { width: 1280, height: 551 } });
  const [door, bar] = await Promise.all(
    ["pg-tour .doors a", ".time"].map((one) => v.page.locator(one).last().boundingBox()),
  );
  assert.ok(door && bar && door.y + door.height <= bar.y, "the tour's links end above the time bar");
  await v.button("ui.tour.explore").click();
  await v.page.locator("pg-ring .server.leader").waitFor();
  await v.page.locator("[data-step=write]").click();
  await v.button("ui.undo.write").click();
  await v.button("ui.undo.original").waitFor();
  await v.page.locator("[data-step=split]").click();
  await v.page.locator(".moves .suggestion").waitFor();
  await v.page.locator(".story li").nth(1).waitFor({ state: "attached" });
  for (const size of ["1366x650", "1280x551", "1280x720", "960x540", "844x340", "360x560"]) {
    const [width = 0, height = 0] = size.split("x").map(Number);
    await v.page.setViewportSize({ width, height });
    // On a phone on its side, a long point scrolls.
    await inView(v.page, height > 340 ? ".card .point" : ".card h2", ".card .more", ".branched button");
    if (width >= 700) await inView(v.page, ".to-tour");
  }
  await v.page.setViewportSize({ width: 1280, height: 551 });
  await v.page.locator(".unfold").click();
  await v.page.locator("[data-open][data-crowded]").waitFor();
  await v.page.locator("[data-step=heal]").click();
  await v.page.locator("pg-narration:not([data-open])").waitFor();
});

test("the way back from a branch leads to the run that the visitor left", async ({ still }) => {
  const v = await still();
  for (const key of ["2", "3"]) {
    await v.press(key, "k");
    await v.button("ui.undo.crash").click();
    await v.page.getByText(`Undone: S${key} crashed.`).waitFor();
  }
  await v.button("ui.undo.previous").click();
  await v.server("S3", '[data-status="crashed"]').waitFor();
  await v.button("ui.undo.original").click();
  await v.server("S2", '[data-status="crashed"]').waitFor();
});

test("Undo stays in place for a second click", async ({ still }) => {
  for (const width of [1280, 800, 390]) {
    const v = await still({ viewport: { width, height: 720 } });
    await v.press("2", "k", "3", "k");
    await v.server("S3", '[data-status="crashed"]').waitFor();
    const undo = v.button("ui.undo.crash");
    const before = await undo.boundingBox();
    await undo.click();
    await v.button("ui.undo.original").waitFor();
    assert.deepEqual(await undo.boundingBox(), before);
  }
});

test("manual mode with Logs leaves the ring its height on a small laptop", async ({ still }) => {
  const v = await still({ viewport: { width: 1366, height: 650 } }, { panels: ["logs"] });
  await v.elect();
  await v.act({ do: "manual", on: true });
  await v.page.locator("pg-manual .manual").waitFor();
  const { height = 0 } = (await v.page.locator(".bench > .stage").boundingBox()) ?? {};
  assert.ok(height >= 400, `the ring is ${height} px high`);
});

test("a low embed has its card next to the ring", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/embed?seed=7`, { viewport: { width: 824, height: 245 } });
  await page.getByText("Start", { exact: true }).click();
  await page.locator("[data-step=write]:not([aria-disabled])").click();
  await page.locator(".fold, td[data-type]").first().waitFor();
  await inView(page, ".card h2", ".card .more");
  const { height = 0 } = (await page.locator("pg-ring").boundingBox()) ?? {};
  assert.ok(height >= 160, `the ring is ${height} px high`);
});

test("Teach's main buttons are on a laptop's first screen", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/teaching`, { viewport: { width: 1366, height: 650 } });
  await inView(page, ...[1, 2, 3].map((n) => `.job:nth-child(${n}) .main`));
});

test("manual mode leaves room for nextIndex, and for the terms in Logs", async ({ program, visit }) => {
  const { session } = await program.still();
  const sent = await session.runTo("an append", ({ messages }) => messages.find((one) => one.entries?.length));
  const v = await visit(`${session.url}?panels=logs,state`, { viewport: { width: 1366, height: 650 } });
  await v.connection("open");
  await session.act({ do: "manual", on: true });
  await v.page.locator("pg-manual li").first().waitFor();
  const intent = { kind: "selectMessage", message: sent.id };
  await v.page.evaluate((detail) => document.dispatchEvent(new CustomEvent("pg-intent", { detail })), intent);
  await v.page.getByTestId("message").waitFor();
  await v.page.locator("pg-inspector .tab-list").getByText(sent.from).click();
  await inView(v.page, ".peers tr:last-child td");
  assert.match(await v.page.locator("pg-inspector h2").first().innerText(), /leader · term 1$/);
  assert.match(await v.page.locator(".logs td[data-type]").first().innerText(), /T1|term 1/);
  assert.equal(await v.page.locator("pg-narration").getByText("Manual mode is on").count(), 1);
});

test("Logs has room for its terms above the tabs of Events and State", async ({ still }) => {
  const v = await still({ viewport: { width: 1366, height: 650 } }, { panels: ["logs", "events", "state"] });
  for (const value of [1, 2, 3, 4]) {
    await v.act({ do: "seek", at: value * 400_000 });
    await v.act({ do: "write", key: "x", value: String(value) });
  }
  await v.act({ do: "seek", at: 2_000_000 });
  const entry = v.page.locator(".logs td[data-type]", { hasText: "x=4" }).first();
  await entry.getByText("T1").waitFor();
});
