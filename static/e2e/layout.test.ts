import assert from "node:assert/strict";
import { debugging } from "../src/browser/panels";
import { words } from "./support/catalogue";
import { suite } from "./support/suite";
import type { Visit } from "./support/visit";

const test = suite();

test("nothing is cut off, whatever the window's size", async ({ led }) => {
  const v = await led({}, { panels: debugging });
  await v.leader();
  for (const [width, height] of [[1440, 900], [1024, 768], [390, 844], [320, 640], [640, 480]] as const) {
    await v.page.setViewportSize({ width, height });
    await v.frame();
    const { scroll, inner } = await v.page.evaluate(() => ({ scroll: document.documentElement.scrollWidth, inner: innerWidth }));
    assert.ok(scroll <= inner, `the page is ${scroll} wide in a window of ${inner}`);
    for (const button of await v.page.locator(":is(.moves, .time) button:visible").all()) {
      const box = await button.boundingBox();
      assert.ok(box !== null && box.x >= 0 && box.x + box.width <= width && box.height >= 24, `${await button.textContent()} stands at ${JSON.stringify(box)} in ${width} × ${height}`);
    }
    for (const name of await v.names()) {
      const box = await v.server(name).boundingBox();
      assert.ok(box !== null && box.x >= 0 && box.x + box.width <= width, `${name} stands at ${JSON.stringify(box)} in ${width} × ${height}`);
    }
  }
  await ringAboveTransport(v);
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

test("the page's name in the bar is whole or not there, nothing leaves the window, however wide it is", async ({ still }) => {
  const v = await still();
  const wrong: number[] = [];
  for (const width of [360, 430, 480, 540, 600, 700, 825, 900, 960, 1024]) {
    await v.page.setViewportSize({ width, height: 800 });
    const fits = await v.page.locator(".bar b").evaluate((name) => name.scrollWidth <= name.clientWidth + 1 && document.documentElement.scrollWidth <= innerWidth);
    if (!fits) wrong.push(width);
  }
  assert.deepEqual(wrong, []);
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
    for (const part of [".clock", "pg-ring svg.ring", "pg-narration .sentence", ".log-table"]) await v.page.locator(part).waitFor();
    assert.equal(await v.page.locator("button:visible, a:visible, input:visible, select:visible, summary:visible").count(), 0, depth);
    const [sheet, ring] = await v.page.evaluate(() => [".stage", ".cluster-picture"].map((part) => document.querySelector(part)?.getBoundingClientRect().width));
    assert.equal(ring, sheet, `the picture is centered on the sheet (${depth})`);
    assert.equal(await v.page.locator(".log-table .entry").first().evaluate((entry) => getComputedStyle(entry).getPropertyValue("print-color-adjust") || getComputedStyle(entry).getPropertyValue("-webkit-print-color-adjust")), "exact");
    assert.equal((await v.page.pdf({ format: "A4" })).toString("latin1").match(/\/Type\s*\/Page\b/g)?.length, 1, depth);
    await v.page.emulateMedia({ media: "screen" });
  }
});

for (const lang of ["en", "zh"] as const) {
  test(`a small frame shows the whole ring beneath two marks of what the cluster is under (${lang})`, async ({ still }) => {
    const v = await still({ viewport: { width: 640, height: 480 } }, { lang, panels: ["logs"] });
    await v.act({ do: "break", rule: "logUpToDate" });
    await v.act({ do: "workload", clients: 3, rate: 5 });
    await v.elect();
    await v.page.locator("pg-standing .standing").nth(1).waitFor();
    await ringAboveTransport(v);
  });
}

test("the picture's words can be read, and a candidate's keep within it, whatever the window's size", async ({ still }) => {
  const v = await still({}, { panels: debugging });
  await v.runTo("a candidate and messages", ({ servers, messages }) => messages.length > 3 && servers.some(({ role }) => role === "candidate"));
  const sizes = [[1024, 768], [640, 480], [390, 844]] as const;
  for (const [width, height] of sizes) {
    await v.page.setViewportSize({ width, height });
    await v.frame();
    for (const [part, least] of [[".caption", 9.5], [".message text", 9], [".server .term", 8.5]] as const) {
      const texts = v.page.locator(`pg-ring ${part}:visible`);
      await texts.first().waitFor();
      const heights = await texts.evaluateAll((all) =>
        all.map((text) => Number.parseFloat(getComputedStyle(text).fontSize) * ((text as SVGTextElement).getScreenCTM()?.a ?? 0)),
      );
      assert.ok(Math.min(...heights) >= least, `${part}: ${heights.map((size) => size.toFixed(1)).join(", ")} CSS pixels high in ${width} × ${height}`);
    }
  }
  for (const name of await v.names()) {
    await v.act({ do: "timeout", server: name });
    await v.server(name, '[data-role="candidate"]').waitFor();
    for (const [width, height] of sizes) {
      await v.page.setViewportSize({ width, height });
      await v.frame();
      for (const caption of await v.page.locator("pg-ring .server-label.candidate").all()) {
        const box = await caption.boundingBox();
        assert.ok(box !== null && box.x >= 0 && box.x + box.width <= width, `${name}: ${JSON.stringify(box)} in ${width} × ${height}`);
      }
    }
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
      // The first card is short, and grows around its middle once it has a story.
      if (part === ".card") for (const box of [before, after]) box.y += box.height / 2;
      for (const edge of ["x", "y", "width"] as const) {
        assert.ok(Math.abs(before[edge] - after[edge]) <= 1, `${part} moves ${moment}: ${edge} was ${before[edge]}, is ${after[edge]}`);
      }
    }
  }
});

