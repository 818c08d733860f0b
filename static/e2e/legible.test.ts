// No text on the main screens is clipped, covered or smaller than 12 px. course.test.ts checks the lessons' cards.

import assert from "node:assert/strict";
import { illegibleText, screens } from "./support/legible";
import { suite } from "./support/suite";

const test = suite();

test("the check finds small, clipped and covered text, and accepts text that can be scrolled to", async ({ visit }) => {
  const { page } = await visit("about:blank", screens.phone);
  await page.setContent(`<body style="font: 16px sans-serif">
    <p style="font-size: 11px">small</p>
    <svg width="100" height="20" viewBox="0 0 200 40"><text y="20" font-size="20">shrunk</text></svg>
    <p style="width: 20px; overflow: hidden; text-overflow: ellipsis">shortened</p>
    <svg width="30" height="20"><text y="15">cropped</text></svg>
    <p style="margin-left: 330px">outside</p>
    <p>crowded<span style="margin-left: -30px">neighbor</span></p>
    <p style="height: 20px; overflow: auto">fine<br>scrolled</p>
    <svg height="20"><g style="display: none"><text font-size="5">left out</text></g></svg>
    <p hidden style="font-size: 5px">hidden</p>
    <p style="position: relative">framed<i style="position: absolute; inset: 0; border: 1px solid"></i></p>
    <p style="position: relative; margin-top: 2000px">buried<i style="position: absolute; inset: 0; background: red; pointer-events: none"></i></p>`);
  const found = (await illegibleText(page)).map((problem) => problem.replace(/ in .* (is|overlaps) /, " $1 "));
  assert.deepEqual(
    found.map((problem) => problem.replace(/ by .*/, "")),
    [
      '"small" is 11.0 px',
      '"shrunk" is 10.0 px',
      '"shortened" is clipped',
      '"cropped" is clipped',
      '"outside" is off the screen',
      '"crowded" overlaps "neighbor"',
      '"buried" is covered',
    ],
  );
  await page.goto("about:blank");
});

/** The main screens, and what shows that each one is ready. */
const places = [
  ["/", "pg-ring [data-server]"],
  ["/lessons", ".further"],
  ["/lessons#outages", ".collection:target"],
  ["/lessons/election#text", ".step"],
  ["/practice", "main a.press"],
  ["/practice/who-can-win?level=2&seed=1", "main button.press"],
  ["/practice/be-voter?level=1&seed=1", "main button.press"],
  ["/practice/exam", "main .press"],
  ["/tools", "h1"],
  ["/search?find=etcd", ".found"],
  ["/teaching", "h1"],
  ["/experiments", "h1"],
  ["/trace", "main"],
  ["/systems", "h1"],
  ["/glossary", "h1"],
  ["/progress", "h1"],
] as const;

for (const [screen, options] of Object.entries(screens)) {
  for (const lang of ["en", "zh"]) {
    test(`the main screens are legible on a ${screen} (${lang})`, async ({ program, visit }) => {
      const { page } = await visit(`${program.url}/glossary?lang=${lang}`, options);
      const problems: string[] = [];
      for (const [path, ready] of places) {
        const url = new URL(program.url + path);
        url.searchParams.set("lang", lang);
        await page.goto(url.href);
        await page.locator(`${ready}:visible`).first().waitFor();
        problems.push(...(await illegibleText(page)).map((problem) => `${path}: ${problem}`));
      }
      assert.deepEqual(problems, []);
    });
  }
}
