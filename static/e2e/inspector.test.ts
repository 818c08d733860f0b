import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import { noViolationsInBothThemes } from "./support/axe";
import { words } from "./support/catalogue";
import { check } from "./support/check";
import { suite } from "./support/suite";
import type { Visit } from "./support/visit";

const test = suite();

const marked = (v: Visit): Locator => v.page.locator("pg-inspector [data-changed]");

test("what a server knows is there: configuration, timers, disk, and how a leader sends to each follower", async ({ still }) => {
  const v = await still({ viewport: { width: 1024, height: 768 } }, { panels: ["state"] });
  const { server, term } = await v.elect();
  await v.select(server);
  assert.ok((await v.fact(words("ui.inspector.config"))).startsWith("S1 S2 S3 S4 S5"));
  assert.match(await v.fact(words("ui.inspector.heartbeatTimer")), /^50 ms · \d+ left$/);
  const row = v.page.locator("pg-inspector .peers tbody tr");
  assert.equal(await row.count(), 4);
  const spaceAfter = await v.page.locator("pg-inspector .peers th", { hasText: "nextIndex" }).evaluate((heading) => {
    const text = new Range();
    text.selectNodeContents(heading);
    return heading.getBoundingClientRect().right - text.getBoundingClientRect().right;
  });
  assert.ok(spaceAfter > 4, "the headings don't run together in a narrow panel");
  assert.equal(await row.filter({ hasText: words("ui.inspector.probe") }).count(), 4);
  await v.runTo("a follower that is replicated to", ({ servers }) => Object.values(servers.find((s) => s.server === server)?.peers ?? {}).some(({ state }) => state === "replicate"));
  await row.filter({ hasText: words("ui.inspector.replicate") }).first().waitFor();

  check("a message is shown in full while it is under way, and after it has arrived");
  await v.runTo("a message of its own", ({ messages }) => messages.some(({ from, type }) => from === server && type === "AppendEntries"));
  const drawn = v.page.locator('pg-ring [data-message][data-type="AppendEntries"]').first();
  const id = Number(await drawn.getAttribute("data-message"));
  await drawn.locator(".reach").press("Enter");
  const stacked = (await drawn.getAttribute("data-stack")) !== null;
  if (stacked) await v.page.getByRole("menuitem").first().press("Enter");
  await v.item("ui.menu.inspect").press("Enter");

  const panel = v.page.getByTestId("message");
  const names = async (): Promise<readonly string[]> => panel.locator("dt").allTextContents();
  await panel.waitFor();
  const sent = (await v.keyframe()).state.messages.find((message) => message.id === id);
  assert.ok(sent !== undefined);
  await panel.getByRole("heading", { name: `AppendEntries ${sent.from} → ${sent.to}` }).waitFor();
  const always = ["id", "term", "prevLogIndex", "prevLogTerm", "leaderCommit", words("ui.message.sent")];
  if (sent.entries?.length === 0) always.push("entries");
  else await panel.getByRole("img", { name: words("ui.request.carries", { index: "1", text: words("ui.log.noop"), term: String(term) }) }).waitFor();
  assert.deepEqual((await names()).toSorted(), [...always, words("ui.message.arrives")].toSorted());
  const status = panel.locator(".request-status");
  await status.filter({ hasText: words("ui.request.flying") }).waitFor();
  await v.runTo("its arrival", ({ messages }) => messages.every((message) => message.id !== id));
  await panel.locator("dt", { hasText: words("ui.message.arrived") }).waitFor();
  assert.deepEqual((await names()).toSorted(), [...always, words("ui.message.arrived")].toSorted());
  await status.filter({ hasText: words("ui.request.accepted") }).waitFor();
  assert.ok(await panel.locator(".request-picture").evaluate((one) => one.scrollWidth <= one.clientWidth), "the request fits a narrow panel");
  await panel.getByRole("button", { name: words("ui.message.close") }).click();
  await panel.waitFor({ state: "detached" });
});

test("what the last event has changed is marked, looking back as well, and by more than colour", async ({ still }) => {
  const v = await still({}, { panels: ["timeline", "state"] });
  const { server } = await v.elect();
  await v.select(server);
  const vote = await v.stream.event("a candidate's own vote", (event) => event.kind === "vote" && event.server === server && event.reason === "self");
  await v.page.getByRole("slider", { name: words("ui.spacetime.moment") }).focus();
  for (let step = 0; step < 400 && (await v.now()) > vote.at; step++) {
    await v.press("ArrowLeft");
    await v.frame();
  }
  assert.equal(await v.now(), vote.at);
  await v.page.getByTestId("changed").filter({ hasText: /currentTerm.*votedFor/ }).waitFor();
  assert.ok((await marked(v).count()) >= 3);
  const sign = await v.page.locator("pg-inspector dd[data-changed]").first().evaluate((dd) => getComputedStyle(dd, "::before").content);
  assert.match(sign, /◆/);
  await noViolationsInBothThemes(v.page, "with marks");
  // The others have changed nothing at that instant.
  const other = (await v.names()).find((name) => name !== server) ?? "";
  await v.select(other);
  await marked(v).first().waitFor({ state: "detached" });

  check("what is not on disk yet is in flight");
  await v.press("End");
  await v.page.getByTestId("looking").waitFor({ state: "detached" });
  await v.act({ do: "disk", server: other, write: 50_000 });
  await v.act({ do: "timeout", server: other });
  await v.shows((await v.keyframe()).seq);
  await v.select(other);
  const term = await v.fact("currentTerm");
  assert.equal(await v.fact(words("ui.inspector.inFlight")), `${words("ui.inspector.inFlightTerm", { term })} · ${words("ui.inspector.inFlightVote", { vote: other })}`);
  await v.runTo("the vote on disk", ({ servers }) => servers.find((s) => s.server === other)?.disk.votedFor === other);
  assert.equal(await v.fact(words("ui.inspector.inFlight")), words("ui.none"));
});
