import assert from "node:assert/strict";
import { debugging } from "../src/browser/panels";
import { noViolations, noViolationsInBothThemes } from "./support/axe";
import { Wire } from "./support/proxy";
import { suite } from "./support/suite";

const test = suite();

for (const [colorScheme, lang] of [["light", "en"], ["dark", "zh"]] as const) {
  test(`axe finds nothing at any moment (${colorScheme}, ${lang})`, async ({ still }) => {
    const v = await still({ colorScheme, reducedMotion: "reduce" }, { lang, panels: debugging });
    await v.runTo("an election", ({ servers }) => servers.some(({ role }) => role === "candidate"));
    assert.equal(await v.page.locator('pg-ring [data-role="candidate"]').count(), 1);
    await noViolations(v.page, "in the middle of an election");

    const { server, term } = await v.elect();
    await v.select(server);
    await v.press("k");
    await v.server(server, '[data-status="crashed"]').waitFor();
    await v.act({ do: "write", key: "x", value: "3" });
    await v.elect(term);
    await v.act({ do: "cut", from: "S1", to: "S2" });
    await v.act({ do: "cut", from: "S2", to: "S3", both: true });
    await v.runTo("the result", ({ operations }) => operations.some(({ returned }) => returned !== undefined));
    await noViolations(v.page, "with a crashed server, cut links and a written key");

    await v.press("e", "e");
    await v.page.getByTestId("notice").waitFor();
    await noViolations(v.page, "with a refusal");

    await v.server(server).click();
    await v.page.getByRole("menu").waitFor();
    await noViolations(v.page, "with a server's menu");
    await v.leave();

    await v.runTo("messages", ({ messages }) => messages.length > 1);
    for (const subject of [v.link("S1", "S3"), v.page.locator("pg-ring [data-message] .reach").first(), v.page.locator("pg-logs .entry").first()]) {
      await subject.press("Enter");
      await v.page.getByRole("menu").waitFor();
      await noViolations(v.page, "with another menu");
      await v.leave();
    }

    for (const key of ["w", "p", "x", "?", "Control+k"]) {
      await v.press(key);
      await v.dialog.waitFor();
      await noViolations(v.page, `with the dialog of ${key}`);
      await v.leave();
    }
  });
}

test("axe finds nothing on a phone", async ({ still }) => {
  const v = await still({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }, { panels: ["logs"] });
  const { server } = await v.elect();
  await noViolationsInBothThemes(v.page, "on a phone");
  await v.server(server).tap();
  await v.page.getByRole("menu").waitFor();
  await noViolationsInBothThemes(v.page, "with a server's menu on a phone");
});

test("axe finds nothing without a connection", async ({ program, still }) => {
  const wire = await Wire.to(program.url);
  try {
    const v = await still({}, { through: wire });
    v.watch.expect(/WebSocket connection to .* failed/, /Failed to load resource: net::ERR_/);
    await v.elect();
    wire.cut();
    await v.page.getByTestId("banner").waitFor();
    await noViolationsInBothThemes(v.page, "without a connection");
  } finally {
    await wire.close();
  }
});

test("the sentence of the moment is spoken, until announcements are paused", async ({ still }) => {
  const v = await still({}, { panels: ["events"] });
  const { server } = await v.elect();
  const spoken = v.page.locator('[aria-live="polite"][data-testid="announced"]');
  const shown = v.page.locator("pg-narration .sentence");
  await shown.filter({ hasText: server }).waitFor();
  await spoken.filter({ hasText: (await shown.innerText()).trim() }).waitFor({ state: "attached" });
  assert.equal(await v.page.locator("pg-narration [aria-live]").count(), 0, "nothing is spoken twice");

  const pause = v.button("ui.announce.pause");
  await pause.press("Enter");
  assert.equal(await pause.getAttribute("aria-pressed"), "true");
  assert.equal(await spoken.textContent(), "");
  await v.page.reload();
  await v.paused();
  await v.press("ArrowRight");
  assert.equal(await pause.getAttribute("aria-pressed"), "true", "it is remembered");
  assert.equal(await spoken.textContent(), "");
  await pause.press("Enter");
  await v.page.locator('[data-testid="announced"]:not(:empty)').waitFor({ state: "attached" });
});

