// Long logs in the playground: how many entries the table and the Logs panel show, next to each of the other panels.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { Playground, Session } from "./support/playground";
import { suite } from "./support/suite";

const test = suite({ quiet: true });

/** Both sides of each width and height at which the page changes its layout. */
const windows = `390x664 844x340 1023x340 699x768 700x768 780x768 1023x768 1024x768 1024x899 1024x900 699x1024 700x1024
  1024x720 1279x720 1280x720 1366x650 1599x900 1600x900 1799x900 1800x900 1920x1080`
  .split(/\s+/)
  .map((size) => ({ size, width: Number.parseInt(size, 10), height: Number(size.split("x")[1]) }));

async function write(session: Session, n: number): Promise<void> {
  await session.act({ do: "write", key: "x", value: String(n % 10) });
  await session.act({ do: "seek", at: 1_000_000 + n * 100_000 });
}

async function written(program: Playground, writes: number): Promise<Session> {
  const { session } = await program.still();
  await session.act({ do: "seek", at: 1_000_000 });
  for (let n = 1; n <= writes; n++) await write(session, n);
  return session;
}

/** Counts the entries in view in each window, and checks that they leave room for the rest of the page. */
async function counts(page: Page, url: string): Promise<number[]> {
  await page.goto(url);
  await page.locator("td[data-type]").first().waitFor();
  const all: number[] = [];
  for (const { size, width, height } of windows) {
    await page.setViewportSize({ width, height });
    const { count, covered, isEndHidden } = await page.evaluate(async () => {
      for (let frame = 0; frame < 7; frame++) await new Promise(requestAnimationFrame);
      const box = document.querySelector(".logs, .stored");
      const from = box?.querySelector("tbody th")?.getBoundingClientRect().right ?? 0;
      const cells = [...(box?.querySelectorAll("td[data-server=S1][data-type]") ?? [])];
      const parts = document.querySelectorAll(".moves .main, pg-ring [data-server], .panel > header button");
      const isCovered = (one: Element): boolean => {
        const { x, y, width, height } = one.getBoundingClientRect();
        const top = document.elementFromPoint(x + width / 2, y + height - 2);
        // A low window scrolls to its panels.
        if (height === 0 || (innerHeight < 480 && one.closest(".panel"))) return false;
        return !(one.closest("pg-ring") ?? one).contains(top);
      };
      return {
        count: cells.filter((one) => one.getBoundingClientRect().left >= from - 2).length,
        isEndHidden: (cells.at(-1)?.getBoundingClientRect().right ?? 0) > (box?.getBoundingClientRect().right ?? 0),
        covered: [...parts].filter(isCovered).map((one) => one.outerHTML.slice(0, 80)),
      };
    });
    assert.deepEqual(covered, [], `${size}, ${url}`);
    assert.ok(!isEndHidden, `${size}, ${url}: the newest entry is out of view`);
    all.push(count);
  }
  return all;
}

/** Lists the pairs of windows in which the larger one shows fewer entries. */
function drops(all: readonly number[], compares: (a: number, b: number) => boolean): string[] {
  return windows.flatMap((a, i) =>
    windows
      .filter((b, j) => b.width >= a.width && b.height >= a.height && (all[j] ?? 0) < (all[i] ?? 0))
      .filter((b) => compares(a.width, b.width))
      .map((b) => `${a.size} to ${b.size}`),
  );
}

for (const [where, others] of [
  ["alone", ""],
  ["in a class", ""],
  ["next to State and Rules", "state,rules"],
  ["next to Events", "events"],
  ["next to the timeline", "timeline"],
  ["next to all panels", "timeline,events,rules,state"],
] as const) {
  test(`a larger window shows no fewer entries, and neither does the Logs panel: ${where}`, async (stage) => {
    const session = await written(stage.program, 24);
    const { url } = where === "in a class" ? await fetch(`${session.url}/class`, { method: "POST" }) : session;
    const { page } = await stage.visit(url, { reducedMotion: "reduce" });
    const table = await counts(page, `${url}?panels=${others}`);
    const logs = await counts(page, `${url}?panels=${others},logs`);
    // Below 1024 px, the page shows only the last panel. The timeline and Events keep their room when they return.
    const compares = (a: number, b: number): boolean =>
      !/timeline|events/.test(others) || a === 390 || a < 1024 === b < 1024;
    assert.deepEqual([drops(table, compares), drops(logs, compares)], [[], []], `${table} and ${logs}`);
    assert.ok(
      logs.every((count, i) => count >= Math.max(1, table[i] ?? 0)),
      `${table} and ${logs}`,
    );
  });
}

