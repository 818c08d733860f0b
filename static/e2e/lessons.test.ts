// The ways into a lesson, and back to it.

import assert from "node:assert/strict";
import { Learner } from "./support/learner";
import { suite } from "./support/suite";

const test = suite();

test("opening a lesson starts it, and one Back in the browser leaves it, even from a later step", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/lessons`);
  const learner = new Learner(page);
  await page.locator('.course a[href$="/one-leader"]').click();
  await learner.sees("opening");
  assert.match(page.url(), /\/s\/[\w-]+$/);
  await learner.openStep(2);
  await page.goBack();
  await page.waitForURL(`${program.url}/lessons`);
});

test("a link to a step opens that step, even in a lesson that was left elsewhere", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/lessons/one-leader`);
  const learner = new Learner(page);
  await learner.playUntil("predict");
  await page.goto(`${program.url}/lessons/one-leader?step=powerless`);
  await learner.sees("read", "powerless");
});

test("a lesson continues at the card where it was left, in either language", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/lessons/one-leader`);
  const learner = new Learner(page);
  await learner.playUntil(({ step, kind }) => step === "one" && kind === "result");
  const now = await learner.now();
  await page.goto(program.url);
  await page.locator("pg-tour button").first().waitFor({ state: "attached" });
  await page.goto(`${program.url}/lessons/one-leader`);
  await learner.sees("result", "one");
  await page.locator("pg-language a").click();
  await page.locator("html[lang^=zh]").waitFor();
  await learner.sees("result", "one");
  assert.equal(await learner.now(), now);
});

test("another browser that opens a step's URL learns which steps are done", async ({ program, visit }) => {
  const one = await visit(`${program.url}/lessons/one-leader`);
  await new Learner(one.page).playUntil(({ step }) => step === "crash");
  const two = await visit(one.page.url());
  const learner = new Learner(two.page);
  await learner.sees("read", "crash");
  assert.equal(await learner.card.locator(".steps .done").count(), 2);
  assert.equal((await learner.use("back")).step, "one", "Back on a step's first card returns to the step before it");
});
