// A learner plays break-it. The page and the server each decide a part of what is asked.
// src/practice/ladder.test.ts and the server's ladder_test.go test those decisions over many rounds.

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

/** Plays one exercise, and returns what the learner was asked and told. */
async function exercise(page: Page, style: Style, isLast: boolean): Promise<Asked> {
  const id = await exerciseOn(page);
  const reply = await fetch(new URL("/api/practice/solution", page.url()), {
    method: "POST",
    body: JSON.stringify(id),
  });
  const { bug, turns } = (await reply.json()) as { bug: string; turns: [{ given: Answer }] };
  const { rung = "alone" } = id;
  await answer(page, style, rung, turns[0].given);
  const isBroken = (await marked(page)) === "right";
  const told = await page.locator(".exercise footer").innerText();
  if (isBroken) {
    await press(page, "Why did that work?");
    await page.locator(".step-choices button").first().dispatchEvent("click");
  }
  await press(page, isLast ? "See the result" : "Next exercise");
  return { bug, rung, told };
}

/** Calls the bugs A, B and so on, in the order in which they appear. */
function outline(asked: readonly Asked[]): string {
  const bugs = [...new Set(asked.map(({ bug }) => bug))];
  return asked.map(({ bug, rung }) => `${String.fromCharCode(65 + bugs.indexOf(bug))} ${rung}`).join(", ");
}

test("puzzles that were solved with help earn no mastery, and come back without it", async ({ program, visit }) => {
  const { page } = await visit(`${program.url}/practice`, { reducedMotion: "reduce" });
  await begin(page, program.url);
  const asked: Asked[] = [];
  for (const style of ["gives up", "copies hints", "copies hints", "copies hints", "copies hints"] as const)
    asked.push(await exercise(page, style, asked.length === 4));
  const result = await page.locator(".result").innerText();
  assert.match(result, /You solved 4 puzzles with help/);
  assert.doesNotMatch(result, /mastered|no mistakes|Level [23]/i);

  await press(page, "Another round");
  for (const style of ["copies hints", "solves"] as const) asked.push(await exercise(page, style, false));
  assert.equal(outline(asked), "A help, B help, C help, D help, E help, B alone, C alone");
  const verdicts = asked.map(({ told }) => /Solved with help|Introduction: |Correct/.exec(told)?.[0]);
  const helped = "Solved with help";
  assert.deepEqual(verdicts, ["Introduction: ", helped, helped, helped, helped, helped, "Correct"]);
});
