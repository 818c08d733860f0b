// The table next to the ring: its reasons, its tie to the servers, and one server's view. src/run/reason.test.ts checks what they claim.

import assert from "node:assert/strict";

import { words } from "./support/catalogue";
import { illegibleText } from "./support/legible";
import type { Command, Playground, Session } from "./support/playground";
import { suite } from "./support/suite";

const test = suite();

const phone = { viewport: { width: 360, height: 640 }, reducedMotion: "reduce" } as const;
const others = ["S1", "S3", "S4", "S5"];

/** S2 leads and has committed x=1. The faults happen while no message is in flight. */
async function after(program: Playground, ...faults: readonly Command[]): Promise<Session> {
  const { session } = await program.still();
  await session.act({ do: "timeout", server: "S2" });
  await session.act({ do: "seek", at: 200_000 });
  await session.act({ do: "write", key: "x", value: "1", to: "S2" });
  await session.act({ do: "seek", at: 400_000 });
  await session.runTo("a quiet network", ({ messages }) => messages.length === 0 || undefined);
  for (const fault of faults) await session.act(fault);
  await session.act({ do: "seek", at: 1_400_000 });
  return session;
}

test("the two majorities are drawn while a running server lacks the write, and not once all have it", async ({
  still,
}) => {
  const v = await still(phone);
  await v.act({ do: "timeout", server: "S1" });
  await v.act({ do: "seek", at: 200_000 });
  for (const to of ["S2", "S3"]) await v.act({ do: "cut", from: "S1", to });
  await v.act({ do: "write", key: "x", value: "1", to: "S1" });
  await v.act({ do: "seek", at: 290_000 });
  await v.act({ do: "crash", server: "S1" });
  await v.act({ do: "healAll" });
  await v.act({ do: "timeout", server: "S5" });
  await v.elect(1);
  const table = v.page.locator('.stored[data-reason="overlap"]');
  await table.waitFor();
  const rows = (has: string): Promise<(string | null)[]> =>
    table.locator(`tr[data-row]${has}`).evaluateAll((all) => all.map((row) => row.getAttribute("data-row")));
  const [stored, voted] = [await rows(":has(.band.entry)"), await rows(':has(.tick:text("✓"))')];
  assert.deepEqual(stored, ["S1", "S4", "S5"]);
  assert.ok(voted.length === 3 && voted.includes("S5") && !voted.includes("S1"), String(voted));
  assert.deepEqual(
    await rows(".shaded"),
    stored.filter((name) => voted.includes(name)),
  );
  assert.deepEqual(await illegibleText(v.page, "pg-stored"), []);
  await v.runTo("the write everywhere", ({ servers }) => servers.slice(1).every(({ lastApplied }) => lastApplied > 1));
  await table.waitFor({ state: "detached" });
  assert.deepEqual(await v.page.locator(".applied-value").allInnerTexts(), ["1", "1", "1", "1"]);
});

test("the table comes with the first write, grows before it hides entries, and ties each row to its server", async ({
  still,
}) => {
  const v = await still({ reducedMotion: "reduce" });
  const { server: leader, now } = await v.elect();
  const [table, row] = [v.page.locator(".stored"), v.page.locator(`.stored tr[data-row="${leader}"]`)];
  assert.equal(await table.count(), 0);
  await v.act({ do: "write", key: "x", value: "1" });
  await v.act({ do: "seek", at: now + 200_000 });
  await v.entry(leader, "x=1").waitFor();
  const size = (): Promise<number[]> => table.evaluate(({ clientWidth, clientHeight }) => [clientWidth, clientHeight]);
  const before = await size();

  await v.page.locator("[data-lit]").first().waitFor({ state: "detached" });
  // The light goes out by the wall clock, so the page itself watches for it.
  const lit = v.page.evaluate(
    () =>
      new Promise((resolve) =>
        new MutationObserver(() => {
          const all = [...document.querySelectorAll<HTMLElement>("[data-lit]")];
          resolve(all.map(({ dataset }) => dataset["row"] ?? dataset["server"]));
        }).observe(document.body, { subtree: true, attributeFilter: ["data-lit"] }),
      ),
  );
  await v.act({ do: "write", key: "x", value: "2", to: leader });
  await v.runTo("the leader's entry", ({ servers }) => servers.some(({ log }) => log.length === 3));
  assert.deepEqual(await lit, [leader, leader]);
  assert.deepEqual(await size(), before);

  await row.locator("th").hover();
  await v.server(leader, "[data-linked]").waitFor();
  const other = leader === "S1" ? "S2" : "S1";
  await v.server(other).hover();
  await v.page.locator(`tr[data-row="${other}"][data-linked]`).waitFor();
  assert.equal(await v.page.locator("[data-linked]").count(), 2);

  await v.act({ do: "workload", clients: 3, rate: 100 });
  await v.act({ do: "seek", at: now + 900_000 });
  await table
    .getByRole("img", { name: words("ui.log.hidden") })
    .first()
    .waitFor();
  assert.ok(((await size())[0] ?? 0) > (before[0] ?? 0));
});

test("small rows aren't controls, and the table folds where the ring needs the room", async ({ program, visit }) => {
  const session = await after(program);
  const { page } = await visit(session.url, { ...phone, hasTouch: true });
  await page.locator('[data-table="below"] .log-table').waitFor();
  assert.equal(await page.locator("pg-stored [tabindex], pg-stored [aria-haspopup]").count(), 0);
  await page.locator(".stage").evaluate(({ style }) => style.setProperty("height", "200px"));
  await page.getByRole("button", { name: words("ui.log.showTable") }).tap();
  await page.locator('[data-table="alone"] .log-table').waitFor();
  await page.getByRole("button", { name: words("ui.log.showRing") }).tap();
  await page.locator("pg-ring svg.ring").waitFor();
});

test("S2 sees the same whether the others crashed or elected a new leader without it", async ({ program, visit }) => {
  const pictures: string[] = [];
  for (const faults of [
    [{ do: "partition", groups: [["S2"], others] }],
    others.map((server) => ({ do: "crash", server })),
  ]) {
    const session = await after(program, ...faults);
    const v = await visit(session.url, phone);
    await v.page.locator("pg-stored .log-table").waitFor();
    // The card offers other moves in the two runs, and the ring takes the height that it leaves.
    await v.page.locator(".bench > .card").evaluate((card) => card.style.setProperty("height", "200px"));
    await v.choose("S2", "ui.viewpoint.enter");
    const [ring, table] = [v.page.locator("svg.viewpoint"), v.page.locator("pg-stored")];
    await table
      .getByText(words("ui.viewpoint.confirmed", { index: "2" }))
      .nth(3)
      .waitFor();
    await v.page.mouse.move(0, 0);
    await ring.locator("[data-linked]").waitFor({ state: "detached" });
    assert.equal(await table.locator("tr:has(.log-entry)").count(), 1);
    assert.deepEqual(await illegibleText(v.page, ".cluster-picture"), []);
    pictures.push(`${await ring.innerHTML()}${await table.innerText()}`.replace(/<!--.*?-->/g, ""));

    const age = await ring.locator('[data-of="S1"]').getAttribute("aria-label");
    await session.act({ do: "play" });
    await ring.locator(`[data-of="S1"]:not([aria-label="${age}"])`).waitFor();
    await v.page.locator(".viewpoint-exit").click();
    await v.server("S2", ":focus").waitFor();
    await v.page.locator("pg-ring .message").first().waitFor({ state: "attached" });
    await session.act({ do: "pause" });
  }
  assert.equal(pictures[0], pictures[1]);
});
