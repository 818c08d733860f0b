// The data, the reason and one server's view on the ring. src/run/reason.test.ts checks what they claim.

import assert from "node:assert/strict";

import { words } from "./support/catalogue";
import { illegibleText } from "./support/legible";
import type { Command, Playground, Session } from "./support/playground";
import { ringProblems } from "./support/stage";
import { suite } from "./support/suite";

const test = suite({ quiet: true });

const phone = { viewport: { width: 360, height: 640 }, reducedMotion: "reduce" } as const;
const others = ["S1", "S3", "S4", "S5"];

/** S2 leads and has committed x=1. The faults happen while no message is in flight. */
async function after(program: Playground, ...faults: readonly Command[]): Promise<Session> {
  const { session } = await program.still();
  await session.act({ do: "timeout", server: "S2" });
  await session.act({ do: "seek", at: 200_000 });
  await session.act({ do: "write", key: "x", value: "1", to: "S2" });
  await session.act({ do: "seek", at: 400_000 });
  await session.runTo("a quiet network", ({ messages }) => messages.length === 0 || undefined);
  for (const fault of faults) await session.act(fault);
  await session.act({ do: "seek", at: 1_400_000 });
  return session;
}

test("after the leader crashes, a phone shows both majorities, the values and the crashed disk", async ({
  program,
  visit,
}) => {
  const session = await after(program, { do: "crash", server: "S2" });
  const { page } = await visit(session.url, phone);
  await page.locator('[data-reason="overlap"] [data-look="stored"][data-servers~="S2"]').waitFor();
  await page.getByRole("img", { name: words("ui.ring.reason.both") }).waitFor();
  assert.equal(await page.locator(".applied-value", { hasText: "x: 1" }).count(), 4);
  assert.equal(await page.locator(".tail-entry.committed", { hasText: "x=1" }).count(), 5);
  assert.deepEqual([...(await ringProblems(page)), ...(await illegibleText(page, ".reason-label"))], []);
});

test("S2 sees the same whether the others crashed or elected a new leader without it", async ({ program, visit }) => {
  const pictures: string[] = [];
  for (const faults of [
    [{ do: "partition", groups: [["S2"], others] }],
    others.map((server) => ({ do: "crash", server })),
  ]) {
    const session = await after(program, ...faults);
    const v = await visit(session.url, phone);
    await v.page.locator('[data-reason="minority"] [data-servers="S2"]').waitFor();
    await v.choose("S2", "ui.viewpoint.enter");
    const ring = v.page.locator("svg.viewpoint");
    await ring.getByText(words("ui.viewpoint.heard.reply")).nth(3).waitFor();
    pictures.push((await ring.innerHTML()).replace(/<!--.*?-->/g, ""));
    assert.deepEqual(await ringProblems(v.page), []);

    const age = await ring.locator('[data-of="S1"]').getAttribute("aria-label");
    await session.act({ do: "play" });
    await ring.locator(`[data-of="S1"]:not([aria-label="${age}"])`).waitFor();
    await v.page.locator(".viewpoint-exit").click();
    await v.server("S2", ":focus").waitFor();
    await v.page.locator("pg-ring .message").first().waitFor({ state: "attached" });
    await session.act({ do: "pause" });
  }
  assert.equal(pictures[0], pictures[1]);
});
