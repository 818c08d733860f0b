// The built-in lecture, presented with a remote.

import assert from "node:assert/strict";
import { Learner } from "./support/learner";
import { suite } from "./support/suite";

const test = suite();

test("a poll survives a question on the side, and paging back and forth", async ({ program, visit }) => {
  const body = new URLSearchParams({ lesson: "one-lecture" });
  const { url } = await fetch(`${program.url}/teach`, { method: "POST", body });
  const teacher = await visit(url, { viewport: { width: 1280, height: 720 } });
  const projector = new Learner(teacher.page);
  const code = (await teacher.page.locator(".join b").innerText()).replace("-", "");
  const student = await visit(`${program.url}/class/${code}`, { viewport: { width: 360, height: 640 } });
  const turn = async (key: string): Promise<string> => {
    const before = await projector.settled();
    await teacher.press(key);
    return (await projector.settled(before)).kind;
  };
  await teacher.button("ui.class.large").click();
  await projector.openStep(4);
  await student.page.locator(".name input").waitFor({ state: "detached" });

  await projector.use("explore");
  await projector.card.locator("[data-step=crash]").click();
  await teacher.playing();
  await teacher.button("ui.class.wins").click();
  await teacher.page.locator("pg-poll .so-far").waitFor();
  await teacher.press("PageDown");
  await teacher.page.locator("pg-poll .hindered").waitFor();
  await teacher.playing();
  assert.equal(await turn("PageDown"), "read");
  await teacher.page.locator(".poll").waitFor({ state: "detached" });

  await turn("PageDown");
  await student.page.locator(".choice-button").nth(1).click();
  await projector.card.locator(".so-far", { hasText: "1 of 1" }).waitFor();
  await teacher.press("PageDown");
  const vote = projector.card.locator(".poll-bars li", { hasText: "1 vote" });
  await vote.waitFor();
  assert.equal(await turn("PageUp"), "read");
  await turn("PageDown");
  await vote.waitFor();
  for (const step of [3, 4]) await projector.openStep(step);
  await turn("PageDown");
  await vote.waitFor();
  while ((await turn("PageDown")) !== "verdict");
  assert.match(await vote.innerText(), /correct/);
  assert.match(await projector.card.locator(".asked").innerText(), /which logs/);
  assert.equal((await new Learner(student.page).sees("verdict")).tone, "right");
  const csv = await (await fetch(`${teacher.page.url()}/students.csv`)).text();
  assert.equal(csv.match(/which logs/g)?.length, 1);
});
