// Two learners play rounds of break-it. The page and the server each decide a part of what they are asked.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { exerciseOn, marked } from "./support/exercises";
import { suite } from "./support/suite";

const test = suite();

type Answer = { readonly moves?: readonly string[] };
type Style = "gives up" | "copies hints" | "solves";
type Asked = { readonly bug: string; readonly rung: string; readonly told: string };

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).dispatchEvent("click");

/** Opens the page with the seeds 1, 2 and so on in place of random ones. */
async function begin(page: Page, url: string): Promise<void> {
  let seed = 0;
  await page.route("**/api/practice/exercise?*", (route) => {
    const wanted = route.request().postDataJSON();
    return route.continue({ postData: "after" in wanted ? { ...wanted, seed: ++seed } : wanted });
  });
  await page.goto(`${url}/practice/break-it`);
}

/** Every move but "heal" is in the menu of some server. */
async function play(page: Page, move: string): Promise<void> {
  const story = () => document.querySelector(".story")?.textContent;
  const before = await page.evaluate(story);
  if (move === "heal") await press(page, "Heal the network");
  else {
    await page.locator("pg-picture .server").evaluateAll((servers, move) => {
      for (const server of servers) {
        server.dispatchEvent(new MouseEvent("click"));
        const item = document.querySelector<HTMLElement>(`[data-move="${move}"]`);
        if (item !== null) return item.click();
      }
    }, move);
  }
  await page.waitForFunction((before) => document.querySelector(".story")?.textContent !== before, before);
}

async function answer(page: Page, style: Style, rung: string, { moves = [] }: Answer): Promise<void> {
  if (style === "copies hints" && rung === "alone") await press(page, "Hint");
  if (style === "copies hints" || rung === "help") await page.locator("main").getByText("The plan:").waitFor();
  if (style === "gives up") {
    await press(page, "Give up");
    return press(page, "Show the solution");
  }
  const asks = style === "copies hints" && (await page.getByText("Hint", { exact: true }).isVisible());
  for (const move of moves) {
    if (asks) {
      const [hint] = await Promise.all([page.waitForResponse(/practice\/hint/), press(page, "Hint")]);
      assert.equal((await hint.json()).move, move);
    }
    await play(page, move);
  }
}

/** Returns what the learner was asked, and the text of the round's result. */
async function round(page: Page, style: Style): Promise<{ asked: Asked[]; result: string }> {
  const asked: Asked[] = [];
  if (await page.locator(".result").isVisible()) await press(page, "Another round");
  for (let i = 0; i < 5; i++) {
    const id = await exerciseOn(page);
    const reply = await fetch(new URL("/api/practice/solution", page.url()), {
      method: "POST",
      body: JSON.stringify(id),
    });
    const { bug, turns } = (await reply.json()) as { bug: string; turns: [{ given: Answer }] };
    const { rung = "alone" } = id;
    await answer(page, style, rung, turns[0].given);
    const isBroken = (await marked(page)) === "right";
    asked.push({ bug, rung, told: await page.locator(".exercise footer").innerText() });
    if (isBroken) {
      await press(page, "Why did that work?");
      await page.locator(".step-choices button").first().dispatchEvent("click");
    }
    await press(page, i < 4 ? "Next exercise" : "See the result");
  }
  for (const { bug } of asked) assert.ok(asked.filter((one) => one.bug === bug).length <= 2, `${bug} came too often`);
  const result = await page.locator(".result").innerText();
  return { asked, result };
}

/** Calls the bugs A, B and so on, in the order in which they appear. */
function outline(asked: readonly Asked[]): string {
  const bugs = [...new Set(asked.map(({ bug }) => bug))];
  return asked.map(({ bug, rung }) => `${String.fromCharCode(65 + bugs.indexOf(bug))} ${rung}`).join(", ");
}

test("a learner who copies hints masters nothing, and gets the same bugs again", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/practice`);
  await begin(page, program.url);
  const [first, second] = [await round(page, "copies hints"), await round(page, "copies hints")];
  const asked = [...first.asked, ...second.asked];
  assert.match(outline(asked), /^A help, B help, C help, D help, E help, A alone, B alone, /);
  for (const { told } of asked) assert.match(told, /Solved with help/);
  assert.match(first.result, /You solved 5 puzzles with help/);
  assert.doesNotMatch(first.result + second.result, /mastered|no mistakes|Level [23]/i);
});

test("a learner who improves climbs to the top rung, and masters an idea there", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/practice`);
  await begin(page, program.url);
  const first = await round(page, "gives up");
  assert.equal(outline(first.asked), "A help, B help, C help, D help, E help");
  assert.match(first.asked[0]?.told ?? "", /Introduction: /);
  assert.doesNotMatch(first.result, /mastered/i);
  const rounds = [first];
  const climbed = (): readonly Asked[] | undefined => {
    const all = rounds.flatMap(({ asked }) => asked);
    const ladders = first.asked.map(({ bug }) => all.filter((one) => one.bug === bug));
    return ladders.find((ladder) => ladder.some(({ rung }) => rung === "alone"));
  };
  while (climbed() === undefined || !rounds.some(({ result }) => result.includes("You've mastered"))) {
    assert.ok(rounds.length < 8, "nothing is mastered, or no missed bug has reached the top rung");
    rounds.push(await round(page, "solves"));
  }
  assert.match(outline(climbed() ?? []), /^A help, A help, A alone/);
  assert.match(climbed()?.[2]?.told ?? "", /Correct/);
});
