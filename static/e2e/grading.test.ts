// An assignment that is graded on correctness, on a phone. The server has a host name without TLS, and a base path.

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import type { Frame, Locator, Page } from "playwright-core";
import { noViolations } from "./support/axe";
import { words } from "./support/catalogue";
import { coursePage } from "./support/course-page";
import { marked } from "./support/exercises";
import { Learner } from "./support/learner";
import { suite } from "./support/suite";

const folder = ".tests/grading/quorums";
const files = {
  "lesson.yaml": `version: 2
steps:
  - {id: size, start: {engine: 2, seed: 7, servers: 5}, ask: [{id: two}, {id: three, right: true}, {id: four}]}
`,
  "en.md": `# Quorums

How large a quorum has to be.

## Quorum size {#size}

How many of five servers make a quorum?

### Two {#two}

Two groups of two don't have to overlap.

### Three {#three}

Any two groups of three overlap.

### Four {#four}

Fewer are enough.
`,
};
mkdirSync(folder, { recursive: true });
for (const [name, text] of Object.entries(files)) writeFileSync(`${folder}/${name}`, text);

const test = suite({ whole: true, flags: ["-lessons", folder, "-base-path", "/raft/"] });

const phone = { viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true };

function button(screen: Page | Frame, key: string, holes = {}): Locator {
  return screen.getByRole("button", { name: words(key, holes), exact: true });
}

test("a student in a sandboxed frame is graded on correctness, and the teacher reviews the mistakes", async (stage) => {
  const url = new URL(`${stage.program.url}/assignments`);
  url.hostname = "class.test";
  const { page: teacher } = await stage.visit(url.href, phone);
  await teacher.locator("[name=title]").fill("Week 1");
  for (const name of ["quorums", "two-leaders"]) {
    const box = teacher.locator(`[name=lesson][value=${name}]`);
    if (!(await box.isVisible())) await teacher.locator("details", { has: box }).locator("summary").click();
    await box.check();
  }
  assert.equal(await teacher.locator("[name=attempts]").isVisible(), false);
  await teacher.locator("#correctness").check();
  await teacher.locator("[name=attempts]").selectOption("2");
  await noViolations(teacher, "in the form");
  await button(teacher, "ui.assignment.create").click();

  const viewport = '<meta name="viewport" content="width=device-width, initial-scale=1">';
  const body = viewport + (await teacher.locator("#snippet").inputValue());
  const student = await coursePage(body, (address) => stage.visit(address, phone));
  student.watch.expect(/request to another host: (http|ws):\/\/class\.test/);
  const frame = await (await student.page.locator("iframe").elementHandle())?.contentFrame();
  assert.ok(frame);
  await frame.locator("[name=name]").fill("Ann");
  await frame.locator("[name=identifier]").fill("1");
  await button(frame, "ui.assignment.join.do").click();
  const learner = new Learner(frame);
  const leave = async (points: string): Promise<void> => {
    await learner.press(learner.card.locator("button.where"));
    await frame.getByRole("link", { name: words("ui.player.saved.assignment") }).click();
    await frame.locator("#goals", { hasText: new RegExp(`^${points} of 4 points`) }).waitFor();
  };

  await frame.locator("[data-lesson=quorums] a").click();
  await learner.playUntil("predict");
  await frame.getByRole("button", { name: "Two", exact: true }).click();
  await button(frame, "ui.player.graded.submit").click();
  await frame.getByRole("button", { name: "✕ Two" }).waitFor();
  assert.deepEqual(await learner.layoutProblems(), []);
  await frame.getByRole("button", { name: "Three" }).click();
  await button(frame, "ui.player.graded.submit").click();
  await learner.card.getByText("Any two groups of three overlap.").waitFor();
  await leave("0.5");

  await frame.locator("[data-lesson=two-leaders] a").click();
  await learner.playUntil("task");
  await learner.use("hint");
  while (await button(frame, "ui.player.anotherHint").isVisible())
    await learner.press(button(frame, "ui.player.anotherHint"));
  await button(frame, "ui.player.graded.showMe").click();
  await learner.card.and(frame.locator(":not([data-kind=hint])")).waitFor();
  await learner.playUntil("score");
  await leave("0.5");

  await frame.locator("[aria-describedby=exercises]").click();
  await button(frame, "ui.practice.graded.open", { i: "1" }).click();
  await frame.locator(".option").first().click();
  await button(frame, "ui.practice.exam.submit").click();
  const verdict = await marked(frame);
  await frame.goto(frame.url());
  // This exercise has three choices, so it allows one attempt although the assignment allows two.
  const status = verdict === "right" ? "Correct · Points: 1" : "Wrong · No attempts left";
  assert.equal(await frame.locator(".results span").first().textContent(), status);

  await teacher.reload();
  await noViolations(teacher, "in the results");
  await teacher.goto(await teacher.locator("#mistakes a[target]").evaluate(({ href }: HTMLAnchorElement) => href));
  await teacher.getByText("How many of five servers make a quorum?").waitFor();
  await teacher.waitForFunction(() => document.querySelector<HTMLImageElement>(".lesson-picture")?.naturalWidth);
  assert.equal(await teacher.locator(".marking").count(), 0);
  await teacher.keyboard.press("PageDown");
  await teacher.locator(".marking", { hasText: "Two groups of two don't have to overlap." }).waitFor();
  await noViolations(teacher, "in the review");
});