test("the ring glides when the Logs panel moves to a separate row", async ({ program, visit }) => {
  const session = await written(program, 7);
  const { page } = await visit(`${session.url}?panels=state,logs`, { viewport: { width: 1280, height: 720 } });
  await page.locator(".bench:not([data-long-logs]) .logs td[data-type]").first().waitFor();
  const seen = await page.evaluateHandle(() => {
    const heights = new Set<number>();
    const look = (): void => {
      heights.add(Math.round(document.querySelector("pg-ring")?.getBoundingClientRect().height ?? 0));
      requestAnimationFrame(look);
    };
    look();
    return heights;
  });
  await write(session, 8);
  await page.waitForFunction(() => document.querySelector("[data-long-logs] pg-ring")?.getAnimations().length === 0);
  const heights = await seen.evaluate((all) => [...all]);
  assert.ok(heights.length >= 5, `the ring's heights: ${heights}`);
});

for (const panels of ["logs", "state,logs"]) {
  test(`a reload leaves the ring in place next to long logs: ${panels}`, async ({ program, visit }) => {
    const session = await written(program, 24);
    const { page } = await visit(`${session.url}?panels=${panels}`, { viewport: { width: 1280, height: 720 } });
    const entries = page.locator("[data-long-logs] .logs td[data-type]").first();
    await entries.waitFor();
    await page.addInitScript(() => {
      const places: number[][] = [];
      const look = (): void => {
        const ring = document.querySelector(".time") && document.querySelector("pg-ring > :is(svg, .first-paint)");
        const { x, y, width = 0, height = 0 } = ring?.getBoundingClientRect() ?? {};
        if (x !== undefined && y !== undefined) places.push([x, y, width, height]);
        requestAnimationFrame(look);
      };
      requestAnimationFrame(look);
      Object.assign(window, { places });
    });
    await page.reload();
    await entries.waitFor();
    const places = await page.evaluate(async () => {
      for (let frame = 0; frame < 7; frame++) await new Promise(requestAnimationFrame);
      return (window as unknown as { places: number[][] }).places;
    });
    const moved = places.filter((place) => place.some((one, i) => Math.abs(one - (places.at(-1)?.[i] ?? 0)) > 2));
    assert.deepEqual(moved, [], `the ring ends at ${places.at(-1)}`);
  });
}

test("the Logs panel has every server in view under a partition, also on a phone", async ({ program, visit }) => {
  const session = await written(program, 11);
  await session.act({
    do: "partition",
    groups: [
      ["S1", "S2"],
      ["S3", "S4", "S5"],
    ],
  });
  for (const [width, height] of [
    [360, 560],
    [390, 664],
    [844, 340],
    [1366, 650],
  ] as const) {
    const { page } = await visit(session.url, { viewport: { width, height } });
    await page.locator("[data-table]").waitFor();
    if (width < 1024) await page.locator(".tray").click();
    await page.locator("[data-opens=logs]").click();
    await page.waitForFunction(() => {
      const names = [...document.querySelectorAll(".logs .server-chip")];
      const isInView = (one: Element): boolean => {
        const { x, width, bottom } = one.getBoundingClientRect();
        return (
          document
            .elementFromPoint(x + width / 2, bottom - 2)
            ?.closest("th")
            ?.contains(one) === true
        );
      };
      return names.length === 5 && names.every(isInView);
    });
  }
});

test("large text keeps the teacher's headline and main button in view", async ({ program, visit }) => {
  const session = await written(program, 19);
  const { url } = await fetch(`${session.url}/class`, { method: "POST" });
  await session.act({
    do: "partition",
    groups: [
      ["S1", "S2"],
      ["S3", "S4", "S5"],
    ],
  });
  await write(session, 20);
  const teacher = await visit(url, { reducedMotion: "reduce" });
  await teacher.button("ui.class.wins").click();
  await teacher.button("ui.class.large").click();
  await teacher.page.waitForFunction(() => getComputedStyle(document.documentElement).getPropertyValue("--card-zoom"));
  for (const [width, height] of [
    [1024, 768],
    [1280, 720],
    [1366, 650],
    [1920, 1080],
  ] as const) {
    await teacher.page.setViewportSize({ width, height });
    const covered = await teacher.page.evaluate(async () => {
      for (let frame = 0; frame < 7; frame++) await new Promise(requestAnimationFrame);
      return [".card h2", ".moves .main"].filter((part) => {
        const one = document.querySelector(part);
        const { x = 0, bottom = 0 } = one?.getBoundingClientRect() ?? {};
        return !one?.contains(document.elementFromPoint(x + 20, bottom - 2));
      });
    });
    assert.deepEqual(covered, [], `${width}x${height}`);
  }
});
