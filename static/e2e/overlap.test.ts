// Nothing on the ring covers anything else, with real fonts and the page around it. src/views/ring/layout.test.ts tries
// many more sizes and partitions, with estimated text widths.

import assert from "node:assert/strict";

import { words } from "./support/catalogue";
import type { Playground, Session } from "./support/playground";
import { ringProblems } from "./support/stage";
import { suite } from "./support/suite";

const test = suite({ quiet: true });

/** Commits x=1, cuts off the leader with one follower, and leaves x=2 stuck there while the others elect a leader. */
async function splitBrain(program: Playground, servers: number): Promise<{ session: Session; old: string }> {
  const { session } = await program.still({ servers });
  await session.act({ do: "seek", at: 600_000 });
  const { state } = await session.keyframe();
  const old = state.servers.find(({ role }) => role === "leader")?.server ?? "";
  const [follower, ...others] = state.servers.map(({ server }) => server).filter((name) => name !== old);
  await session.act({ do: "write", key: "x", value: "1", to: old });
  await session.act({ do: "seek", at: 800_000 });
  await session.act({ do: "partition", groups: [[old, follower], others] });
  await session.act({ do: "write", key: "x", value: "2", to: old });
  await session.act({ do: "seek", at: 1_200_000 });
  return { session, old };
}

const screens = [
  { width: 1920, height: 1080 },
  { width: 1280, height: 720 },
  { width: 360, height: 640 },
];
const frames = [
  { width: 800, height: 480 },
  { width: 360, height: 480 },
];

for (const [servers, lang] of [
  [5, "zh"],
  [9, "en"],
] as const) {
  test(`nothing overlaps with ${servers} servers and a partition, with panels and in embeds`, async ({
    program,
    visit,
  }) => {
    const { session } = await splitBrain(program, servers);
    const { page } = await visit(`${session.url}?lang=${lang}`, { reducedMotion: "reduce" });
    const problems: string[] = [];
    const check = async (name: string, sizes: typeof screens): Promise<void> => {
      await page.locator("pg-ring .crack").waitFor();
      for (const size of sizes) {
        await page.setViewportSize(size);
        problems.push(...(await ringProblems(page)).map((problem) => `${name}, ${size.width} wide: ${problem}`));
      }
    };
    await page.locator(".log-tail").first().waitFor();
    await check("playground", screens);
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.goto(`${session.url}?lang=${lang}&show=everything`);
    await page.locator(".legend summary").waitFor();
    await check("panels", screens);
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.locator(".legend summary").click();
    await page.locator("pg-ring[data-legend]").waitFor();
    await check("legend", [{ width: 1440, height: 900 }, ...screens]);
    await page.goto(`${program.url}/embed${new URL(session.url).pathname}?lang=${lang}`);
    await page.locator("a.whole").waitFor();
    await check("embed", frames);
    assert.deepEqual(problems, []);
  });
}

test("on a phone, the old leader's entry is struck out, and no toolbar covers a log", async ({ program, visit }) => {
  const { session, old } = await splitBrain(program, 5);
  const v = await visit(session.url, { viewport: { width: 360, height: 640 }, reducedMotion: "reduce" });
  v.drive(session);
  await v.loaded();
  await v.act({ do: "read", key: "x" });
  await v.page.getByText(words("ui.ring.note.clients")).waitFor();
  await v.act({ do: "healAll" });
  await v.runTo("the overwrite", ({ servers }) =>
    servers.some(({ server, log }) => server === old && log[2]?.data?.value !== "2"),
  );
  const struck = v.page.locator(`.log-tail[data-of="${old}"] .struck`, { hasText: "x=2" });
  await struck.waitFor();
  await v.page.reload();
  await struck.waitFor();
  await v.page
    .locator(".caption", { hasText: words("ui.ring.overwritten", { text: "x=2" }) })
    .first()
    .waitFor();
  assert.deepEqual(await ringProblems(v.page), []);

  for (const name of ["S1", "S3"]) {
    await v.server(name).click();
    const toolbar = await v.page.locator(".menu:popover-open").boundingBox();
    const log = await v.page.locator(`.log-tail[data-of="${name}"]`).boundingBox();
    assert.ok(toolbar && log && (toolbar.y >= log.y + log.height || toolbar.y + toolbar.height <= log.y), name);
    await v.press("Escape");
  }
});