test("an action is announced ahead of older news, and so is a clock that waits", async ({ still }) => {
  const v = await still();
  const { server } = await v.elect();
  const spoken = (hasText: string): Promise<void> => v.page.locator("pg-announcer [aria-live]", { hasText }).waitFor();
  await spoken(`${server} is the leader`);
  await v.page.getByTestId("play").press("Enter");
  await v.page.locator("[data-step=crash]").press("Enter");
  await spoken("You crashed the leader");
  await v.page.getByTestId("play").press("Enter");
  await v.paused();
  await v.page.locator("[data-step=write]").press("Enter");
  await spoken("Next: Play");
});

test("a step is announced even if the card has nothing new", async ({ still }) => {
  const v = await still();
  await v.elect();
  await v.act({ do: "seek", at: 1_000_000 });
  const spoken = v.page.locator("pg-announcer [aria-live]").last();
  for (const key of ["ArrowRight", "ArrowRight", "ArrowLeft"]) {
    const before = await spoken.textContent();
    await v.press(key);
    await spoken.filter({ hasText: /S\d/, ...(before && { hasNotText: before }) }).waitFor();
  }
  await v.act({ do: "play" });
  await v.playing();
  const last = await spoken.textContent();
  await v.act({ do: "crash", server: "S1" });
  await v.page.getByTestId("announced").filter({ hasText: "crashed" }).waitFor();
  assert.equal(await spoken.textContent(), last, "steps are still announced after someone else starts the clock");
});

test("marks have a contrast of 3:1, and so do links for those who ask for more", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/accessibility`, { viewport: { width: 320, height: 640 } });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 320);
  const marks = ["line", "edge", "accent", "follower", "candidate", "leader", "client", "danger", "ok", ...[1, 2, 3, 4, 5, 6].map((n) => `term-${n}`)];
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme, contrast: "more" });
    const faint = await page.evaluate((names) => {
      const luminance = (name: string): number => {
        document.head.style.color = `color-mix(in srgb-linear, var(--${name}) 100%, black)`;
        const [r = NaN, g = NaN, b = NaN] = getComputedStyle(document.head).color.split(" ").slice(1).map(Number.parseFloat);
        return 0.2126 * r + 0.7152 * g + 0.0722 * b;
      };
      const isClear = (a: number, b: number): boolean => Math.max(a, b) + 0.05 >= 3 * (Math.min(a, b) + 0.05);
      return names.filter((name) => !["bg", "surface", "surface-2"].every((ground) => isClear(luminance(name), luminance(ground))));
    }, marks);
    assert.deepEqual(faint, [], colorScheme);
  }
});

test("everything can be reached by the keyboard, with the focus in sight", async ({ still }) => {
  const v = await still({}, { panels: debugging });
  await v.elect();
  const reached = new Set<string>();
  for (let stop = 0; stop < 120; stop++) {
    await v.press("Tab");
    const focused = await v.page.evaluate(() => {
      const at = document.activeElement;
      if (at === null || at === document.body) return undefined;
      const { outlineStyle, boxShadow } = getComputedStyle(at);
      const ring = at.querySelector(".halo");
      const visible = outlineStyle !== "none" || boxShadow !== "none" || (ring !== null && getComputedStyle(ring).stroke !== "none");
      const element = at.closest("pg-next, pg-ring, pg-logs, pg-inspector, pg-transport, pg-events, header");
      return { visible, part: element?.localName ?? "", what: at.outerHTML.slice(0, 120) };
    });
    if (focused !== undefined) {
      assert.ok(focused.visible, `the focus is seen on ${focused.what}`);
      reached.add(focused.part);
    }
  }
  for (const part of ["header", "pg-next", "pg-ring", "pg-logs", "pg-inspector", "pg-transport"]) {
    assert.ok(reached.has(part), `${part} is reached by Tab`);
  }
});