for (const [reducedMotion, what] of [
  ["reduce", "who wants no motion sees none: messages keep their place"],
  ["no-preference", "who doesn't mind motion sees messages under way from place to place"],
] as const) {
  test(what, async ({ still }) => {
    const v = await still({ reducedMotion });
    await v.elect();
    // Of each message the places at which it was seen, by the time of the cluster.
    const seen = new Map<string, Map<number, string>>();
    for (let step = 0; step < 15; step++) {
      await v.step();
      const now = await v.now();
      for (const [id, place] of await places(v)) {
        seen.set(id, (seen.get(id) ?? new Map<number, string>()).set(now, place));
      }
    }
    const lasting = [...seen.values()].filter((places) => places.size > 1);
    assert.ok(lasting.length > 0, "messages were under way");
    for (const at of lasting) {
      // The ring itself may be refitted by a fraction of a pixel.
      const points = [...at.values()].map((place) => (place.match(/-?[\d.]+/g) ?? []).map(Number));
      const spread = Math.max(...points.map(([x = 0, y = 0]) => Math.hypot(x - (points[0]?.[0] ?? 0), y - (points[0]?.[1] ?? 0))));
      assert.ok(reducedMotion === "reduce" ? spread < 1 : new Set(at.values()).size === at.size, JSON.stringify([...at]));
    }
  });
}

/** ringAboveTransport fails unless a small frame shows the whole ring. */
async function ringAboveTransport(v: Visit): Promise<void> {
  const [transport, window] = [await v.page.locator(".time").boundingBox(), v.page.viewportSize()];
  assert.ok(transport !== null && window !== null && transport.y + transport.height <= window.height);
  for (const name of await v.names()) {
    const box = await v.server(name).boundingBox();
    assert.ok(box !== null && box.y >= 0 && box.y + box.height <= transport.y, `${name} stands at ${JSON.stringify(box)}, the transport at ${transport.y}`);
  }
}

/** Where each message under way is drawn, by its id. */
async function places(v: Visit): Promise<readonly (readonly [string, string])[]> {
  return v.page
    .locator("pg-ring [data-message]")
    .evaluateAll((all) => all.map((one) => [one.getAttribute("data-message") ?? "", one.parentElement?.getAttribute("transform") ?? ""] as const));
}
