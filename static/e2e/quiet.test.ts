// The page that a first visitor finds: the stage, one sentence, what can be done now, and a slim bar of time.

import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import { noViolations } from "./support/axe";
import { words } from "./support/catalogue";
import { suite } from "./support/suite";
import type { Visit } from "./support/visit";

const test = suite({ quiet: true });

const step = ({ page }: Visit, kind: string): Locator => page.locator(`pg-next [data-step="${kind}"]`);

/** inSight counts what of a kind can be seen. */
async function inSight({ page }: Visit, selector: string): Promise<number> {
  return page.locator(selector).evaluateAll((all) => all.filter((one) => one.checkVisibility({ visibilityProperty: true })).length);
}

test("a first visit shows the ring, a sentence and what to do now, and nothing else", async ({ still }) => {
  const v = await still();
  await v.page.locator("pg-narration .sentence", { hasText: /one leader must put all writes in order/ }).waitFor();
  assert.equal(await inSight(v, "pg-next button"), 2, "the election can be begun, and there is more");
  for (const part of ["pg-logs", "pg-inspector", "pg-events", "pg-spacetime canvas", "pg-toolbar", ".legend", "#speed", "kbd"]) {
    assert.equal(await inSight(v, part), 0, part);
  }
  const controls = await inSight(v, "body > :not(header) :is(a, button, input, select, summary)");
  assert.ok(controls <= 12, `${controls} controls`);
});

test("the ring is there before the script", async ({ program, visit }) => {
  const { session } = await program.still();
  const v = await visit(`${program.url}/lessons`);
  await v.page.route("**/app.js", async (route) => route.abort());
  v.watch.expect(/Failed to load resource: net::ERR_FAILED/);
  await v.page.goto(session.url);
  assert.equal(await v.page.locator("pg-ring circle").count(), 5);
  assert.ok(await v.page.locator("pg-ring circle").first().isVisible());
});

test("with a broken rule it promises nothing that the rule would ensure", async ({ still }) => {
  const v = await still();
  await v.act({ do: "break", rule: "voteOncePerTerm" });
  await v.page.getByTestId("broken").waitFor();
  const { server, term } = await v.elect();
  const sentence = v.page.locator("pg-narration .sentence");
  await sentence.filter({ hasText: `${server} wins term ${term} with 3 of 5 votes.` }).waitFor();
  assert.doesNotMatch(await sentence.innerText(), /keeps the copies in sync/);
});

test("what can be done follows from the moment, and one click does it", async ({ still }) => {
  const v = await still();
  const [first] = (await v.keyframe()).state.servers;
  assert.ok(first !== undefined);
  const place = await step(v, "timeout").boundingBox();
  await step(v, "timeout").click();
  await v.stream.event("an election", (event) => event.kind === "timerFired");
  const { server, term } = await v.elect();
  await step(v, "crash").click();
  await v.server(server, '[data-status="crashed"]').waitFor();
  await step(v, "restart").click();
  await v.server(server, '[data-status="up"]').waitFor();
  await v.elect(term);
  await step(v, "split").click();
  await v.page.locator("pg-ring .area").first().waitFor({ state: "attached" });
  await step(v, "heal").click();
  await v.page.locator("pg-ring .area").first().waitFor({ state: "detached" });
  await v.page.locator("pg-next .offer.primary").waitFor();
  assert.equal((await step(v, "split").boundingBox())?.y, place?.y, "the offer moves no button");
  assert.equal(await inSight(v, "pg-next .tried"), 2, "a crash and the network, which can be split again");
});

