import assert from "node:assert/strict";
import { words } from "./support/catalogue";
import { check } from "./support/check";
import { suite } from "./support/suite";

const test = suite();

test("a link is cut and healed by a click and by keys, and the cluster split and healed by clicks", async ({ still }) => {
  // Pointing at a message in flight would hold it on top of the link.
  const v = await still();
  await v.link("S2", "S3").click();
  await v.item("ui.menu.cut", { server: "S2", other: "S3" }).click();
  await v.link("S2", "S3", '[data-cut="both"]').waitFor();
  await v.link("S2", "S3").click();
  await v.item("ui.menu.heal", { server: "S2", other: "S3" }).click();
  await v.link("S2", "S3", '[data-cut="open"]').waitFor();

  await v.press("1", "x");
  await v.dialog.waitFor();
  await v.press("4");
  await v.link("S1", "S4", '[data-cut="both"]').waitFor();
  assert.equal(await v.dialog.count(), 0, "the dialog has closed");
  await v.press("x");
  await v.dialog.waitFor();
  await v.press("4");
  await v.link("S1", "S4", '[data-cut="open"]').waitFor();

  await v.press("x");
  await v.dialog.getByRole("button", { name: words("ui.links.cutOneWay", { from: "S1", to: "S4" }), exact: true }).click();
  await v.link("S1", "S4", '[data-cut="forth"]').waitFor();

  await v.press("p");
  await v.dialog.locator('input[name="side-S1"][value="A"]').check({ force: true });
  for (const name of ["S2", "S3", "S4", "S5"]) {
    await v.dialog.locator(`input[name="side-${name}"][value="B"]`).check({ force: true });
  }
  await v.dialog.getByRole("button", { name: words("ui.partition.do") }).click();
  for (const name of ["S2", "S3", "S4", "S5"]) {
    await v.link("S1", name, '[data-cut="both"]').waitFor();
  }
  assert.equal(await v.page.locator('pg-ring [data-cut="both"]').count(), 4);

  await v.choose("S1", "ui.quick.reconnect.server");
  await v.page.locator('pg-ring [data-cut="open"]').nth(9).waitFor();

  check("the keyboard splits the cluster with its leader in the minority, and heals it");
  const { server } = await v.elect();
  await v.press("p");
  await v.dialog.waitFor();
  await v.press("Enter");
  const cut = v.page.locator('pg-ring [data-cut="both"]');
  await cut.nth(5).waitFor();
  assert.equal(await cut.count(), 6, "two servers are cut off from three");
  assert.equal(await cut.and(v.page.locator(`[data-link*="${server}"]`)).count(), 3, "the leader is one of the two");
  await v.press("h");
  await v.page.locator('pg-ring [data-cut="open"]').nth(9).waitFor();
});
