// The trace page's debugging layout: the verdict on a whole file, and the program's own log lines next to the timeline.

import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { Lab } from "../src/testkit/lab-traces";
import { sampleOf } from "../src/trace/fixtures";
import { noViolations } from "./support/axe";
import { words } from "./support/catalogue";
import { check } from "./support/check";
import { suite } from "./support/suite";

const test = suite({ compiles: true });

async function open(page: Page, { text }: Lab): Promise<void> {
  const file = { name: "out.txt", mimeType: "text/plain", buffer: Buffer.from(text) };
  await page.locator('#trace-open input[type="file"]').setInputFiles(file);
  await page.locator("#findings .found:not([data-checking])").waitFor({ state: "attached" });
}

/** close leaves the trace. The suite would otherwise expect to find it again at the page's URL. */
async function close(page: Page): Promise<void> {
  await page.reload();
  await page.locator("#trace-open").waitFor();
}

const cell = (page: Page, text: string): Locator => page.locator("pg-output").getByRole("cell", { name: text });
const current = (page: Page, text: string): Locator =>
  page.locator('pg-output tr[aria-current="true"]', { hasText: text });
const server = (page: Page, name: string, role: string): Locator =>
  page.locator(`pg-ring [data-server="${name}"][data-role="${role}"]`);

/** S0 leads term 1. Later, S1 and S2 both lead term 2, with enough lines in between to need several pages. */
function twoElections(): Lab {
  const lab = new Lab().start("TestElections").wait(100).elect(0, 1).print("000100 LEAD S0 won the first election");
  lab.wait(10).append(0, 1).print("2026/01/02 10:00:00 [2] got <b>a heartbeat</b>", "the test disconnects a server");
  lab.repeat(400, (round) => lab.say(1, { note: `TIMR tick ${round}.` }), 1);
  lab.elect(1, 2).print("000900 LEAD S1 won the second election");
  lab.wait(10).say(2, { role: "leader" }).print("000910 LEAD S2 thinks so too");
  return lab.wait(10).end("TestElections");
}

