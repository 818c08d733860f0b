// No text in the picture is clipped, tiny or on top of other text, with real fonts and the page around it.
// src/views/ring/layout.test.ts tries many more sizes and partitions, with estimated text widths.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";

import { Random } from "../src/build/engine/random";
import { words } from "./support/catalogue";
import { illegibleText } from "./support/legible";
import type { Command, Playground, Session } from "./support/playground";
import { resize } from "./support/sizes";
import type { State } from "./support/stream";
import { suite } from "./support/suite";
import { dealt, seed } from "./support/sweep";

const test = suite();

const screens = ["1440x900", "360x640", "312x640"];

/** Messages in flight may cover anything. */
async function problemsAt(page: Page, name: string, sizes: readonly string[]): Promise<readonly string[]> {
  await page.locator("pg-ring .messages").evaluate(({ style }) => style.setProperty("display", "none"));
  const problems: string[] = [];
  for (const size of sizes) {
    await resize(page, size);
    const found = await illegibleText(page, ".cluster-picture, a.whole");
    problems.push(...found.map((problem) => `${name}, ${size}: ${problem}`));
  }
  return problems;
}

function randomCommand({ servers, cuts }: State, random: (below: number) => number): Command {
  const pick = <T>(all: readonly T[]): T | undefined => all[random(all.length)];
  const names = servers.map(({ server }) => server);
  const running = servers.filter(({ status }) => status === "up");
  const server = (pick(running.filter(({ role }) => role === "leader" || random(2) === 0)) ?? running[0])?.server;
  const down = pick(servers.filter(({ status }) => status === "crashed"))?.server;
  const [first, count] = [random(names.length), 1 + random(names.length - 1)];
  const side = names.filter((_, i) => (i * 4 + first) % names.length < count);
  const write = {
    do: "write",
    key: pick(["x", "x", "total"]),
    value: String(random(10 ** (1 + random(3)))),
    to: server,
  };
  const commands: readonly Command[] = [
    write,
    { do: "timeout", server: pick(running.filter(({ role }) => role !== "leader"))?.server },
    running.length > 2 ? { do: "crash", server } : { do: "restart", server: down },
    down ? { do: "restart", server: down } : write,
    cuts.length > 0 ? { do: "healAll" } : write,
    { do: "partition", groups: [side, names.filter((name) => !side.includes(name))] },
  ];
  return pick(commands) ?? write;
}

const clusters = [
  { servers: 3, lang: "zh" },
  { servers: 5, lang: "en" },
  { servers: 9, lang: "zh" },
] as const;

test("random runs of 3, 5 and 9 servers stay legible", async ({ still }) => {
  const problems: string[] = [];
  for (const { servers, lang } of clusters) {
    const numbers = new Random(100 * seed + servers);
    const random = (below: number): number => numbers.between(0, below);
    const v = await still({ reducedMotion: "reduce" }, { servers, seed: random(1e6), lang });
    await v.elect();
    await v.act({ do: "write", key: "x", value: "1" });
    await v.act({ do: "seek", at: (await v.keyframe()).state.now + 150_000 });
    for (let moment = 1; moment <= 6; moment++) {
      for (const longest of [400_000, 60_000]) {
        const { state } = await v.keyframe();
        // A command can be refused, such as a write while every client is waiting.
        await v.act(randomCommand(state, random)).catch(() => undefined);
        await v.act({ do: "seek", at: state.now + 1 + random(longest) });
      }
      await v.shows((await v.keyframe()).seq);
      await v.page.locator("pg-stored > *").first().waitFor();
      const sizes = dealt(screens, moment % 3, 3);
      problems.push(...(await problemsAt(v.page, `${servers} servers, moment ${moment}`, sizes)));
    }
  }
  assert.deepEqual(problems, []);
});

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
  await session.act({ do: "write", key: "x", value: "2", to: old, pinned: true });
  await session.act({ do: "seek", at: 1_200_000 });
  return { session, old };
}

test("a partition of 5 or 9 servers stays legible next to panels and in embeds", async ({ program, visit }) => {
  const problems: string[] = [];
  for (const [servers, lang] of [
    [5, "zh"],
    [9, "en"],
  ] as const) {
    const { session } = await splitBrain(program, servers);
    const { page } = await visit(`${session.url}?lang=${lang}&show=everything`, { reducedMotion: "reduce" });
    await page.locator(".legend summary").waitFor();
    await page.locator("pg-ring .crack").waitFor();
    const sizes = ["1440x900", "1920x1080", "1280x720", "360x640"];
    problems.push(...(await problemsAt(page, `${servers} servers next to panels`, sizes)));
    await page.goto(`${program.url}/embed${new URL(session.url).pathname}?lang=${lang}`);
    await page.locator("pg-ring .crack").waitFor();
    await page.locator("pg-stored > *").first().waitFor();
    problems.push(...(await problemsAt(page, `${servers} servers in an embed`, ["800x480", "360x480"])));
  }
  assert.deepEqual(problems, []);
});

test("on a phone, the table names the overwritten entry, also after a reload", async ({ program, visit }) => {
  const { session, old } = await splitBrain(program, 5);
  const v = await visit(session.url, { viewport: { width: 360, height: 640 }, reducedMotion: "reduce" });
  v.drive(session);
  await v.loaded();
  await v.act({ do: "healAll" });
  await v.runTo("the overwrite", ({ servers }) =>
    servers.some(({ server, log }) => server === old && log[2]?.data?.value !== "2"),
  );
  const line = v.page.locator(".log-lines", { hasText: words("ui.log.overwritten", { what: "x=2", servers: "S" }) });
  await line.waitFor();
  await v.page.reload();
  await line.waitFor();
  await v.cell(old, 3).locator(".marked").waitFor();
  assert.deepEqual(await problemsAt(v.page, "overwritten", screens), []);
});
