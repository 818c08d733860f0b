// The list of a class's students is a file that the teacher saves, in class and when it is over.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import type { Page } from "playwright-core";
import { words } from "./support/catalogue";
import { suite } from "./support/suite";

const test = suite();

async function saved(page: Page): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: words("ui.record.students") }).click()]);
  assert.match(file.suggestedFilename(), /^raft-class-\d{4}-\d\d-\d\d\.csv$/);
  return readFile(await file.path(), "utf8");
}

test("the teacher saves who was there, also after the class @smoke", async ({ program, visit }) => {
  const made = await fetch(`${program.url}/api/sessions`, { method: "POST" });
  const { id } = (await made.json()) as { id: string };
  const opened = await fetch(`${program.url}/api/classes`, { method: "POST", body: JSON.stringify({ session: id }) });
  const { code } = (await opened.json()) as { code: string };
  const teacher = await visit(`${program.url}/teach/${id}`);
  const ann = await visit(`${program.url}/class/${code}`);
  await ann.page.locator(".name input").fill("=李安娜");
  await ann.press("Enter");
  await ann.page.locator("span.name bdi").waitFor();

  await teacher.page.locator(".room .chip", { hasText: "1 student" }).click();
  await teacher.page.locator(".roster li", { hasText: "李安娜" }).waitFor();
  assert.match(await saved(teacher.page), /^\uFEFFClass date,Name,Minutes present\r\n\d{4}-\d\d-\d\d \d\d:\d\d,'=李安娜,0\r\n$/);
  await teacher.press("Escape");
  await teacher.button("ui.class.end").click();
  await teacher.button("ui.class.end.sure").click();
  await teacher.page.locator(".room", { hasText: words("ui.class.over") }).waitFor();
  assert.match(await saved(teacher.page), /'=李安娜/);
});
