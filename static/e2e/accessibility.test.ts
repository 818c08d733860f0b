import assert from "node:assert/strict";
import { debugging } from "../src/browser/panels";
import { suite } from "./support/suite";

const test = suite();

test("the sentence of the moment is spoken, until announcements are paused", async ({ still }) => {
  const v = await still({}, { panels: ["events"] });
  const { server } = await v.elect();
  await v.stepAgain();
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
  await v.caughtUp();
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
