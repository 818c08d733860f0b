// The picture: a lesson's stage, a partition, the clients, and two algorithms side by side.

import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { words } from "./support/catalogue";
import { Session } from "./support/playground";
import { stageProblems } from "./support/stage";
import { type Stage, suite } from "./support/suite";
import type { Visit } from "./support/visit";

const test = suite({ quiet: true });

const phone = { width: 360, height: 640 };
const desktop = { width: 1440, height: 900 };

async function openStep({ program, visit }: Stage, path: string, viewport: typeof phone, lang = "en"): Promise<Visit> {
  const [lesson, step = ""] = path.split("/");
  const body = new URLSearchParams({ step });
  const response = await fetch(`${program.url}/lessons/${lesson}`, { method: "POST", body, redirect: "manual" });
  const url = new URL(response.headers.get("Location") ?? "", program.url).href;
  const v = await visit(`${url}?lang=${lang}`, { viewport, reducedMotion: "reduce" });
  v.drive(new Session(url));
  await v.connection("open");
  await v.page.locator("pg-player:not([data-busy]) .card .press:visible").first().waitFor();
  await v.page.locator("pg-logs .log-grid").first().waitFor({ state: "attached" });
  return v;
}

/** Asks for a scene as a card does, so that these tests don't depend on the wording of a lesson. */
async function show(page: Page, wanted: object): Promise<void> {
  const scene = { main: "ring", logs: true, terms: true, values: false, members: false, pointers: [], ...wanted };
  await page.evaluate(async (scene) => {
    const stage = document.querySelector(".lesson-stage");
    // The card's figure may still be loading, and would cover the stage when it arrives or is redrawn.
    const hideFigure = (): void => document.body.removeAttribute("data-figure");
    new MutationObserver(hideFigure).observe(document.body, { attributeFilter: ["data-figure"] });
    hideFigure();
    stage?.setAttribute("data-main", scene.main);
    stage?.toggleAttribute("data-logs", scene.logs);
    document.dispatchEvent(new CustomEvent("pg-intent", { detail: { kind: "scene", scene } }));
    // One frame each to draw, to measure the new boxes, and to draw for those.
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  }, scene);
}

async function boxOf(locator: Locator): Promise<{ x: number; y: number; width: number; height: number }> {
  const box = await locator.boundingBox();
  assert.ok(box !== null, `${locator} is visible`);
  return box;
}

for (const [viewport, lang] of [
  [phone, "en"],
  [phone, "zh"],
  [desktop, "en"],
] as const) {
  test(`pointers are highlighted and their labels cover nothing: ${viewport.width} wide, ${lang}`, async (stage) => {
    const { page } = await openStep(stage, "committing-old-entries/old-entry", viewport, lang);
    const pointers = [
      { kind: "server", server: "S5", label: "last term is 3" },
      { kind: "link", from: "S1", to: "S3", label: "slow" },
      { kind: "entry", index: 2, label: "3 of 5 copies" },
      { kind: "entry", index: 2, server: "S1", label: "from term 2" },
    ];
    await show(page, { main: "ring", pointers });
    assert.deepEqual(await stageProblems(page), []);
    assert.equal(await page.locator("pg-ring [data-pointed]").count(), 2);
    assert.equal(await page.locator("pg-ring .pointer-label").count(), 2);
    assert.equal(await page.locator("pg-ring .term:visible").count(), 5, "every server shows its term");
    assert.ok((await page.locator("pg-ring .link.sluggish path.wire").count()) > 0, "slow links are wavy");
    assert.equal(await page.locator("pg-logs").isVisible(), viewport === desktop);

    await show(page, { main: "logs", pointers });
    assert.deepEqual(await stageProblems(page), []);
    assert.equal(await page.locator("pg-ring").isVisible(), viewport === desktop);
    await page.locator("pg-logs .pointer-label", { hasText: "3 of 5 copies" }).waitFor();
    const frame = await boxOf(page.locator("pg-logs .outline").first());
    const cell = await boxOf(page.locator('pg-logs [data-server="S1"][data-index="2"]'));
    assert.equal(Math.round(frame.height / cell.height), 3, "S5 has another entry at that index");
  });
}

