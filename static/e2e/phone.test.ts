// What a finger on a small screen can miss or misread.

import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import { marked } from "./support/exercises";
import { Learner } from "./support/learner";
import { suite } from "./support/suite";

const test = suite();

const phone = { viewport: { width: 360, height: 560 }, hasTouch: true };

/** Plays a scene, and returns whether its next card hears a tap at once and a second later, however slow the machine is. */
function hearsAfterScene(start: Locator, next: string): Promise<readonly boolean[]> {
  return start.evaluate(async (button: HTMLElement, selector) => {
    const card = button.closest("pg-tour, pg-player") as Element;
    let playedAt: number | undefined;
    await new Promise<void>((ended) => {
      // The page notes the scene's end during the same change, so it must read the same time.
      const now = performance.now.bind(performance);
      let lastRead = 0;
      performance.now = () => (lastRead = now());
      new MutationObserver((_, observer) => {
        const isPlaying = card.querySelector("[data-kind=move], [data-tool=skip]") !== null;
        if (!isPlaying && playedAt === undefined) return;
        playedAt = lastRead;
        if (isPlaying) return;
        observer.disconnect();
        ended();
      }).observe(card, { subtree: true, attributes: true });
      button.click();
    });
    return [0, 1000].map((delay) => {
      const tap = new PointerEvent("click", { bubbles: true, cancelable: true, detail: 1, pointerType: "touch" });
      Object.defineProperty(tap, "timeStamp", { value: (playedAt ?? 0) + delay });
      return (card.querySelector(selector) as Element).dispatchEvent(tap);
    });
  }, next);
}

test("a late tap on the tour's Skip ahead doesn't make the next move", async ({ visit }) => {
  const v = await visit(undefined, phone);
  await v.loaded();
  await v.stream.until("the page pauses", () => v.stream.sent.find((command) => command.do === "pause"));
  assert.deepEqual(await hearsAfterScene(v.page.locator("pg-tour .main"), ".main"), [false, true]);
});

test("a late tap on Skip ahead doesn't replay, and a long menu ends in half a row", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/lessons/members-change?step=joint&lang=zh`, phone);
  const learner = new Learner(page);
  await learner.playUntil("predict");
  const answer = learner.card.locator(".choice-button").last();
  assert.deepEqual(await hearsAfterScene(answer, "[data-tool=replay]"), [false, true]);

  await page.goto(`${program.url}/lessons/members-change?step=shrink&lang=zh`);
  await learner.playUntil("task");
  await learner.card.locator('[data-move="members"]').tap();
  const hidden = await page
    .getByRole("menuitem")
    .evaluateAll((items) => items.map((item) => item.getBoundingClientRect().bottom - innerHeight));
  assert.ok(
    hidden.some((px) => px > 15 && px < 30),
    hidden.join(),
  );
});

test("after a wrong answer, the picture shows the role and votes of the verdict", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/practice/be-candidate?level=1&seed=1`, phone);
  await page.locator(".choices .press").first().tap();
  await page.getByRole("button", { name: "Check" }).tap();
  assert.equal(await marked(page), "wrong");
  assert.match(await page.locator(".be-you").innerText(), /Should be\s+candidate.*Votes\s+2 of 5/s);
});
