// How long a distant student waits with an empty cache. A proxy delays all traffic, because the browser's own throttling
// leaves out connection setup and WebSockets.

import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { setTimeout } from "node:timers/promises";
import type { Browser, Page } from "playwright-core";
import { Learner } from "../support/learner";

const [roundTripMs, bytesPerMs, packetBytes] = [300, 200, 2920];

/** All connections share the bandwidth, and a new one costs a round trip. */
async function slowProxy(target: string): Promise<{ url: string; close: () => void }> {
  const busyUntil = { up: 0, down: 0 };
  const carry = async (from: Socket, to: Socket, way: "up" | "down"): Promise<void> => {
    if (way === "up") await setTimeout(roundTripMs);
    for await (const data of from as AsyncIterable<Buffer>) {
      for (let i = 0; i < data.length; i += packetBytes) {
        const packet = data.subarray(i, i + packetBytes);
        busyUntil[way] = Math.max(busyUntil[way], performance.now()) + packet.length / bytesPerMs;
        await setTimeout(busyUntil[way] - performance.now());
        void setTimeout(roundTripMs / 2).then(() => to.write(packet));
      }
    }
    await setTimeout(roundTripMs / 2);
    to.end();
  };
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ port: Number(new URL(target).port), host: "127.0.0.1", noDelay: true });
    for (const end of [near, far]) end.on("error", () => undefined);
    carry(near, far, "up").catch(() => far.destroy());
    carry(far, near, "down").catch(() => near.destroy());
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => server.close() };
}

/** Runs in the page, and notes when each selector first matches in a frame. */
function noteMilestones(selectors: Record<string, string>): void {
  const reached: Record<string, number> = {};
  Object.assign(window, { reached });
  const look = (): void => {
    for (const [name, selector] of Object.entries(selectors))
      if (document.querySelector(selector)) reached[name] ??= Date.now();
    requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

const button = ":is(pg-tour, pg-player):defined .main";

/** A usable page has its button, its socket, its menus, and the region that speaks its cards. */
const usable = `[data-connection=open]:has(${button}):has(pg-menu:defined):has(#card-voice)`;

export async function timeDistantVisits(browser: Browser, url: string): Promise<void> {
  const proxy = await slowProxy(url);
  for (const path of ["/", "/lessons/election"]) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await page.addInitScript(noteMilestones, { ring: "pg-ring circle", button, usable });
    const begun = Date.now();
    await page.goto(proxy.url + path, { waitUntil: "commit" });
    const reached = await page.waitForFunction<Record<string, number>>(
      () => Reflect.get(window, "reached")?.usable && Reflect.get(window, "reached"),
    );
    const times = Object.entries(await reached.jsonValue()).map(([name, at]) => `${name} ${at - begun} ms`);
    if (path !== "/") times.push(`next step ${await timeNextStep(page)} ms`);
    console.log(`${path}: ${times.join(", ")}`);
    await page.close();
  }
  proxy.close();
}

async function timeNextStep(page: Page): Promise<number> {
  await page.waitForLoadState("networkidle");
  await new Learner(page).settled();
  await page.locator("pg-player button.where").click();
  return page
    .locator(".contents button")
    .nth(1)
    .evaluate(async (step: HTMLElement) => {
      const player = document.querySelector("pg-player") as HTMLElement;
      const [left, pressed] = [player.dataset["step"], Date.now()];
      step.click();
      while (player.dataset["step"] === left) await new Promise(requestAnimationFrame);
      return Date.now() - pressed;
    });
}
