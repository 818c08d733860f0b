import assert from "node:assert/strict";
import { noViolationsInBothThemes } from "./support/axe";
import { type Lang, words } from "./support/catalogue";
import { suite } from "./support/suite";
import type { Visit } from "./support/visit";

const test = suite();

/** The rules are an experiment under More. A viewer has no More, and finds them in the cluster's menu. */
async function openRules(v: Visit, how: "click" | "tap" = "click", lang?: Lang): Promise<void> {
  if (await v.page.locator("pg-next .more").isVisible()) {
    await v.page.locator("pg-next .more")[how]();
    await v.dialog.locator('[data-experiment="rule"]')[how]();
    await v.dialog.locator("[data-rule]").first().waitFor();
    return;
  }
  await (await v.inBar("[data-settings]"))[how]();
  await v.page.getByRole("menuitem", { name: words("ui.rules", {}, lang) })[how]();
  await v.dialog.waitFor();
}

const press = async (v: Visit, key: string): Promise<void> => v.dialog.getByRole("button", { name: words(key), exact: true }).click();

test("election timers are aligned and spread", async ({ still }) => {
  const v = await still();
  await v.elect();
  const followers = (await v.keyframe()).state.servers.flatMap(({ server, role }) => (role === "leader" ? [] : server));
  const chosen = followers.slice(1);
  const choose = async (): Promise<void> => {
    await v.page.locator("pg-next .more").click();
    await v.dialog.getByText(words("ui.options.timers")).click();
    for (const name of chosen) await v.dialog.getByRole("checkbox", { name, exact: true }).check();
  };
  await choose();
  await press(v, "ui.options.align");
  const deadlines = async (names: readonly string[]): Promise<ReadonlySet<unknown>> => {
    const { servers } = (await v.keyframe()).state as unknown as { servers: readonly { server: string; timers: { election: { deadline: number } } }[] };
    return new Set(servers.filter(({ server }) => names.includes(server)).map(({ timers }) => timers.election.deadline));
  };
  await v.dialog.waitFor({ state: "detached" });
  await v.drawn();
  assert.equal((await deadlines(chosen)).size, 1);

  await choose();
  await v.dialog.getByRole("button", { name: words("ui.options.align"), exact: true }).click({ force: true });
  await v.dialog.getByRole("status").filter({ hasText: words("refusal.aligned") }).waitFor();
  await press(v, "ui.options.spread");
  await v.drawn();
  assert.equal((await deadlines(followers)).size, 4);
});

test("a rule is sought, broken, seen to be, and mended", async ({ still }) => {
  const v = await still();
  await openRules(v);
  const rules = v.dialog.locator("[data-rule]");
  const all = await rules.count();
  await v.page.keyboard.type("§5.2 first come");
  await v.frame();
  assert.ok((await rules.count()) < all / 4);
  await v.press("Enter");
  await v.frame();
  assert.equal(await v.dialog.count(), 1, "Enter closes nothing");
  await v.dialog.locator('[data-rule="voteOncePerTerm"]').getByRole("switch").click();
  await v.dialog.locator('[data-rule="voteOncePerTerm"][data-broken="true"]').waitFor();
  assert.equal(await v.dialog.getByRole("switch").isChecked(), false, "a switch is on while its rule is followed");
  await v.leave();

  const name = words("rule.voteOncePerTerm.broken");
  const mark = v.page.getByTestId("broken");
  await mark.filter({ hasText: name }).waitFor();
  await mark.getByRole("button").click();
  await v.dialog.waitFor();
  assert.equal(await rules.first().getAttribute("data-rule"), "voteOncePerTerm", "what is broken is on top");
  await rules.first().getByRole("switch").focus();
  await v.press("Space");
  await v.dialog.locator('[data-rule="voteOncePerTerm"][data-broken="false"]').waitFor();
  await v.leave();
  await mark.waitFor({ state: "detached" });
});

test("the rules open by touch, and fit a phone", async ({ still }) => {
  const v = await still({ viewport: { width: 320, height: 640 }, isMobile: true, hasTouch: true });
  await v.elect();
  await v.act({ do: "break", rule: "voteOncePerTerm" });
  await v.act({ do: "manual", on: true });
  await v.page.locator("pg-manual li").first().waitFor();
  await openRules(v, "tap");
  const [page, window, hidden] = await v.page.evaluate(() => {
    const box = document.querySelector("dialog[open]");
    return [document.documentElement.scrollWidth, innerWidth, box === null ? 1 : box.scrollWidth - box.clientWidth] as const;
  });
  assert.ok(page <= window && hidden <= 0, `the page is ${page} wide in ${window}, and ${hidden} of the dialog out of sight`);
  await v.dialog.getByRole("button", { name: words("ui.close") }).tap();
  await v.dialog.waitFor({ state: "detached" });
});

test("rules are broken and mended by touch, and many of them are counted", async ({ still }) => {
  const v = await still({ viewport: { width: 320, height: 640 }, isMobile: true, hasTouch: true });
  const broken = ["logUpToDate", "preVote", "voteOncePerTerm"];
  for (const rule of broken) await v.act({ do: "break", rule });
  const mark = v.page.getByTestId("broken");
  await mark.filter({ hasText: words("ui.rules.standing.many", { n: "3" }) }).waitFor();
  await mark.getByRole("button").tap();
  for (const rule of broken) {
    await v.dialog.locator(`[data-rule="${rule}"]`).getByRole("switch").tap();
    await v.dialog.locator(`[data-rule="${rule}"][data-broken="false"]`).waitFor();
  }
  await v.dialog.locator('[data-rule="logUpToDate"]').getByRole("switch").tap();
  await v.dialog.getByRole("button", { name: words("ui.close") }).tap();
  await mark.filter({ hasText: words("rule.logUpToDate.broken") }).waitFor();
});

test("who only watches can look, and is told why nothing can be done", async ({ still }) => {
  const v = await still({}, { readOnly: true });
  await openRules(v);
  await v.dialog.getByRole("switch").first().click({ force: true });
  await v.dialog.getByRole("status").filter({ hasText: words("ui.why.readOnly") }).waitFor();
  assert.equal(await v.dialog.getByRole("switch").first().isChecked(), true);
});

test("axe finds nothing in the cluster's dialogs", async ({ still }) => {
  const v = await still({ reducedMotion: "reduce" });
  await v.act({ do: "break", rule: "voteOncePerTerm" });
  await openRules(v, "click", "en");
  await noViolationsInBothThemes(v.page, "with the rules");
  await v.leave();
  await v.press("w");
  for (const doing of ["cas", "delete", "read", "workload"]) {
    await v.dialog.getByRole("radio", { name: words(`ui.client.${doing}`), exact: true }).click();
    await noViolationsInBothThemes(v.page, `with a client's ${doing}`);
  }
});
