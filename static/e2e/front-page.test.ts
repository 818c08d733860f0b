// The front page: it waits for the visitor, explains itself, and leads on to experiments and the course.

import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import { noViolations } from "./support/axe";
import { words } from "./support/catalogue";
import { useOnce } from "./support/contexts";
import { suite } from "./support/suite";
import type { Visit } from "./support/visit";

const test = suite({ quiet: true });

const phone = { viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true };
const step = ({ page }: Visit, kind: string): Locator => page.locator(`pg-next [data-step="${kind}"]`);

test("a new cluster waits for the first click, and its speed can be changed", async ({ visit }) => {
  const v = await visit();
  await v.stream.until("the page pauses", () => v.stream.sent.find((command) => command.do === "pause"));
  await v.paused();
  assert.ok((await v.keyframe()).state.servers.every(({ currentTerm }) => currentTerm === 0));
  // The click can come before the first frame does. The page then knows only what it was served with.
  useOnce(v.context);
  await v.page.addInitScript(() => {
    const held: (() => void)[] = [];
    let isHeld = true;
    addEventListener("click", () => {
      isHeld = false;
      for (const deliver of held.splice(0)) deliver();
    });
    window.WebSocket = class extends WebSocket {
      override set onmessage(receive: (event: MessageEvent) => void) {
        super.onmessage = (event) => (isHeld ? held.push(() => receive(event)) : receive(event));
      }
    };
  });
  await v.page.reload();
  await v.connection("open");
  await v.button("ui.next.start").click();
  await v.playing();
  await v.page.getByRole("combobox", { name: words("ui.speed") }).selectOption("1");
  await v.stream.until("the new speed", () => v.stream.sent.find((command) => command.do === "speed"));
  const { now } = await v.leader();
  await v.passes(now + 500_000);
  assert.ok(!v.stream.events.some(({ kind }) => kind === "invoke"), "the page writes nothing by itself");
});

for (const options of [{}, phone]) {
  test(`no button moves, and the ring keeps its height (${"viewport" in options ? "phone" : "desktop"})`, async ({
    still,
  }) => {
    const v = await still(options);
    const places = async (): Promise<string> => {
      await v.drawn();
      const parts = await v.page.locator("pg-next :is(button, a):not(.to-logs)").all();
      const boxes = await Promise.all(parts.map((part) => part.boundingBox()));
      assert.ok(boxes.every((box) => box !== null && box.height >= 44));
      return JSON.stringify([boxes, (await v.page.locator("pg-ring").boundingBox())?.height]);
    };
    const { server, term } = await v.elect();
    const first = await places();
    await step(v, "write").click();
    await v.runTo("an answer", ({ operations }) => operations.some(({ returned }) => returned !== undefined));
    assert.equal(await places(), first, "after a write");
    await step(v, "crash").click();
    await v.server(server, '[data-status="crashed"]').waitFor();
    assert.equal(await places(), first, "after a crash");
    await v.elect(term);
    await step(v, "split").click();
    await step(v, "heal").waitFor();
    assert.equal(await places(), first, "after a split");
    if (options === phone) await v.page.locator(".to-logs").tap();
    await v.entry(server, "x=1").waitFor();
  });
}

for (const [name, options] of Object.entries({ desktop: {}, phone })) {
  for (const lang of ["en", "zh"] as const) {
    test(`the ring keeps its height under every caption of a write (${name}, ${lang})`, async ({ still }) => {
      const v = await still(options, { lang });
      await v.elect();
      const height = async (): Promise<number | undefined> => (await v.page.locator("pg-ring").boundingBox())?.height;
      const first = await height();
      await step(v, "write").click();
      await v.runTo("an answer", ({ operations }) => operations.some(({ returned }) => returned !== undefined));
      const captions = new Set<string>();
      for (let back = 0; back < 12; back++) {
        const caption = await v.page.locator("pg-narration").innerText();
        captions.add(caption);
        assert.equal(await height(), first, caption);
        await v.press("ArrowLeft");
        await v.drawn();
      }
      assert.ok(captions.size > 1, [...captions].join("\n"));
    });
  }
}

test("Why? gives the reason first and the citation last", async ({ still }) => {
  const v = await still(phone);
  await v.elect();
  await v.page.locator('pg-narration [data-rule="majorityWins"]').tap();
  await v.dialog.locator('[data-part="reason"]', { hasText: words("ui.reason.majorityWins") }).waitFor();
  await v.dialog.getByRole("img", { name: words("ui.overlap") }).waitFor();
  const parts = await v.dialog
    .locator("form > [data-part]")
    .evaluateAll((all) => all.map((one) => one.dataset["part"]));
  assert.deepEqual(parts.slice(0, 4), ["reason", "rule", "without", "section"]);
  await noViolations(v.page, "with a reason");
});

/** What each experiment must lead to: a kind of event, and how many of them. */
const outcomes = {
  race: ["timerFired", 2],
  majority: ["crashed", 3],
  isolate: ["invoke", 1],
  freeze: ["frozen", 1],
  power: ["restarted", 5],
} as const;

test("More… offers six experiments that run, and then all actions", async ({ still }) => {
  const v = await still();
  const { now } = await v.elect();
  for (const [name, [kind, count]] of Object.entries(outcomes)) {
    await v.act({ do: "step" }); // so that going back to `now` undoes the experiment
    const known = v.stream.events.length;
    await v.button("ui.next.more").click();
    await v.dialog.locator(`[data-experiment="${name}"]:not([aria-disabled])`).click();
    await v.stream.until(name, () => v.stream.events.slice(known).filter((event) => event.kind === kind)[count - 1]);
    await v.playing();
    await v.act({ do: "pause" });
    await v.act({ do: "branch", at: now });
    await v.page.locator(`pg-transport[data-now="${now}"]`).waitFor({ state: "attached" });
  }
  await v.button("ui.next.more").click();
  await v.dialog.locator('[data-experiment="rule"]').waitFor();
  assert.equal(await v.dialog.locator("[data-experiment]").count(), 6);
  await noViolations(v.page, "with the experiments");
  await v.button("ui.try.all").click();
  await v.dialog.getByRole("option").first().waitFor();
  assert.doesNotMatch(await v.dialog.innerText(), /emptyHeartbeats/);
});

test("the front page offers to start the course, and later to continue it", async ({ program, visit }) => {
  const v = await visit();
  const { page } = v;
  const playground = page.url();
  const lesson = async (): Promise<string> => {
    await page.locator("#player").waitFor();
    return JSON.parse((await page.locator("script#boot").textContent()) ?? "").keyframe.lesson.name;
  };
  await page.getByRole("link", { name: words("ui.next.course.start") }).click();
  assert.equal(await lesson(), "one-leader");
  await page.evaluate(() => localStorage.setItem("pg-lessons", '{"election":{"none":{"goals":[]}}}'));
  await page.goto(program.url);
  assert.equal(page.url(), playground, "the root opens the playground, not the lesson");
  await page.getByRole("link", { name: words("ui.next.course.continue") }).click();
  assert.equal(await lesson(), "election");
});
