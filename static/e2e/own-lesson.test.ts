// A teacher's own lesson with an image, a formula and a multiple-choice question.

import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { Learner } from "./support/learner";
import { suite } from "./support/suite";

const folder = ".tests/own-lesson/quorums";
const files = {
  "lesson.yaml": `version: 2
after: election
steps:
  - id: size
    start: {engine: 2, seed: 7, servers: 5, until: 1s}
    ask: [{id: two}, {id: three, right: true}]
`,
  "en.md": String.raw`# Quorums

How large a quorum has to be.

## Quorum size {#size}

![Two quorums overlap](overlap.svg)
A quorum has $\left\lfloor \frac{n}{2} \right\rfloor + 1$ servers.

How many of five servers make a quorum?

### Two {#two}

Two groups of two don't have to overlap.

### Three {#three}

Any two groups of three overlap.
`,
  "overlap.svg": `<svg xmlns="http://www.w3.org/2000/svg" width="600" height="300" fill="none" stroke="#000">
<circle cx="230" cy="150" r="130"/><circle cx="370" cy="150" r="130"/></svg>`,
};
mkdirSync(folder, { recursive: true });
for (const [name, text] of Object.entries(files)) writeFileSync(`${folder}/${name}`, text);

const test = suite({ flags: ["-lessons", folder] });

test("a teacher's lesson shows its image and formula, and marks its question", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/lessons/quorums`, { viewport: { width: 360, height: 640 } });
  const learner = new Learner(page);
  await learner.playUntil("read");
  await page.locator("pg-math mfrac").waitFor();
  await page.waitForFunction(() => document.querySelector<HTMLImageElement>("pg-player img")?.naturalWidth === 600);
  assert.deepEqual(await learner.layoutProblems(), []);
  await learner.playUntil("predict");
  await page.getByRole("button", { name: "Two", exact: true }).click();
  assert.equal((await learner.sees("verdict")).tone, "wrong");
  await learner.playUntil("summary");
  await page.locator('.card[data-tone="done"]').waitFor();
  assert.equal(await learner.card.locator('a.main[href$="/lessons/four-questions"]').count(), 1);

  // In a frame, the lesson belongs to the teacher's course, and doesn't lead to ours.
  await page.goto(`${program.url}/embed/quorums?begin=1`);
  await learner.playUntil("summary");
  assert.deepEqual(await learner.card.locator(".main").allTextContents(), []);
  await learner.press(learner.card.locator("button.where"));
  assert.equal(await learner.card.locator('a[href$="/lessons"]').count(), 0);

  await page.goto(`${program.url}/lessons`);
  const row = page.locator('[data-part="elections"] li:has(> [data-lesson="election"]) + li > .lesson');
  assert.equal(await row.getAttribute("data-lesson"), "quorums");
});
