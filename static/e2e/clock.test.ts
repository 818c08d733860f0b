import assert from "node:assert/strict";
import { debugging } from "../src/browser/panels";
import { words } from "./support/catalogue";
import { check } from "./support/check";
import { suite } from "./support/suite";

const test = suite();

test("paused by a key, nothing moves and the page costs nothing; step by step it goes on, and the button does the same", async ({ led }) => {
  const v = await led({}, { panels: debugging });
  await v.leader();
  await v.pause();
  // What happened last may still wait to be told, for as long as the sentence before it is to be read; then there is rest.
  const rested = await v.page.evaluate(async () => {
    const real = window.requestAnimationFrame.bind(window);
    let asked = 0;
    window.requestAnimationFrame = (callback) => {
      asked++;
      return real(callback);
    };
    let quiet = 0;
    for (let frame = 0; frame < 300 && quiet < 30; frame++) {
      const before = asked;
      await new Promise(real);
      quiet = asked === before ? quiet + 1 : 0;
    }
    window.requestAnimationFrame = real;
    return quiet;
  });
  assert.equal(rested, 30, "thirty frames in a row for which nobody asked");

  check("keys do nothing while something is typed");
  const before = await v.seq();
  await v.press("w");
  await v.dialog.getByLabel(words("ui.write.key")).focus();
  await v.page.keyboard.type("cthr1.");
  await v.leave();
  await v.press("?");
  await v.dialog.waitFor();
  await v.leave();
  assert.equal(await v.seq(), before);
  assert.equal(await v.page.locator('pg-ring [data-status="crashed"]').count(), 0);

  check("keys and buttons step and play");
  for (const step of [
    () => v.press("ArrowRight"),
    () => v.page.getByTestId("step").click(),
  ]) {
    const from = await v.now();
    await v.step(step);
    assert.ok((await v.now()) > from, "time has gone on");
  }

  await v.play();
  await v.passes((await v.now()) + 10_000);

  await v.page.getByTestId("play").click();
  await v.paused();
  await v.page.getByTestId("play").click();
  await v.playing();
  await v.passes((await v.now()) + 10_000);
});

test("the speed is changed by keys and in the menu", async ({ still }) => {
  // Nothing happens in this cluster: at the highest speed a slow machine would otherwise have thousands of events to draw.
  const v = await still({}, { servers: 1 });
  await v.act({ do: "crash", server: "S1" });
  await v.play();
  const menu = v.page.getByRole("combobox", { name: words("ui.speed") });
  const shows = async (key: string, n: string): Promise<void> =>
    menu.locator("option:checked", { hasText: words(key, { n }) }).waitFor({ state: "attached" });
  await shows("ui.speed.slower", "20");
  await v.press("+");
  await shows("ui.speed.slower", "10");
  await v.press("-", "-");
  await shows("ui.speed.slower", "50");
  await menu.selectOption("100");
  const clock = await v.stream.until("the new speed", () => v.stream.frames.findLast((f) => f.kind === "clock" && f.speed === 100));
  assert.ok(clock.kind === "clock" && clock.playing);
  await shows("ui.speed.faster", "100");
  await menu.selectOption("0.001");
  await v.stream.until("the lowest speed", () => v.stream.frames.findLast((f) => f.kind === "clock" && f.speed === 0.001));
});
