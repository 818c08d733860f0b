import assert from "node:assert/strict";
import { words } from "./support/catalogue";
import { rawText } from "./support/page-checks";
import { suite } from "./support/suite";

const test = suite();

test("without JavaScript the page shows the cluster as it is, and a phone reaches the glossary through the menu", async ({ program, visit }) => {
  const v = await visit(`${program.url}/healthz`, { javaScriptEnabled: false });
  for (const lang of ["zh", "en"] as const) {
    await v.page.goto(`${program.url}/?lang=${lang}`);
    const text = await v.page.locator("body").innerText();
    for (const server of ["S1", "S2", "S3", "S4", "S5"]) {
      assert.ok((await v.page.getByRole("row").filter({ hasText: server }).count()) > 0, `a row for ${server}`);
    }
    assert.ok(text.includes(words("ui.noscript", {}, lang)), "it says what JavaScript is needed for");
    assert.ok(text.includes(words("role.follower", {}, lang)));
    assert.equal(text.match(rawText), null);
    assert.equal(await v.page.locator("html").getAttribute("lang"), lang === "zh" ? "zh-Hans" : "en");
  }
  await v.page.setViewportSize({ width: 360, height: 640 });
  await v.page.goto(`${program.url}/lessons`);
  await (await v.siteMenu()).getByRole("link", { name: words("ui.glossary") }).click();
  await v.page.waitForURL("**/glossary");
});

test("a page that is not there says so, and leads back", async ({ program, visit }) => {
  for (const path of ["/s/aaaaaaaaaaaaaaaaaaaaaaaaaa", "/nothing/here"]) {
    const v = await visit(`${program.url}${path}`);
    v.watch.expect(/status of 404/);
    assert.equal((await v.page.locator("body").innerText()).match(rawText), null, path);
    await v.page.locator("main").getByRole("link").or(v.page.locator("main").getByRole("button")).first().click();
    await v.connection("open");
  }
});