test("after a touch only the next step looks like it", async ({ still }) => {
  const v = await still({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
  await v.elect();
  await step(v, "write").tap();
  await v.page.locator('pg-next [data-step="write"]:not(.tried)', { hasText: "x = 2" }).waitFor();
  const edges = await v.page.locator("pg-next :is([data-step=write], [data-step=split])").evaluateAll((all) => all.map((one) => getComputedStyle(one).borderTopColor));
  assert.equal(edges.length, 2);
  assert.equal(edges[0], edges[1]);
});

test("an open form stops the clock, from one to the next, and it goes on when the last one is closed", async ({ led }) => {
  const v = await led();
  await v.leader();
  await v.button("ui.next.more").click();
  await v.dialog.waitFor();
  await v.paused();
  await v.button("ui.try.all").click();
  await v.dialog.getByRole("combobox").fill("network");
  await v.press("Enter");
  await v.dialog.getByRole("slider").or(v.dialog.getByRole("spinbutton")).first().waitFor();
  await v.drawn();
  await v.page.getByTestId("play").and(v.button("ui.play")).waitFor();
  await v.leave();
  await v.playing();
});

test("on a phone the ring keeps its place while the first election is told", async ({ still }) => {
  const v = await still({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
  const height = async (): Promise<number | undefined> => (await v.page.locator("pg-ring").boundingBox())?.height;
  await step(v, "timeout").waitFor();
  const before = await height();
  await v.elect();
  await step(v, "write").waitFor();
  assert.equal(await height(), before);
});

test("the logs come with the first write, and push away no button, on a phone either", async ({ still }) => {
  const v = await still();
  await v.elect();
  assert.equal(await inSight(v, "pg-logs"), 0);
  await v.page.setViewportSize({ width: 390, height: 844 });
  const { y } = (await step(v, "write").boundingBox())!;
  await step(v, "write").click();
  await v.runTo("an answer", ({ operations }) => operations.some(({ returned }) => returned !== undefined));
  await v.page.locator("pg-logs .committed", { hasText: "x=1" }).first().waitFor();
  assert.equal((await step(v, "write").boundingBox())?.y, y);
  assert.equal(await inSight(v, "pg-inspector"), 0);
});

test("after several elections the logs still follow what is written, in whole columns", async ({ program, visit }) => {
  const elections = ["S1", "S2", "S3", "S4"].map((server, i) => ({ at: 1_000_000 * (i + 1), do: "timeout", server }));
  const writes = [..."123456789"].map((value, i) => ({ at: 5_000_000 + i, do: "write", key: "x", value }));
  const { session } = await program.create({ scenario: { version: 1, seed: 7, servers: 5, actions: [...elections, ...writes], until: 6_000_000 } });
  const v = await visit(session.url);
  await v.entry("S4", "x=9").waitFor();
  const cuts = async (): Promise<readonly number[]> =>
    v.page.locator("pg-logs .logs").evaluate((box) => {
      const [names, last] = [box.querySelector("tbody th"), [...box.querySelectorAll("tbody .entry")].at(-1)].map((one) => one!.getBoundingClientRect());
      const cells = [...box.querySelectorAll("tbody tr:first-child td.entry")].map((one) => one.getBoundingClientRect());
      const hidden = cells.filter(({ left, right }) => left < names!.right - 1 && right > names!.right + 1).length;
      return [hidden, Math.max(0, last!.right - box.getBoundingClientRect().right)];
    });
  await v.drawn();
  assert.deepEqual(await cuts(), [0, 0]);
});

test("the logs leave the room to a violation that it needs", async ({ program, visit }) => {
  const actions = [
    { at: 500_000, do: "write", key: "x", value: "1" },
    { at: 800_000, do: "break", rule: "voteOncePerTerm" },
    ...["S1", "S2"].map((server) => ({ at: 800_001, do: "timeout", server })),
  ];
  const { session } = await program.create({ scenario: { version: 1, seed: 7, servers: 5, actions, until: 1_000_000 } });
  const v = await visit(session.url);
  for (const width of [1440, 1024]) {
    await v.page.setViewportSize({ width, height: 800 });
    await v.frame();
    const [violation, logs] = await Promise.all([v.page.getByTestId("violation").boundingBox(), v.page.locator("pg-logs").boundingBox()]);
    assert.ok(violation !== null && logs !== null && violation.x + violation.width <= logs.x, `${width}: ${JSON.stringify([violation, logs])}`);
  }
});

test("a click on a server opens a handful of choices beside it, and the rest is one step away", async ({ still }) => {
  const v = await still();
  await v.elect();
  for (const name of await v.names()) {
    await v.server(name).click();
    const menu = v.page.getByRole("menu");
    await menu.waitFor();
    const items = await menu.getByRole("menuitem").count();
    assert.ok(items >= 3 && items <= 5, `${items} choices for ${name}`);
    const [box, disc] = await Promise.all([menu.boundingBox(), v.server(name).locator(".disc").boundingBox()]);
    assert.ok(box !== null && disc !== null && (box.x >= disc.x + disc.width || box.x + box.width <= disc.x), `${name} is not covered`);
    await v.leave();
  }
  await v.server("S1").click();
  await v.item("ui.next.more").click();
  await v.item("ui.menu.freeze", { server: "S1" }).waitFor();
  assert.ok((await v.page.getByRole("menu").getByRole("menuitem").count()) > 10);
});

test("everything is one step away, stands in the address, and is remembered", async ({ still }) => {
  const v = await still();
  await v.button("ui.show.everything").click();
  await v.page.locator("pg-toolbar").waitFor();
  assert.match(v.page.url(), /[?&]show=everything/);
  await v.page.goto(v.page.url().split("?")[0] ?? "");
  await v.page.locator("pg-inspector").waitFor();
  await v.button("ui.show.less").click();
  await v.page.locator("pg-toolbar").waitFor({ state: "hidden" });
  await v.page.reload();
  await v.page.locator("pg-next .next").waitFor();
  assert.equal(await inSight(v, "pg-toolbar"), 0);
});

test("a look inside, the diagram and the events can each be opened alone", async ({ still }) => {
  const v = await still();
  await v.elect();
  await v.server("S2").click();
  await v.item("ui.next.inside", { server: "S2" }).click();
  await v.page.locator("pg-inspector", { hasText: "currentTerm" }).waitFor();
  assert.equal(await inSight(v, "pg-toolbar"), 0);
  await v.button("ui.show.less").click();
  await v.page.locator("pg-inspector").waitFor({ state: "hidden" });
  for (const [name, part] of [["ui.next.diagram", "pg-spacetime .lanes"], ["ui.next.events", "pg-events"]] as const) {
    await v.button("ui.next.more").click();
    await v.button("ui.try.all").click();
    await v.dialog.getByRole("option", { name: words(name) }).click();
    await v.page.locator(part).waitFor();
    await v.button("ui.show.less").click();
    await v.page.locator(part).waitFor({ state: "hidden" });
  }
});

for (const [colorScheme, lang, width, height] of [["light", "en", 1440, 900], ["dark", "zh", 390, 844], ["light", "zh", 1024, 768], ["dark", "en", 320, 640]] as const) {
  test(`axe finds nothing on the quiet page, and it fits (${colorScheme}, ${lang}, ${width})`, async ({ still }) => {
    const v = await still({ colorScheme, viewport: { width, height }, reducedMotion: "reduce" }, { lang });
    await noViolations(v.page, "at first");
    const { server } = await v.elect();
    await step(v, "write").click();
    await v.runTo("an answer", ({ operations }) => operations.some(({ returned }) => returned !== undefined));
    await noViolations(v.page, "with logs");
    await v.server(server).click();
    await v.page.getByRole("menu").waitFor();
    await noViolations(v.page, "with a menu");
    await v.leave();
    const [page, inner] = await v.page.evaluate(() => [document.documentElement.scrollWidth, innerWidth] as const);
    assert.ok(page <= inner, `the page is ${page} wide in ${inner}`);
    const [ring, transport] = await Promise.all([v.page.locator("pg-ring").boundingBox(), v.page.getByTestId("play").boundingBox()]);
    assert.ok(ring !== null && ring.height >= 150 && transport !== null && transport.y + transport.height <= height, JSON.stringify([ring, transport]));
  });
}
