import assert from "node:assert/strict";
import { debugging } from "../src/browser/panels";
import { words } from "./support/catalogue";
import { resize } from "./support/sizes";
import { suite } from "./support/suite";
import type { Visit } from "./support/visit";

const test = suite();

test("buttons, servers and a candidate's words stay in the window, and the picture can be read, whatever the size", async ({ still }) => {
  const v = await still({ reducedMotion: "reduce" }, { panels: debugging });
  const within = async (selector: string, size: string, lowest = 0): Promise<void> => {
    await v.page.locator(selector).first().waitFor();
    const outside = await v.page.locator(selector).evaluateAll((all, least) =>
      all.flatMap((one) => {
        const box = one.getBoundingClientRect();
        return box.left >= 0 && box.right <= innerWidth && box.height >= least ? [] : `${one.textContent} is at ${JSON.stringify(box)}`;
      }), lowest);
    assert.deepEqual(outside, [], `${selector} at ${size}`);
  };
  await v.runTo("a candidate and messages", ({ servers, messages }) => messages.length > 3 && servers.some(({ role }) => role === "candidate"));
  const sizes = ["1024x768", "390x844", "640x480"];
  for (const size of sizes) {
    await resize(v.page, size);
    for (const [part, least] of [[".caption", 9.5], [".message text", 9], [".server .term", 8.5]] as const) {
      const texts = v.page.locator(`pg-ring ${part}:visible`);
      await texts.first().waitFor();
      const heights = await texts.evaluateAll((all) =>
        all.map((text) => Number.parseFloat(getComputedStyle(text).fontSize) * ((text as SVGTextElement).getScreenCTM()?.a ?? 0)),
      );
      assert.ok(Math.min(...heights) >= least, `${part}: ${heights.map((px) => px.toFixed(1)).join(", ")} CSS pixels high in ${size}`);
    }
  }
  await v.elect();
  for (const size of ["1440x900", "320x640", ...sizes]) {
    const { width } = await resize(v.page, size);
    assert.ok((await v.page.evaluate(() => document.documentElement.scrollWidth)) <= width, `the page scrolls sideways at ${size}`);
    await within(":is(.moves, .time) button:visible", size, 24);
    await within("pg-ring [data-server]", size);
  }
  await ringAboveTransport(v);
  // Every server becomes a candidate. The leader has to restart for that.
  const { server: leader } = await v.leader();
  for (const name of await v.names()) await v.act(name === leader ? { do: "crash", server: name } : { do: "timeout", server: name });
  await v.act({ do: "restart", server: leader });
  await v.act({ do: "timeout", server: leader });
  await v.page.locator('pg-ring [data-role="candidate"]').nth(4).waitFor();
  for (const size of sizes) {
    await resize(v.page, size);
    await within("pg-ring .server-label", size);
  }
});

test("where there is no keyboard nothing speaks of keys", async ({ still }) => {
  const v = await still({ viewport: { width: 1024, height: 1366 }, hasTouch: true, isMobile: true }, { panels: debugging });
  const none = async (): Promise<void> => assert.equal(await v.page.locator("kbd:visible, .keys:visible, .keyboard:visible").count(), 0);
  await v.act({ do: "manual", on: true });
  await v.page.getByText(words("ui.manual.hint")).waitFor();
  await none();
  await v.server("S1").tap();
  await v.page.getByRole("menu").waitFor();
  await none();
  await v.leave();
  for (const [open, title] of [["ui.help", "ui.help"], ["ui.links", "ui.links.title"]] as const) {
    if (open === "ui.help") await v.siteMenu();
    await v.page.locator(open === "ui.help" ? ".bar [href='#help']" : "pg-inspector button", { hasText: words(open) }).tap();
    await v.dialog.getByRole("heading", { name: words(title, { server: "S1" }) }).first().waitFor();
    await none();
    await v.leave();
  }
});

