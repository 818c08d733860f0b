// In every page, dialog and banner, no text is clipped, covered or smaller than 12 px, and the main button is in sight.
// SEED chooses a sample, and `make sweep-screens` tries them all. course.test.ts checks the lessons' cards.

import assert from "node:assert/strict";
import { Random } from "../src/build/engine/random";
import { hiddenButton, illegibleText, screens } from "./support/legible";
import { buttonAtEnd, type Place, places, Samples } from "./support/places";
import { suite } from "./support/suite";
import type { Visit } from "./support/visit";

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
  await page.setContent('<p style="height: 700px"></p><button class="press main">Go</button>');
  assert.match((await hiddenButton(page)).join(), /"Go" is out of sight/);
  await page.goto("about:blank");
});

const { SWEEP, SEED = "1", PLACES = "" } = process.env;

/** How many places CI tries on each screen in each language. */
const sampleSize = SWEEP === "all" ? Infinity : 4;

/** Faults that were fixed. Every run tries them, on the screen that showed them. */
const fixed: Readonly<Record<string, readonly string[]>> = {
  "phone en": ["/s/{id}/beside", "dialog class-ask", "banner of a class in /embed/v/{view}/beside"],
  "phone zh": ["banner earlier moment in /s", "banner of a class in /s/{id}?panels=logs"],
  "laptop en": ["banner violation in /embed/s", "ended class on the Teach page"],
};

const devices = { phone: screens.phone, laptop: { viewport: { width: 1280, height: 720 } } };

/** Waits until the page has what it asked for, and has drawn it. */
async function settled(v: Visit, pending: ReadonlySet<unknown>): Promise<void> {
  for (let calm = 0; calm < 2; calm = pending.size === 0 ? calm + 1 : 0) await v.frame();
}

async function go(v: Visit, url: URL, lang: string, pending: Set<unknown>): Promise<void> {
  url.searchParams.set("lang", lang);
  // Otherwise a URL that differs only in its fragment wouldn't load.
  if (v.page.url().split("#")[0] === url.href.split("#")[0]) await v.page.goto("about:blank");
  const reply = await v.page.goto(url.href);
  // Playwright gives no reply for a page that replaces its URL at once.
  if (reply) assert.equal(reply.status(), url.pathname === "/no-such-page" ? 404 : 200, url.href);
  await v.arrived();
  pending.clear();
  await v.page.locator('[data-connection="connecting"], [data-opening]').waitFor({ state: "detached" });
  await settled(v, pending);
  // A class greets its teacher with its code.
  if (await v.dialog.isVisible()) await v.leave();
}

async function problemsOf(v: Visit, place: Place, pending: ReadonlySet<unknown>): Promise<string[]> {
  const { route, open, within, hasButtonAtEnd = buttonAtEnd.test(route) } = place;
  await open?.(v);
  if (within) await v.page.locator(within).waitFor();
  if (open) await settled(v, pending);
  // Messages in flight may cover anything.
  await v.page.locator("pg-ring .messages").evaluateAll((all) => {
    for (const { style } of all) style.setProperty("display", "none");
  });
  const problems = hasButtonAtEnd ? [] : [...(await hiddenButton(v.page, within))];
  problems.push(...(await illegibleText(v.page, within)));
  while (within && (await v.page.locator(within).evaluate(scrollOn)))
    problems.push(...(await illegibleText(v.page, within)));
  return [...new Set(problems)];
}

function scrollOn(box: Element): boolean {
  const before = box.scrollTop;
  box.scrollTop += box.clientHeight / 2;
  return box.scrollTop > before;
}

const random = new Random(Number(SEED));

for (const [device, options] of Object.entries(devices)) {
  for (const lang of ["en", "zh"]) {
    const wanted = places.filter(({ name }) => new RegExp(PLACES).test(name));
    const shuffled = wanted.map((place) => [random.next(), place] as const).sort(([a], [b]) => a - b);
    const sample = [
      ...shuffled.slice(0, sampleSize).map(([, { name }]) => name),
      ...(fixed[`${device} ${lang}`] ?? []),
    ];
    test(`pages, dialogs and banners are legible on a ${device} (${lang})`, async ({ program, visit }) => {
      const v = await visit(`${program.url}/glossary`, { ...options, reducedMotion: "reduce" });
      v.watch.expect(/status of 404/);
      const pending = new Set<unknown>();
      v.page.on("request", (one) => one.url().includes("/results?") || pending.add(one));
      v.page.on("requestfinished", (one) => pending.delete(one));
      v.page.on("requestfailed", (one) => pending.delete(one));
      assert.deepEqual(
        sample.filter((name) => !places.some((one) => one.name === name)),
        [],
        "unknown places",
      );
      const samples = new Samples(program);
      const problems: string[] = [];
      let shown: string | undefined;
      for (const place of wanted.filter(({ name }) => sample.includes(name))) {
        if (shown !== place.route || place.close === undefined) {
          await Promise.all([v.page.evaluate(() => localStorage.clear()), v.context.clearCookies()]);
          if (place.after) await go(v, await samples.url(place.after), lang, pending);
          await go(v, await samples.url(place.route), lang, pending);
        }
        problems.push(...(await problemsOf(v, place, pending)).map((problem) => `${place.name}: ${problem}`));
        await place.close?.(v);
        shown = place.close && place.route;
      }
      assert.deepEqual(problems, []);
    });
  }
}