test("a joint configuration shows its voters and both tallies, with up to seven servers on a phone", async (stage) => {
  const v = await openStep(stage, "members-change/joint", phone);
  await v.act({ do: "joint", servers: ["S1", "S2", "S3", "S4", "S5"] });
  await v.runTo("the entry on S5", ({ servers }) => (servers[4]?.log.length ?? 0) >= 4);
  await show(v.page, { members: true });
  const said = async (server: string): Promise<string> =>
    (await v.page.locator(`[data-caption="${server}"]`).textContent()) ?? "";
  assert.match(await said("S1"), /voters S1–S3/);
  assert.match(await said("S5"), /old S1–S3\s*new S1–S5/);
  assert.match(await said("S3"), /old: 1 of 3 copies ✕\s*new: \d of 5 copies/);
  assert.match((await v.server("S5").getAttribute("aria-label")) ?? "", /new S1–S5/);
  assert.deepEqual(await stageProblems(v.page), []);
  await show(v.page, { main: "logs", members: true });
  assert.match((await v.cell("S3", 4).textContent()) ?? "", /old S1–S3\s*new S1–S5/);
  assert.deepEqual(await stageProblems(v.page), []);

  const seven = await openStep(stage, "members-change/joint", phone);
  await seven.act({ do: "restart", server: "S1" });
  for (const server of ["S6", "S7"]) {
    await seven.act({ do: "addServer", server, learner: true });
    await seven.runTo(`${server} added`, ({ servers }) =>
      servers.some((one) => one.server === server && one.commitIndex >= servers.length - 2),
    );
  }
  for (const main of ["ring", "logs"]) {
    await show(seven.page, { main });
    assert.deepEqual(await stageProblems(seven.page), [], main);
  }
});

test("a safety violation is drawn on the servers that it's about", async (stage) => {
  const v = await openStep(stage, "one-vote", phone);
  for (const server of ["S1", "S2"]) await v.act({ do: "timeout", server });
  await v.runTo("two leaders", ({ servers }) => servers.filter(({ role }) => role === "leader").length === 2);
  await show(v.page, {});
  assert.equal(await v.page.locator("pg-ring rect.alarm").count(), 2);
  await v.page.locator("pg-ring .pointer-label", { hasText: words("property.electionSafety.name") }).waitFor();
  assert.deepEqual(await stageProblems(v.page), []);
});

test("on a phone, a server's menu opens from the logs, and More makes it a full-width sheet", async (stage) => {
  const v = await openStep(stage, "committing-old-entries/old-entry", phone);
  const { page } = v;
  await show(page, { main: "logs" });
  await page.locator("pg-logs .activity .flight").first().waitFor();
  await page.locator('[data-row="S2"] button').click();
  await v.more();
  assert.equal((await boxOf(page.locator(".menu:popover-open"))).width, phone.width);
});

test("a partition moves the sides apart, and the stale leader fades", async ({ still }) => {
  const v = await still({ reducedMotion: "reduce" });
  const { server, term } = await v.elect();
  const others = (await v.names()).filter((name) => name !== server);
  // Not its neighbor on the ring, so they have to change seats.
  const far = `S${((Number(server.slice(1)) + 1) % 5) + 1}`;
  await v.act({ do: "partition", groups: [[server, far], others.filter((name) => name !== far)] });
  await v.page.locator("pg-ring .crack").waitFor();
  const distance = async (name: string): Promise<number> => {
    const [a, b] = [await boxOf(v.server(server)), await boxOf(v.server(name))];
    return Math.hypot(a.x - b.x, a.y - b.y);
  };
  for (const name of others)
    assert.ok((await distance(far)) <= (await distance(name)), `${far} is closer than ${name}`);
  await v.elect(term);
  assert.deepEqual(
    await v.page.locator("pg-ring .stale").evaluateAll((all) => all.map((one) => one.dataset["server"])),
    [server],
  );
});

