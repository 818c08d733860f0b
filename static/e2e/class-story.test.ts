// A story that is shown to a class shares the projector and the phones with the class's bar and its questions.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { words } from "./support/catalogue";
import { closeJoinDialog } from "./support/classroom";
import { type Stage, suite } from "./support/suite";

const test = suite();

const projector = { viewport: { width: 1024, height: 768 }, reducedMotion: "reduce" } as const;
const phone = { viewport: { width: 390, height: 664 }, hasTouch: true, reducedMotion: "reduce" } as const;
const question = {
  kind: "text",
  text: "What happens to x = 2 when the partition heals?",
  options: ["It is committed", "It is overwritten", "It stays on S3 and S4 forever"],
  right: 1,
};

const story = (page: Page) => page.frameLocator(".class-story iframe");
const caption = (page: Page) => story(page).locator("#player [data-current]");
const press = (page: Page, key: string) => page.getByRole("button", { name: words(key), exact: true }).click();

/** Opens the Teach page, and then shows a ready-made story to a new class. Returns the students' URL. */
async function present(page: Page, { program }: Stage): Promise<string> {
  await page.goto(`${program.url}/teaching`);
  await page
    .locator('.story-tile:has([href$="story=intro-two-leaders"])')
    .getByText(words("ui.share.story.present"))
    .click();
  await closeJoinDialog(page);
  await caption(page).waitFor();
  return `${program.url}/class/${(await page.locator(".room .join b").innerText()).replace("-", "")}`;
}

async function command(teacher: Page, body: object): Promise<void> {
  assert.ok((await teacher.request.post(`${teacher.url()}/do`, { data: body })).ok());
}

/** Runs in the page, and marks it if the cluster is visible in any frame. */
function watchCluster(): void {
  const look = (): void => {
    const cluster = document.querySelector("main.bench");
    // The page's wait is limited, and a slow machine must not use it up.
    for (const wait of cluster?.getAnimations() ?? []) wait.pause();
    if (cluster && getComputedStyle(cluster).visibility === "visible") document.body.dataset["sawCluster"] = "";
    requestAnimationFrame(look);
  };
  look();
}

test("a class sees no unrelated cluster before the story", async (stage) => {
  const { page: teacher } = await stage.visit(`${stage.program.url}/class`, projector);
  const { page: student } = await stage.visit(`${stage.program.url}/class`, phone);
  for (const page of [teacher, student]) await page.addInitScript(watchCluster);
  await student.goto(await present(teacher, stage));
  await caption(student).waitFor();
  for (const page of [teacher, student]) assert.equal(await page.locator("[data-saw-cluster]").count(), 0);
  await press(teacher, "ui.class.story.stop");
  for (const page of [teacher, student]) await page.locator("[data-saw-cluster]").waitFor();
});

test("a remote leads to the next figure, in the version that was edited from Teach", async (stage) => {
  const { page } = await stage.visit(`${stage.program.url}/teaching`, projector);
  await page.locator('[data-story="intro-two-leaders"] + *').getByText(words("ui.storyPage.edit")).click();
  await page.getByRole("textbox", { name: "Title" }).fill("Week <b>7");
  await page.waitForFunction(() => localStorage.getItem("pg-figures"));
  await present(page, stage);
  await page.getByRole("button", { name: "Next: Week <b>7" }).waitFor();
  await story(page).getByRole("slider").press("End");
  await page.keyboard.press("PageDown");
  await story(page).getByRole("heading", { name: "Week <b>7" }).waitFor();
  await page.locator(".next-figure").waitFor();
  await page.goto(`${stage.program.url}/teaching`);
  await page.locator("#prepared").getByRole("link", { name: "Week <b>7" }).waitFor();
  await press(page, "ui.class.way.back");
  await caption(page).waitFor();
});

