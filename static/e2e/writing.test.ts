import assert from "node:assert/strict";
import { words } from "./support/catalogue";
import { suite } from "./support/suite";

const test = suite();

test("a key is written, committed on all live servers, applied, and the result shown @smoke", async ({ led }) => {
  const v = await led({}, { panels: ["state", "logs"] });
  const leader = await v.leader();
  const names = await v.names();
  const down = names.find((name) => name !== leader.server) ?? "";
  await v.choose(down, "ui.menu.crash");
  await v.server(down, '[data-status="crashed"]').waitFor();

  await v.press("w");
  await v.dialog.getByLabel(words("ui.write.key")).fill("colour");
  await v.dialog.getByLabel(words("ui.write.value")).fill("blue");
  await v.press("Enter", "+", "+", "+");

  for (const name of names.filter((live) => live !== down)) {
    await v.entry(name, "colour=blue", '[data-committed="true"]').waitFor();
    await v.press(name.slice(1));
    await v.page.locator("pg-inspector .machine", { hasText: "colour = blue" }).waitFor();
  }
  assert.equal(await v.entry(down, "colour=blue").count(), 0);
  await v.page.locator('pg-inspector [data-outcome="ok"]', { hasText: "colour=blue" }).waitFor();

  await v.press(down.slice(1), "s");
  await v.entry(down, "colour=blue", '[data-committed="true"]').waitFor();
});

test("a follower's menu sends it a write, whose entry is dashed until it is committed", async ({ still }) => {
  const v = await still({}, { panels: ["logs"] });
  const { server } = await v.elect();
  await v.runTo("a committed entry", ({ servers }) => servers.some(({ commitIndex }) => commitIndex > 0));
  await v.cell(server, 1, '[data-committed="true"]').waitFor();
  const follower = server === "S1" ? "S2" : "S1";
  await v.choose(follower, "ui.menu.write");
  await v.dialog.getByLabel(words("ui.write.key")).fill("x");
  await v.dialog.getByLabel(words("ui.write.value")).fill("3");
  await v.dialog.getByRole("button", { name: words("ui.write.do") }).click();
  const asked = await v.stream.event("the request", (e) => e.kind === "sent" && isMessage(e["message"], "ClientRequest"));
  assert.equal((asked["message"] as { to: string }).to, follower);
  await v.runTo("the entry", ({ servers }) => servers.some(({ log }) => log.length === 2));
  const style = async (): Promise<string> => v.entry(server, "x=3").locator(".log-entry").evaluate((cell) => getComputedStyle(cell).borderStyle);
  assert.equal(await v.entry(server, "x=3").getAttribute("data-committed"), "false");
  assert.equal(await style(), "dashed");
  await v.runTo("the commit", ({ servers }) => servers.some(({ commitIndex }) => commitIndex === 2));
  await v.entry(server, "x=3", '[data-committed="true"]').waitFor();
  assert.equal(await style(), "solid");
});

function isMessage(message: unknown, type: string): boolean {
  return (message as { type?: string } | undefined)?.type === type;
}