test("a printed moment is a figure: time, ring, sentence and filled logs on one sheet, and nothing to press", async ({ still }) => {
  const v = await still({}, { panels: debugging });
  await v.elect();
  await v.runTo("a committed entry", ({ servers }) => servers.some(({ commitIndex }) => commitIndex > 0));
  await v.act({ do: "write", key: "x", value: "1" });
  await v.runTo("the answer", ({ operations }) => operations.some(({ returned }) => returned !== undefined));
  for (const depth of ["with the logs open", "with the logs closed"]) {
    if (depth.endsWith("closed")) await v.page.locator('[data-closes="logs"]').click();
    await v.page.emulateMedia({ media: "print" });
    for (const part of [".clock", "pg-ring svg.ring", "pg-narration .point", ".log-table"]) await v.page.locator(part).waitFor();
    assert.equal(await v.page.locator("button:visible, a:visible, input:visible, select:visible, summary:visible").count(), 0, depth);
    const [sheet, ring] = await v.page.evaluate(() => [".stage", ".cluster-picture"].map((part) => document.querySelector(part)?.getBoundingClientRect().width));
    assert.equal(ring, sheet, `the picture is centered on the sheet (${depth})`);
    assert.equal(await v.page.locator(".log-table .entry").first().evaluate((entry) => getComputedStyle(entry).getPropertyValue("print-color-adjust") || getComputedStyle(entry).getPropertyValue("-webkit-print-color-adjust")), "exact");
    assert.equal((await v.page.pdf({ format: "A4" })).toString("latin1").match(/\/Type\s*\/Page\b/g)?.length, 1, depth);
    await v.page.emulateMedia({ media: "screen" });
  }
});

test("the stage and the title say that a rule is broken, and a small frame shows the whole ring under two such marks", async ({ still }) => {
  for (const lang of ["en", "zh"] as const) {
    const v = await still({ viewport: { width: 640, height: 480 } }, { lang, panels: ["logs"] });
    const title = words("ui.title", {}, lang);
    const mark = v.page.getByTestId("broken");
    assert.deepEqual([await mark.count(), await v.page.title()], [0, title]);
    await v.act({ do: "break", rule: "logUpToDate" });
    await v.act({ do: "workload", clients: 3, rate: 5 });
    await v.elect();
    const broken = words("rule.logUpToDate.broken", {}, lang);
    await mark.filter({ hasText: broken }).waitFor();
    assert.ok((await v.page.title()).includes(broken), await v.page.title());
    await v.page.locator("pg-standing .standing").nth(1).waitFor();
    await ringAboveTransport(v);
    await resize(v.page, "320x640");
    assert.equal(await v.page.evaluate(() => document.documentElement.scrollWidth), 320);

    // The mark leads to the rules, where the broken one can be restored.
    await mark.getByRole("button").press("Enter");
    await v.dialog.getByRole("switch", { checked: false }).press("Space");
    await mark.waitFor({ state: "detached" });
    assert.equal(await v.page.title(), title);
  }
});

test("the page doesn't jump when its script takes over", async ({ program, visit }) => {
  const { session } = await program.still();
  const url = `${session.url}?panels=${debugging.join()}`;
  const without = await visit(`${program.url}/privacy`);
  await without.page.route("**/app.js", async (route) => route.fulfill({ contentType: "text/javascript" }));
  await without.page.goto(url);
  assert.equal(await without.page.locator("pg-ring text:visible").count(), 5, "the ring is there before the script");
  const moving = await visit(url);
  moving.drive(session);
  for (const moment of ["at first", "with a leader"]) {
    if (moment === "with a leader") {
      await moving.elect();
    } else {
      await moving.paused();
    }
    for (const part of [".card", "pg-ring", "pg-logs", "pg-spacetime", ".time"]) {
      const [before, after] = await Promise.all([without.page.locator(part).boundingBox(), moving.page.locator(part).boundingBox()]);
      assert.ok(before !== null && after !== null);
      for (const edge of ["x", "y", "width"] as const) {
        assert.ok(Math.abs(before[edge] - after[edge]) <= 1, `${part} moves ${moment}: ${edge} was ${before[edge]}, is ${after[edge]}`);
      }
    }
  }
});

/** ringAboveTransport fails unless a small frame shows the whole ring. */
async function ringAboveTransport(v: Visit): Promise<void> {
  const [transport, window] = [await v.page.locator(".time").boundingBox(), v.page.viewportSize()];
  assert.ok(transport !== null && window !== null && transport.y + transport.height <= window.height);
  for (const name of await v.names()) {
    const box = await v.server(name).boundingBox();
    assert.ok(box !== null && box.y >= 0 && box.y + box.height <= transport.y, `${name} stands at ${JSON.stringify(box)}, the transport at ${transport.y}`);
  }
}