test("large text enlarges a story, and the question's buttons stay inside its border", async (stage) => {
  const { page } = await stage.visit(`${stage.program.url}/class`, projector);
  await present(page, stage);
  await command(page, { do: "ask", question });
  await press(page, "ui.class.close");
  await page.locator(".class-story .poll-bars").waitFor();
  const size = () => caption(page).evaluate((text) => parseFloat(getComputedStyle(text).fontSize) * devicePixelRatio);
  const before = await size();
  await press(page, "ui.class.large");
  await page.waitForFunction(() => document.querySelector<HTMLLinkElement>("#large")?.sheet);
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
  assert.ok((await size()) > before, `from ${before} to ${await size()} px`);
  const [poll, row] = [await page.locator(".poll").boundingBox(), await page.locator(".poll .row").boundingBox()];
  assert.ok(poll && row && row.x > poll.x && row.y + row.height < poll.y + poll.height, JSON.stringify([poll, row]));
  const lines = await page.locator(".poll-bars .right .option").evaluate((option) => {
    const range = new Range();
    range.selectNodeContents([...option.childNodes].find((node) => node.textContent === "It is overwritten") ?? option);
    return range.getClientRects().length;
  });
  assert.equal(lines, 1, "a short answer isn't squeezed by its count");
});

test("on a phone, answering doesn't resize the story, and the results leave room for it", async (stage) => {
  const { page: teacher } = await stage.visit(`${stage.program.url}/class`, projector);
  const { page } = await stage.visit(await present(teacher, stage), phone);
  await caption(page).waitFor();
  await command(teacher, { do: "ask", question });
  await page.getByText(words("ui.class.choose")).waitFor();
  const frame = page.locator(".class-story iframe");
  const before = await frame.boundingBox();
  await page.getByRole("button", { name: "It is overwritten" }).tap();
  await page.getByText(words("ui.class.chosen")).waitFor();
  assert.deepEqual(await frame.boundingBox(), before);
  await story(page).locator("pg-stored .stored").waitFor();

  await page.setViewportSize({ width: 360, height: 560 });
  await command(teacher, { do: "close" });
  await page.getByText(words("ui.class.verdict.right")).waitFor();
  const box = await frame.boundingBox();
  assert.ok(box && box.y + box.height <= 560, JSON.stringify(box));

  await page.setViewportSize(phone.viewport);
  await press(teacher, "ui.class.story.stop");
  await page.locator(".question .result").first().waitFor();
  const [bar, hide] = [await page.locator("pg-class").boundingBox(), await page.locator(".room .fold").boundingBox()];
  assert.ok(bar && hide && hide.y + hide.height <= bar.y + bar.height, JSON.stringify([bar, hide]));
});

for (const viewport of [
  { width: 844, height: 340 },
  { width: 360, height: 560 },
]) {
  test(`at ${viewport.width}x${viewport.height}, the whole story stays on the screen during a question`, async (stage) => {
    const { page: teacher } = await stage.visit(`${stage.program.url}/class`, projector);
    const { page } = await stage.visit(await present(teacher, stage), { ...phone, viewport });
    const assertFits = async (): Promise<void> => {
      for (const part of [page.locator(".class-story iframe"), story(page).locator("#player .picture")]) {
        const box = await part.boundingBox();
        assert.ok(box && box.height >= 150 && box.y + box.height <= viewport.height, JSON.stringify(box));
      }
    };
    await caption(page).waitFor();
    await command(teacher, { do: "ask", question });
    await page.getByRole("button", { name: "It is committed" }).tap();
    await page.getByText(words("ui.class.chosen")).waitFor();
    await assertFits();
    const chosen = page.locator(".question [aria-pressed=true]");
    assert.doesNotMatch(await chosen.evaluate((chip) => getComputedStyle(chip, "::before").content), /✓/);
    await command(teacher, { do: "close" });
    await page.getByText(words("ui.class.verdict.wrong")).waitFor();
    await assertFits();
  });
}

test("doing anything else cancels the first press on the button that ends the class", async (stage) => {
  const { page } = await stage.visit(`${stage.program.url}/class`, projector);
  await present(page, stage);
  const confirm = page.getByRole("button", { name: words("ui.class.end.sure") });
  for (const other of [
    () => page.keyboard.press("Escape"),
    () => story(page).locator("h1").click(),
    () => press(page, "ui.class.story.stop"),
  ]) {
    await press(page, "ui.class.end");
    await confirm.waitFor();
    await other();
    await confirm.waitFor({ state: "detached" });
  }
  await page.locator(".class-story").waitFor({ state: "detached" });
  await press(page, "ui.class.end");
  await page.keyboard.press("Enter");
  await page.locator(".room strong", { hasText: words("ui.class.over") }).waitFor();
});
