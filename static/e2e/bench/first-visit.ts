// How long a new visitor waits on an exported site, compared with this checkout's server. The arguments are the absolute paths of
// other checkouts to export, such as the last release's. All take turns, so that other work on the machine affects them alike.

import { resolve } from "node:path";
import { intentEvent } from "../../src/commands/intent";
import { launch } from "../support/chromium";
import { execute, scratchPath } from "../support/exported";
import { Playground } from "../support/playground";
import { StaticHost } from "../support/static-host";
import { type Line, slowProxy } from "./slow-line";

const rounds = Number(process.env["ROUNDS"] ?? 3);

const lines: readonly Line[] = [
  { megabits: 50, roundTripMs: 20 },
  { megabits: 10, roundTripMs: 40 },
  { megabits: 1.6, roundTripMs: 150 },
];

type Task = { readonly name: string; readonly path: string; readonly when: string; readonly until: string };

const tasks: readonly Task[] = [
  { name: "tour", path: "/", when: "pg-tour .main:not([inert])", until: "pg-tour .steps .done" },
  { name: "free play", path: "/", when: "[data-connection=open]", until: "pg-ring [data-status=crashed]" },
  {
    name: "lesson",
    path: "/lessons/election/",
    when: "html",
    until: "[data-connection=open] pg-player[data-spot] .main",
  },
];

/** Runs in the page. It starts the tour or crashes a server as early as it can, and notes when the result shows. */
function doTask({ name, when, until, intentEvent }: Task & { readonly intentEvent: string }): void {
  let hasActed = false;
  const timer = setInterval(() => {
    const control = hasActed ? null : document.querySelector<HTMLElement>(when);
    hasActed ||= control !== null;
    const detail = { kind: "command", command: { do: "crash", server: "S2" } };
    if (name === "tour") control?.click();
    if (name === "free play") control?.dispatchEvent(new CustomEvent(intentEvent, { detail, bubbles: true }));
    if (document.querySelector(until) === null) return;
    clearInterval(timer);
    Object.assign(window, { doneAt: performance.now() });
  }, 10);
}

const targets = new Map<string, string>();
const stops: (() => unknown)[] = [];
for (const [i, checkout] of [resolve(".."), ...process.argv.slice(2)].entries()) {
  const [program, root] = [scratchPath(`playground-${i}`), scratchPath(`site-${i}`)];
  await execute("go", ["build", "-o", program, "./cmd/playground"], { cwd: checkout });
  await execute(program, ["export", "site", "-o", root], { cwd: checkout });
  if (i === 0) {
    const server = await Playground.startOther(program);
    targets.set("server", server.url);
    stops.push(() => server.stop());
  }
  const host = await StaticHost.start(root, { compresses: true });
  targets.set(i === 0 ? "site" : `site of ${checkout}`, `http://127.0.0.1:${host.port}`);
  stops.push(() => host.stop());
}

const browser = await launch({ compiles: true });

async function seconds(url: string, line: Line, task: Task): Promise<number> {
  const proxy = await slowProxy(url, line);
  const page = await browser.newPage({ locale: "en-US" });
  await page.addInitScript(doTask, { ...task, intentEvent });
  await page.goto(proxy.url + task.path, { waitUntil: "commit" });
  const doneAt = await page.waitForFunction(() => Reflect.get(window, "doneAt"), undefined, {
    polling: 200,
    timeout: 180_000,
  });
  const ms = Number(await doneAt.jsonValue());
  await page.close();
  proxy.close();
  return ms / 1000;
}

for (const line of lines) {
  for (const task of tasks) {
    const compared = [...targets].filter(([name]) => name !== "server" || task.name === "tour");
    const times = new Map(compared.map(([name]) => [name, [] as number[]]));
    for (let round = 0; round < rounds; round++) {
      for (const [name, url] of compared) times.get(name)?.push(await seconds(url, line, task));
      compared.reverse();
    }
    for (const [name, all] of times) {
      const sorted = all.sort((a, b) => a - b).map((one) => one.toFixed(2));
      const median = sorted[Math.floor(rounds / 2)];
      console.log(`${line.megabits} Mbit/s, ${task.name}, ${name}: ${median} s (${sorted[0]} to ${sorted.at(-1)})`);
    }
  }
}
await browser.close();
for (const stop of stops) await stop();
