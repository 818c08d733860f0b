// Each kind of page in forced colors, after translation, and without the functions that Safari 15.0 lacks.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { noViolations } from "./support/axe";
import { words } from "./support/catalogue";
import { Learner } from "./support/learner";
import { forget } from "./support/older";
import { blankTexts } from "./support/pixels";
import { suite } from "./support/suite";
import { translateLike } from "./support/translator";

const test = suite();

/** Each page, and what shows that it has started. */
const pages = {
  "/": ".card .main",
  "/lessons/election": "pg-player[data-spot] .main",
  "/embed?story=intro-write": "#player .main",
  "/practice/be-the-server?seed=3": ".exercise",
  "/practice/who-can-win?seed=3": ".exercise",
  "/practice/linearizable?seed=3": ".exercise",
  "/practice/break-it?seed=3": ".exercise",
  "/ranges#transfer": "main[data-state=still]",
  "/build": "#task footer [data-tone]",
  "/experiments/downtime": "canvas",
  "/intro": "h1:visible",
  "/lessons": "main a:visible",
  "/practice": "h1:visible",
  "/search?find=quorum": "h1:visible",
  "/teaching": "h1:visible",
  "/assignments": "h1:visible",
  "/trace": "h1:visible",
};

async function open(page: Page, url: string, ready: string): Promise<void> {
  await page.goto(url);
  await page.locator(ready).first().waitFor();
}

test("in forced colors, every page's text is painted", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/tools`, { forcedColors: "active", reducedMotion: "reduce" });
  const blank: string[] = [];
  for (const [path, ready] of Object.entries(pages)) {
    await open(page, program.url + path, ready);
    for (const colorScheme of ["light", "dark"] as const) {
      await page.emulateMedia({ colorScheme });
      blank.push(...(await blankTexts(page)).map((text) => `${path}, ${colorScheme}: ${text}`));
    }
  }
  assert.deepEqual(blank, []);
});

test("in forced colors, a lesson's verdict is painted, and a blank button is noticed", async ({ program, visit }) => {
  const options = { forcedColors: "active", reducedMotion: "reduce" } as const;
  const { page } = await visit(`${program.url}/lessons/replication`, options);
  await new Learner(page).playUntil("verdict");
  assert.deepEqual(await blankTexts(page), []);
  await page.locator(".card .main").evaluate(({ style }) => {
    style.color = "transparent";
  });
  assert.match((await blankTexts(page)).join(), /press main/);
});

test("every page starts without the functions that Safari 15.0 lacks", async ({ program, visit }) => {
  const { page, context } = await visit(`${program.url}/tools`);
  await context.addInitScript(forget);
  for (const [path, ready] of Object.entries(pages)) await open(page, program.url + path, ready);
});

test("the essay's colored words have enough contrast", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/intro`, { reducedMotion: "reduce" });
  await noViolations(page, "in the essay");
});

for (const browser of ["Chrome", "Firefox"] as const) {
  test(`a lesson that is translated as in ${browser} shows the same cards as the original`, async (stage) => {
    const cardsOf = async (isTranslated: boolean): Promise<string[]> => {
      const { page } = await stage.visit(`${stage.program.url}/lessons/replication`);
      const learner = new Learner(page);
      const texts: string[] = [];
      await learner.settled();
      while (texts.length < 8) {
        if (isTranslated) await page.evaluate(translateLike, browser);
        texts.push((await learner.card.innerText()).toUpperCase().replace(/\s+/g, " "));
        const { id } = await learner.settled();
        await learner.playUntil((next) => next.id !== id && next.kind !== "running");
      }
      const title = await learner.card.locator(".where .title").innerText();
      assert.equal(title === title.toUpperCase(), isTranslated, "unchanged text stays translated");
      return texts;
    };
    assert.deepEqual(await cardsOf(true), await cardsOf(false));
  });

  test(`a figure that is translated as in ${browser} keeps changing its button`, async ({ program, visit }) => {
    const { page } = await visit(`${program.url}/embed?story=intro-write`, { reducedMotion: "reduce" });
    const next = page.locator("#player .next.main");
    await next.waitFor();
    while (await next.isVisible()) {
      await page.evaluate(translateLike, browser);
      await next.click();
    }
    assert.equal(await page.locator("#player .next").innerText(), words("ui.storyPage.replay"));
  });
}

test("translating a page marks the names and values in its sentences, and leaves each in one piece", async ({
  visit,
}) => {
  const { page } = await visit();
  await page.locator("pg-tour .main").press("Enter");
  const [title, main] = [page.locator("pg-tour h2"), page.locator("pg-tour .main")];
  await title.getByText(/^S\d is the leader$/).waitFor();
  assert.equal(await page.locator("font").count(), 0, "nothing changes without a translator");
  const before = await main.innerText();
  await page.evaluate(translateLike, "Firefox" as const);
  assert.match(await title.locator("[translate=no]").innerText(), /^S\d$/);
  assert.equal(await main.innerText(), before.toUpperCase().replace("X", "x"));

  // This text is new, so the imitation hasn't touched it. A comment would make Firefox translate it in pieces.
  await main.press("Enter");
  const sentence = title.locator("font", { hasText: /^x\s=\s1 is committed$/ });
  assert.match(await sentence.innerHTML(), /^<font translate="no">x.+1<\/font> is committed$/);
});
