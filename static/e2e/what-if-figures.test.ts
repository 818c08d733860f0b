// Figures that the learner can change without changing the run. Go tests check what they compute.

import assert from "node:assert/strict";
import { noViolations } from "./support/axe";
import { words } from "./support/catalogue";
import { Learner } from "./support/learner";
import { suite } from "./support/suite";

const test = suite();

const phone = { viewport: { width: 360, height: 640 }, hasTouch: true };

test("the learner moves the leader on the map, by touch and by keyboard", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/lessons/tuning?lang=en`, phone);
  await new Learner(page).openStep(7);
  const figure = page.locator(".figure-stage .drawing");
  await figure.getByText("Client 0 ms + majority 147 ms = 147 ms").waitFor();
  await figure.getByRole("button", { name: "Try the leader in East US" }).tap();
  await figure.getByText("Client 86 ms + majority 86 ms = 172 ms").waitFor();
  await figure.getByRole("button", { name: "Try the leader in West US 2" }).press("Enter");
  await figure.getByText("Client 147 ms + majority 102 ms = 249 ms").waitFor();
  await noViolations(page, "with the map");
});

test("a faster clock removes the lease's overlap, and the task still has the slow clock", async (stage) => {
  const { page } = await stage.visit(`${stage.program.url}/lessons/slow-clock?lang=en`, phone);
  const learner = new Learner(page);
  await learner.playUntil(({ id }) => id.includes("Use the slider"));
  const figure = page.locator(".figure-stage .drawing");
  await figure.getByText("stale reads possible").waitFor();
  await figure.getByRole("slider").fill("1");
  await figure.getByText("lease ends first").waitFor();
  assert.equal((await learner.next()).kind, "task");
  // A task starts on the cluster.
  await learner.card.getByRole("button", { name: words("ui.player.show.figure") }).tap();
  await figure.getByText("stale reads possible").waitFor();
});