test("a client stays with its path after the reply, and the log table cuts no column in half", async ({ still }) => {
  const v = await still();
  const { server } = await v.elect();
  await v.act({ do: "write", key: "x", value: "1", to: server });
  await v.runTo("the reply", ({ messages }) => messages.some(({ type }) => type === "ClientReply"));
  await v.runTo("its arrival", ({ messages }) => messages.every(({ type }) => type !== "ClientReply"));
  assert.equal(await v.page.locator('[data-client="C1"] .caption').textContent(), "x=1 ✓");
  assert.match((await v.page.locator(".client-path").getAttribute("d")) ?? "", /Q/);

  await v.open("logs");
  // The table fits itself to the panel just before it is first painted.
  await v.page.locator('pg-logs .logs[style*="max-width"]').waitFor();
  const window = await boxOf(v.page.locator("pg-logs .logs"));
  const edge = window.x + window.width;
  for (const cell of await v.page.locator("pg-logs tbody tr").first().locator("td").all()) {
    const { x, width } = await boxOf(cell);
    assert.ok(x >= edge - 1 || x + width <= edge + 1, "no column is cut in half");
  }
});

for (const viewport of [phone, desktop]) {
  test(`a lesson shows both algorithms with one clock: ${viewport.width} wide`, async (stage) => {
    const v = await openStep(stage, "multi-paxos/gap", viewport);
    const [own, other] = [v.page.locator(".lesson-stage > pg-logs"), v.page.locator("pg-beside pg-logs")];
    await other.getByText("no-op").first().waitFor();
    await show(v.page, { main: "logs" });
    assert.match((await own.locator('[data-row="S1"] th').textContent()) ?? "", /ballot 1\.1/);
    assert.match((await other.locator('[data-row="S1"] th').textContent()) ?? "", /term 1/);
    const first = '[data-server="S1"][data-index="1"]';
    const [a, b] = [await boxOf(own.locator(first)), await boxOf(other.locator(first))];
    assert.ok(Math.abs(a.x - b.x) <= 1 && Math.abs(a.width - b.width) <= 1 && a.y < b.y, "the logs line up");
    assert.deepEqual(await stageProblems(v.page), []);

    await v.act({ do: "crash", server: "S2" });
    for (const logs of [own, other]) await logs.locator('.crashed[data-row="S2"]').waitFor({ state: "attached" });
    await show(v.page, { main: "ring" });
    assert.deepEqual(await stageProblems(v.page), []);
    await v.act({ do: "undo" });
    for (const logs of [own, other]) await logs.locator('.up[data-row="S2"]').waitFor({ state: "attached" });

    // The next step is a new session on the same page.
    await v.page.locator(".card button.where").click();
    await v.page
      .locator(".card")
      .getByRole("button", { name: /fills the gaps/ })
      .click();
    await other.getByText("y=2").first().waitFor({ state: "attached" });
    await v.page.reload();
    await other.getByText("y=2").first().waitFor({ state: "attached" });
  });
}

test("the side-by-side page follows a look into the past, and says when only one side got a command", async (stage) => {
  const { session } = await stage.program.still();
  await session.act({ do: "seek", at: 700_000 });
  const v = await stage.visit(`${session.url}/beside`);
  const leaders = v.page.locator('pg-ring [data-role="leader"]');
  await leaders.nth(1).waitFor();
  assert.equal(await v.page.locator("iframe").count(), 0);
  await session.act({ do: "configure", preVote: true });
  await v.page.getByText(words("ui.stage.oneSide", { name: "Raft", what: words("deed.configure") })).waitFor();
  await v.page.locator("pg-track input").press("Home");
  await leaders.first().waitFor({ state: "detached" });
  await v.page.getByText(words("ui.stage.bothSides")).waitFor();
});
