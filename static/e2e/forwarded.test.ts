// Behind a forwarded port, the proxy tells the server that every request is for localhost.

import assert from "node:assert/strict";
import { words } from "./support/catalogue";
import { Front } from "./support/front";
import { suite } from "./support/suite";

const test = suite();

test("links have the page's own address, and QR codes say to set -url", async ({ program, visit }) => {
  const front = await Front.of(program.url);
  const inner = `localhost:${new URL(program.url).port}`;
  front.intercept = ({ headers }) => {
    headers.host = inner;
    if (headers.origin !== undefined) headers.origin = `http://${inner}`;
    return false;
  };
  try {
    const body = new URLSearchParams({ title: "第一周", lesson: "election" });
    const results = await fetch(`${front.url}/assignments`, { method: "POST", body });
    const { page } = await visit(results.url);
    const hasOwnAddress = async (field: string): Promise<void> => {
      const value = await page.inputValue(field);
      assert.ok(value.includes(`${front.url}/`) && !value.includes(inner), value);
    };
    for (const field of ["#results-link", "#student-link", "#snippet"]) await hasOwnAddress(field);
    const file = await fetch((await page.getAttribute("#private-link [download]", "href")) ?? "");
    assert.equal(await file.text(), `第一周\n${await page.inputValue("#results-link")}\n`);

    await page.goto(`${front.url}/story?story=intro-terms`);
    await page.getByRole("button", { name: "Edit" }).click();
    await page.locator("pg-share [data-copy=story]:enabled").waitFor();
    await hasOwnAddress("pg-share [name=story]");

    await page.goto(`${front.url}/teaching`);
    await page.locator(".start-class button").click();
    await page.getByText(words("ui.class.address.mistaken")).waitFor();
    await page.close();
  } finally {
    front.close();
  }
});
