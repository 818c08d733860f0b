import assert from "node:assert/strict";
import { words } from "./support/catalogue";
import { check } from "./support/check";
import { suite } from "./support/suite";

// So little room for a cluster's past that 40 busy seconds don't fit.
const test = suite({ flags: ["-max-past-bytes", "150000", "-max-scenario-events", "1000"] });

test("a long run gets no link that has too many events, and the timeline marks the past that was given up", async ({ program, visit }) => {
  const { session } = await program.still();
  const v = await visit(`${session.url}?panels=timeline`);
  v.drive(session);
  const limit = v.page.locator("pg-spacetime .limit");
  await v.paused();
  assert.equal(await limit.count(), 0);

  check("Share offers no link that has too many events to open");
  await v.act({ do: "seek", at: 5_000_000 });
  await v.caughtUp();
  await v.button("ui.share").click();
  await v.page.locator("pg-share [data-act=link]").click();
  await v.page.getByText(words("ui.share.tooManyEvents")).waitFor();
  assert.equal(await v.page.locator("[name=moment]").count(), 0);
  await v.page.locator("pg-share [data-act=embed]").click();
  await v.page.locator("pg-share [value=live]").waitFor({ state: "attached" });
  assert.equal(await v.page.locator("pg-share [value=moment]").count(), 0);
  await v.leave();

  check("the timeline marks the past that was given up");
  await session.act({ do: "workload", clients: 5, rate: 100 });
  for (const at of [20_000_000, 40_000_000]) await session.act({ do: "seek", at });
  await v.page.getByRole("button", { name: words("ui.spacetime.fit") }).click();
  await limit.filter({ hasText: words("ui.limit") }).waitFor();
  const [mark, lanes] = [await limit.boundingBox(), await v.page.locator("pg-spacetime .lanes").boundingBox()];
  assert.ok(mark !== null && lanes !== null && mark.width > 0 && mark.x >= lanes.x && mark.x + mark.width < lanes.x + lanes.width);
});
