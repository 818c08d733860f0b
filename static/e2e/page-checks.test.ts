// The checks that other tests rely on can fail.

import assert from "node:assert/strict";
import { noViolations } from "./support/axe";
import { hiddenButton, illegibleText, screens } from "./support/legible";
import { blankTexts } from "./support/pixels";
import { suite } from "./support/suite";

const test = suite();

const tiny = (name: string): string =>
  `<button data-style="all: unset; width: 9px; height: 9px" aria-label="${name}"></button>`;

/** A mistake for each of these rules of axe. */
const mistakes = {
  "button-name": '<button class="chip"></button>',
  "color-contrast": '<p data-style="color: #bbb; background: #fff">text</p>',
  "target-size": `<div>${tiny("a")}${tiny("b")}</div>`,
  "landmark-no-duplicate-main": "<main>text</main>",
  "heading-order": "<h6>text</h6>",
};

test("axe looks only at what is new on a page, and still finds each mistake on a page that it has seen", async (stage) => {
  const { page } = await stage.still();
  await noViolations(page, "before");
  for (const [rule, html] of Object.entries(mistakes)) {
    await page.evaluate((added) => {
      document.querySelector(".stage")?.insertAdjacentHTML("beforeend", `<div id="mistake">${added}</div>`);
      // The page's policy lets no style attribute through.
      for (const one of document.querySelectorAll<HTMLElement>("#mistake [data-style]"))
        one.style.cssText = one.dataset["style"] ?? "";
    }, html);
    await assert.rejects(noViolations(page, "with a mistake"), new RegExp(rule), `axe misses ${rule}`);
    await page.locator("#mistake").evaluate((mistake) => mistake.remove());
  }
});

test("small, clipped, covered and blank text is found, and text that can be scrolled to is accepted", async ({
  visit,
}) => {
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
  await page.setContent('<p style="height: 700px"></p><button class="press main">Go</button>');
  assert.match((await hiddenButton(page)).join(), /"Go" is out of sight/);
  await page.setContent('<p>painted</p><p class="clear" style="color: transparent">blank</p>');
  assert.deepEqual(await blankTexts(page), ["blank (clear)"]);
  await page.goto("about:blank");
});