test("each server's lines are in its own column, and follow the timeline both ways", async ({ program, visit }) => {
  const v = await visit(`${program.url}/trace`, { viewport: { width: 1440, height: 900 } });
  const { page } = v;
  await open(page, twoElections());
  await page.getByRole("button", { name: words("ui.trace.output") }).click();
  await v.open("state");
  await current(page, "thinks so too").waitFor();
  const columnOf = async (text: string): Promise<readonly string[]> =>
    cell(page, text).evaluate((td) => {
      const { left, right } = td.getBoundingClientRect();
      const isAbove = (th: Element): boolean => {
        const box = th.getBoundingClientRect();
        return left < box.left + box.width / 2 && box.left + box.width / 2 < right;
      };
      return [...document.querySelectorAll("pg-output thead th")].filter(isAbove).map((th) => th.textContent ?? "");
    });
  assert.deepEqual(await columnOf("won the second election"), ["S1"]);
  assert.deepEqual(await columnOf("thinks so too"), ["S2"]);
  await noViolations(page, "with log columns");
  await page.locator("pg-inspector dt", { hasText: "votedFor" }).waitFor();
  const disk = page.locator("pg-inspector dt", { hasText: words("ui.inspector.disk") });
  assert.equal(await disk.count(), 0, "the trace doesn't show what is on disk");

  // Hiding a topic brings the early lines into the same page.
  await page.locator("pg-output").getByRole("button", { name: "TIMR" }).click();
  assert.deepEqual(await columnOf("won the first election"), ["S0"]);
  assert.deepEqual(await columnOf("got <b>a heartbeat</b>"), ["S2"]);
  assert.deepEqual(await columnOf("the test disconnects"), ["S0", "S1", "S2"]);
  assert.equal(await cell(page, "tick").count(), 0);

  // A click on a line moves the cluster to that moment.
  await cell(page, "won the first election").click();
  await server(page, "S0", "leader").waitFor();
  await server(page, "S1", "follower").waitFor();
  await current(page, "won the first election").waitFor();
  await page.locator("pg-output").getByRole("button", { name: "TIMR" }).click();
  await cell(page, "tick 0.").waitFor();

  // A move in time fetches the lines of that moment, and scrolls to the current one.
  assert.equal(await cell(page, "thinks so too").count(), 0);
  await page.locator("#findings .found button").first().click();
  await server(page, "S2", "leader").waitFor();
  await page.waitForFunction(() => {
    const row = document.querySelector('pg-output tr[aria-current="true"]');
    const box = document.querySelector("pg-output .lines")?.getBoundingClientRect();
    if (!row?.textContent?.includes("thinks so too") || box === undefined) return false;
    const { top } = row.getBoundingClientRect();
    return box.top < top && top < box.bottom;
  });

  await page.getByRole("searchbox", { name: words("ui.trace.output.search") }).fill("WON THE");
  await page.waitForFunction(() => document.querySelectorAll("pg-output tbody tr").length === 2);
  await current(page, "won the second election").waitFor();
  await close(page);

  check("a failed test's card opens at the cause, with that server selected");
  const lab = new Lab().startTraced("TestElection");
  lab.repeat(6, (i) => lab.campaign(0, i + 1, false), 400);
  await open(page, lab.print("panic: test timed out after 1m0s", "goroutine 1 [running]:", "exit status 2"));
  const found = page.locator("#findings .found");
  await found.getByRole("heading", { name: words("ui.trace.failedTest") }).waitFor();
  await found.getByText(words("mistake.voteRefused.do")).waitFor();
  await page.locator('body[data-output="none"]').waitFor();
  await page.locator('pg-ring [data-server="S1"][data-selected]').waitFor();
  await noViolations(page, "with a finding");

  // The page opens at the refusal. The finding leads back to the election before it, and the cause to the refusal.
  const term = (n: number): Locator => page.locator(`pg-ring [data-server="S1"][data-term="${n}"]`);
  await found.getByRole("button").first().click();
  await term(0).waitFor();
  await found.locator(".evidence").getByRole("button").click();
  await term(1).waitFor();
  await close(page);
});

test("a finding in the last test of a long file is opened, and no clean verdict comes first", async ({
  program,
  visit,
}) => {
  const { page } = await visit(`${program.url}/trace`, { viewport: { width: 360, height: 640 } });
  const seen = await page.evaluateHandle(() => {
    const outcomes = new Set<string | null | undefined>();
    const record = (): unknown => outcomes.add(document.querySelector(".verdict")?.getAttribute("data-outcome"));
    new MutationObserver(record).observe(document.body, { subtree: true, childList: true, attributes: true });
    return outcomes;
  });
  const lab = new Lab().print("=== RUN   TestLong", ...sampleOf({ lines: 20_000 }), "--- PASS: TestLong (1.00s)");
  await open(
    page,
    lab.wait(100_000).start("TestLucky").elect(0, 1).say(2, { role: "leader", note: "mine" }).end("TestLucky"),
  );
  await page.locator('pg-trace .test[aria-current="true"]', { hasText: "TestLucky" }).waitFor();
  await page.getByText(words("ui.trace.verdict.some", { failing: "1", n: "2" })).waitFor();
  await server(page, "S2", "leader").waitFor();
  await page.getByRole("button", { name: words("ui.trace.output") }).click();
  // The last column is scrolled into view for the current line.
  await page.waitForFunction(() => {
    const own = document.querySelector('pg-output tr[aria-current="true"] td:not(:empty)');
    return own?.textContent?.includes("mine") && own.getBoundingClientRect().right <= innerWidth + 1;
  });
  assert.equal(await seen.evaluate((outcomes) => outcomes.has("clean")), false);
  await noViolations(page, "with several tests");
  await close(page);
});
