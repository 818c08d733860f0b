// A lesson with experiments. The course tests play it to its end; this one checks the plot and the real run.

import assert from "node:assert/strict";
import { noViolations } from "./support/axe";
import { Learner } from "./support/learner";
import { suite } from "./support/suite";

const test = suite();

test("the learner predicts a curve, runs it, and asks Why? about one of its runs", async ({ program, visit }) => {
  const v = await visit(`${program.url}/lessons/tuning?lang=en`, { viewport: { width: 360, height: 640 } });
  const learner = new Learner(v.page);
  const plot = v.page.locator("pg-experiment");
  const finding = (text: string): Promise<void> =>
    v.page
      .locator('pg-experiment[data-state="done"] [role="status"]', { hasText: text })
      .waitFor({ state: "attached" });

  await learner.playUntil("predict");
  await finding("150–300 ms");
  assert.equal(await plot.getByRole("slider").count(), 0, "a slider would give away the answer");
  assert.equal(await v.page.locator("pg-ring").isVisible(), false);

  await learner.card.getByRole("button", { name: "It gets much longer" }).click();
  assert.equal((await learner.sees("verdict")).tone, "right");
  await finding("150–155 ms");
  await plot.locator(".previous", { hasText: "150–300 ms" }).waitFor();
  await noViolations(v.page, "next to a plot");

  await learner.next();
  await plot.getByRole("slider").first().fill("50");
  await finding("150–200 ms");
  const scrolls = await plot.locator(".experiment").evaluate((box) => box.scrollHeight > box.clientHeight + 1);
  assert.equal(scrolls, false, "the plot and its slider fit above the card");

  await learner.use("back");
  assert.equal((await learner.use("back")).kind, "predict");
  await finding("150–300 ms");
  assert.equal((await plot.locator(".previous").textContent())?.trim(), "", "the result is gone again");

  await learner.playUntil("result");
  assert.equal(await plot.count(), 0);
  await v.page.locator(".figure-stage .drawing").getByText("split vote").waitFor();
  await learner.card.getByRole("button", { name: "Why is there no leader?" }).click();
  await v.dialog.locator(".answer", { hasText: "155" }).waitFor();
  await v.dialog.locator(".step").waitFor();
  const overflows = await v.dialog.evaluate((box) => box.scrollWidth > box.clientWidth + 1);
  assert.equal(overflows, false, "a long remedy wraps on a phone");
  await v.page.keyboard.press("Escape");
  assert.notEqual((await learner.next()).kind, "exploring", "the lesson goes on after the dialog");
});

test("a handout prints once its charts are drawn", async ({ program, visit }) => {
  const v = await visit(`${program.url}/teaching?lang=en`);
  await v.page.addInitScript(() => {
    window.print = () => {
      const states = [...document.querySelectorAll<HTMLElement>("pg-experiment")].map(
        ({ dataset }) => dataset["state"],
      );
      document.body.dataset["printed"] = states.join(" ");
    };
  });
  await v.page.goto(`${program.url}/lessons/tuning?lang=en&print=worksheet#text`);
  // The fourth question has no earlier curve, so its axes are empty.
  assert.equal(await v.page.locator("body[data-printed]").getAttribute("data-printed"), "done done done paused done");
});
