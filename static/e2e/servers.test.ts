import assert from "node:assert/strict";
import { words } from "./support/catalogue";
import { check } from "./support/check";
import { suite } from "./support/suite";

const test = suite();

test("a server refuses what is impossible, and keeps its term, vote and log in a crash", async ({ still }) => {
  const v = await still({}, { panels: ["state", "logs"] });
  const { server, term } = await v.elect();
  await v.runTo("a committed entry", ({ servers }) => servers.some(({ commitIndex }) => commitIndex > 0));
  await v.cell(server, 1, '[data-committed="true"]').waitFor();

  check("what is impossible now says why, and changes nothing");
  const before = await v.seq();
  const why = words("refusal.leads", { server });

  await v.press(server.slice(1), "e");
  await v.page.getByTestId("notice").filter({ hasText: why }).waitFor();

  await v.server(server).click();
  await v.more();
  await v.item("ui.menu.beat", { server }).waitFor();
  assert.equal(await v.page.getByRole("menuitem", { name: words("ui.menu.timeout", { server }) }).count(), 0, "a menu leaves it out");
  await v.leave();
  assert.equal(await v.seq(), before);

  check("what the server refuses is shown, with its reason");
  await v.press("w");
  await v.dialog.getByLabel(words("ui.write.key")).fill("k");
  // The field allows no more, but it is the server that decides.
  await v.dialog.getByLabel(words("ui.write.value")).evaluate((field: HTMLInputElement) => {
    field.removeAttribute("maxlength");
    field.value = "v".repeat(65);
  });
  await v.dialog.getByRole("button", { name: words("ui.write.do") }).click();
  const refused = await v.stream.until("a refusal", () => v.stream.frames.find((f) => f.kind === "refused"));
  assert.ok(refused.kind === "refused");
  await v.page.getByTestId("notice").filter({ hasText: refused.reason }).waitFor();

  check("a server's menu opens by the keyboard, and gives the focus back");
  await v.server("S2").focus();
  await v.press("Enter");
  await v.page.getByRole("menu").waitFor();
  await v.press("ArrowDown", "ArrowDown", "Escape");
  await v.page.getByRole("menu").waitFor({ state: "hidden" });
  // The focus comes back after the menu has gone, not with it.
  await v.page.waitForFunction(() => document.activeElement?.getAttribute("data-server") === "S2");

  check("a server that crashes keeps its term, vote and log, and loses the rest");
  await v.select(server);
  const vote = await v.fact("votedFor");
  assert.equal(vote, server, "a leader has voted for itself");

  await v.press("k");
  await v.server(server, `[data-status="crashed"][data-role="follower"][data-term="${term}"]`).waitFor();
  await v.page.locator("pg-inspector .badge.crashed").waitFor();
  assert.equal(await v.fact("currentTerm"), String(term));
  assert.equal(await v.fact("votedFor"), vote);
  await v.cell(server, 1, '[data-committed="false"]').waitFor();

  await v.press("s");
  await v.server(server, `[data-status="up"][data-role="follower"][data-term="${term}"]`).waitFor();
  assert.equal(await v.fact("currentTerm"), String(term));
  assert.equal(await v.fact("votedFor"), vote);
  assert.equal(await v.fact("commitIndex"), "0");
  assert.equal(await v.fact("lastApplied"), "0");
  await v.cell(server, 1, '[data-committed="false"]').waitFor();

  check("a key makes a timer expire");
  await v.press("e");
  await v.server(server, `[data-role="candidate"][data-term="${term + 1}"]`).waitFor();
});
