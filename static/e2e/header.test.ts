import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { words } from "./support/catalogue";
import { illegibleText } from "./support/legible";
import { suite } from "./support/suite";

const test = suite();

const pages = [
  "/",
  "/lessons",
  "/practice",
  "/tools",
  "/search",
  "/teaching",
  "/lessons/election#text",
  "/glossary",
  "/systems",
  "/trace",
  "/class",
];

/** row measures the header's visible links and its menu button, leaving out the page's own tools. */
async function row(page: Page): Promise<readonly { name: string; x: number; width: number; height: number }[]> {
  return page.locator(".bar :is(.home, nav a, [hreflang], summary):visible").evaluateAll((all) =>
    all.map((one) => {
      const { right, width, height } = one.getBoundingClientRect();
      return { name: one.getAttribute("aria-label") ?? one.textContent?.trim() ?? "", x: right, width, height };
    }),
  );
}

for (const [lang, width, height] of [
  ["en", 1440, 900],
  ["en", 360, 640],
  ["zh", 360, 640],
] as const) {
  test(`every page has the same one-row header (${lang}, ${width})`, async ({ program, visit }) => {
    const { page } = await visit(`${program.url}/glossary?lang=${lang}`, { viewport: { width, height } });
    const names = (await row(page)).map(({ name }) => name);
    assert.deepEqual(
      await page.locator(".bar nav a").allInnerTexts(),
      ["ui.nav.playground", "ui.nav.learn", "ui.nav.practice", "ui.nav.tools", "ui.teaching"].map((key) =>
        words(key, {}, lang),
      ),
    );
    for (const path of pages) {
      await page.goto(program.url + path);
      const targets = await row(page);
      assert.deepEqual(
        targets.map(({ name }) => name),
        names,
        path,
      );
      assert.deepEqual(
        targets.filter((one) => one.width < 44 || one.height < 44 || one.x > width),
        [],
        path,
      );
      assert.equal((await page.locator(".bar").boundingBox())?.height, 48, path);
    }
  });
}

for (const lang of ["en", "zh"]) {
  test(`five tabs fit a phone of 312 px (${lang})`, async ({ program, visit }) => {
    const { page } = await visit(`${program.url}/tools?lang=${lang}`, { viewport: { width: 312, height: 640 } });
    const targets = await row(page);
    assert.equal(targets.length, 7);
    assert.deepEqual(
      targets.filter((one) => one.width < 36 || one.x > 312),
      [],
    );
    assert.deepEqual(await illegibleText(page), []);
  });
}

test("pages of text have their titles in the same place and size", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/tools`);
  const looks = new Map<string, string>();
  const more = [
    "/review",
    "/experiments",
    "/practice/teaching",
    "/privacy",
    "/licences",
    "/open",
    "/story",
    "/assignments",
  ];
  for (const path of [...pages.slice(1).filter((path) => !path.includes("#")), ...more]) {
    await page.goto(program.url + path);
    const look = await page.locator("h1:visible").evaluate((title) => {
      const { x, y } = title.getBoundingClientRect();
      return `${x} ${y} ${getComputedStyle(title).fontSize}`;
    });
    looks.set(look, `${looks.get(look) ?? ""} ${path}`);
  }
  assert.equal(looks.size, 1, JSON.stringify([...looks]));
});

test("the menu closes on Escape, on a click elsewhere and on a choice", async ({ still }) => {
  const v = await still();
  const closed = v.page.locator(".site-menu:not([open])");
  await v.siteMenu();
  await v.press("Escape");
  await closed.waitFor();
  await v.siteMenu();
  await v.page.locator("pg-narration").click({ position: { x: 2, y: 2 } });
  await closed.waitFor();
  await (await v.siteMenu()).getByRole("link", { name: words("ui.help") }).click();
  await closed.waitFor();
  await v.dialog.waitFor();
  await v.leave();
  assert.ok(await v.page.evaluate(() => document.activeElement?.matches(".site-menu summary")));
});

test("without JavaScript a phone reaches the glossary through the menu", async ({ program, visit }) => {
  const v = await visit(`${program.url}/lessons`, { javaScriptEnabled: false, viewport: { width: 360, height: 640 } });
  await (await v.siteMenu()).getByRole("link", { name: words("ui.glossary") }).click();
  await v.page.waitForURL("**/glossary");
});
