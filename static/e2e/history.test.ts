import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import type { Frame, Locator, Page } from "playwright-core";
import { debugging } from "../src/browser/panels";
import { noViolationsInBothThemes } from "./support/axe";
import { words } from "./support/catalogue";
import { check } from "./support/check";
import { suite } from "./support/suite";
import type { Event } from "./support/stream";
import type { Visit } from "./support/visit";

const test = suite();

const playhead = (v: Visit): Locator => v.page.getByRole("slider", { name: words("ui.spacetime.moment") });
const looking = (v: Visit): Locator => v.page.getByTestId("looking");

/** there waits until the cluster itself is at a moment, and the page shows it. */
async function there(v: Visit, at: number): Promise<void> {
  // The page shows the moment first, as the past, and then takes the cluster there.
  await v.page.locator(`pg-transport[data-now="${at}"]`).waitFor();
  await v.stream.answers();
  await looking(v).waitFor({ state: "detached" });
  await v.page.locator(`pg-transport[data-now="${at}"]`).waitFor();
  assert.equal((await v.keyframe()).state.now, at);
}

/** then waits until the page shows a moment other than the present and stays there, and gives it. */
async function then(v: Visit): Promise<number> {
  await looking(v).waitFor();
  for (let last = NaN; ; ) {
    await v.frame();
    const now = await v.now();
    if (now === last) return now;
    last = now;
  }
}

test("the playhead goes back by mouse and keys, also after a reload, and the page shows what was then", async ({ still }) => {
  const v = await still({}, { panels: ["timeline", "events"] });
  const { server, now } = await v.elect();
  const box = await playhead(v).boundingBox();
  const lanes = await v.page.locator("pg-spacetime .lanes").boundingBox();
  assert.ok(box !== null && lanes !== null);
  await v.page.mouse.move(box.x + box.width / 2, box.y + 6);
  await v.page.mouse.down();
  await v.page.mouse.move(lanes.x + 80, box.y + 6, { steps: 8 });
  await v.server(server, '[data-role="follower"]').waitFor();
  // A pixel is many microseconds, and the playhead stops at the present.
  await v.page.mouse.move(box.x + box.width / 2 + 3, box.y + 6, { steps: 8 });
  await v.server(server, '[data-role="leader"]').waitFor();
  await v.page.mouse.move(lanes.x + 80, box.y + 6);
  const past = await then(v);
  assert.ok(past < now, `${past} is before ${now}`);
  assert.equal((await v.keyframe()).state.now, now, "only the page looks back");
  await v.page.mouse.up();
  await there(v, past);

  await v.button("ui.spacetime.follow").click();
  await there(v, now);

  check("while looking back nothing is done to the cluster, and it says why");
  const before = await v.seq();
  await playhead(v).focus();
  await v.press("Home", server.slice(1), "k");
  await v.page.getByTestId("notice").filter({ hasText: words("ui.why.looking") }).waitFor();
  assert.equal(await v.seq(), before);
  await v.button("ui.spacetime.key").click();
  await noViolationsInBothThemes(v.page, "while looking back, with the signs explained");
  await v.leave();

  check("a reloaded page still has what happened before");
  const won = await v.stream.event("the election", (event) => event.kind === "role" && event["to"] === "leader");
  await v.page.reload();
  await v.page.locator(`pg-events li[data-seq="${won.seq}"]`).waitFor();
  await v.page.locator('pg-spacetime [role="slider"][aria-valuemin="0"]').waitFor();
  await playhead(v).focus();
  await v.press("Home");
  assert.equal(await then(v), 0);
  await v.press("End");
  await looking(v).waitFor({ state: "detached" });
  await v.frame();
  assert.equal(await v.now(), now);

  check("the playhead goes by keys from instant to instant");
  await playhead(v).focus();
  const times = [...new Set(v.stream.events.map(({ at }) => at))].filter((at) => at < now).reverse();
  for (const at of times.slice(0, 3)) {
    await v.press("ArrowLeft");
    assert.equal(await then(v), at);
  }
  await v.press("ArrowRight");
  await v.frame();
  assert.equal(await v.now(), times[1]);
  assert.match((await playhead(v).getAttribute("aria-valuetext")) ?? "", /^\d+(\.\d)? ms$/);
  await v.press("Home");
  await v.frame();
  assert.equal(await v.now(), 0, "what happened before the page was opened is there too");
  await v.server(server, '[data-role="follower"]').waitFor();
  await looking(v).getByRole("button", { name: words("ui.looking.now") }).click();
  await there(v, now);
  await playhead(v).focus();
  await v.press("ArrowLeft", "ArrowLeft", "Enter");
  await there(v, times[1] ?? NaN);
});

/** Waits until the timeline is painted at its present width, and the pointer finds arrows in it, or none. */
async function arrowsAre(v: Visit, wanted: "drawn" | "left out"): Promise<void> {
  await v.page.waitForFunction((areWanted) => {
    const lanes = document.querySelector<HTMLElement>("pg-spacetime .lanes");
    if (!lanes || lanes.querySelector("canvas")?.offsetWidth !== lanes.offsetWidth) return false;
    const { left, right, top, height } = lanes.getBoundingClientRect();
    for (let clientX = left; clientX < right; clientX += 3) {
      lanes.dispatchEvent(new PointerEvent("pointermove", { clientX, clientY: top + height / 4, pointerType: "mouse" }));
      if (lanes.title.includes("AppendEntries")) return areWanted;
    }
    return !areWanted;
  }, wanted === "drawn");
}

test("the timeline opens on the whole run, and keeps its usual zoom after a panel narrows it", async ({ still }) => {
  const v = await still({ viewport: { width: 1366, height: 650 } });
  for (const at of [400_000, 600_000, 800_000, 1_000_000]) {
    await v.act({ do: "seek", at });
    await v.act({ do: "write", key: "x", value: "1" });
  }
  await v.act({ do: "seek", at: 1_100_000 });
  await there(v, 1_100_000);
  await v.open("timeline");
  await arrowsAre(v, "left out");
  await v.button("ui.spacetime.follow").click();
  await arrowsAre(v, "drawn");
  await playhead(v).press("ArrowLeft");
  await then(v);
  await v.open("state");
  await v.page.locator('[data-arrangement~="inspector"]').waitFor();
  await arrowsAre(v, "drawn");
  await v.button("ui.spacetime.fit").click();
  await arrowsAre(v, "left out");
  await v.button("ui.spacetime.follow").click();
  await arrowsAre(v, "drawn");
});

test("a finger drags the playhead and the diagram, and two fingers zoom", async ({ still }) => {
  const v = await still({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
  const { now } = await v.elect();
  await v.open("timeline");
  await playhead(v).tap({ trial: true }); // in sight, and still
  const box = await playhead(v).boundingBox();
  assert.ok(box !== null);
  const finger = await v.context.newCDPSession(v.page);
  const [x, top] = [box.x + box.width / 2, box.y + 8];
  const touch = async (type: "touchStart" | "touchMove" | "touchEnd", y = 0, ...xs: readonly number[]): Promise<void> => {
    await finger.send("Input.dispatchTouchEvent", { type, touchPoints: xs.map((x, id) => ({ x, y, id })) });
  };
  await touch("touchStart", top, x);
  for (const dx of [10, 30, 60, 90]) await touch("touchMove", top, x - dx);
  const past = await then(v);
  assert.ok(past < now);
  await touch("touchEnd");
  await there(v, past);
  await v.button("ui.spacetime.follow").tap();
  await there(v, now);

  check("the diagram is moved by one finger, and zoomed by two");
  const lanes = v.page.locator("pg-spacetime .lanes");
  await lanes.scrollIntoViewIfNeeded();
  const area = await lanes.boundingBox();
  assert.ok(area !== null);
  const buttons = v.page.locator('[data-name="timeline"] :is(.zoom button, [data-closes])');
  const sides = await buttons.evaluateAll((all) => all.flatMap((one) => [one.clientWidth, one.clientHeight]));
  assert.ok(sides.length > 0 && Math.min(...sides) >= 40, `the buttons fit a finger: ${sides}`);
  const follow = v.button("ui.spacetime.follow");
  const left = async (): Promise<number> => {
    await v.frame();
    return (await playhead(v).boundingBox())?.x ?? NaN;
  };
  const [at, middle] = [await left(), area.y + area.height / 2];
  await touch("touchStart", middle, 120);
  for (const x of [130, 145, 160]) await touch("touchMove", middle, x);
  await touch("touchEnd");
  assert.equal(await follow.getAttribute("aria-pressed"), "false", "moved by a finger it no longer follows");
  assert.ok((await left()) > at + 15, "the moment has gone along with the finger");
  assert.equal(await looking(v).count(), 0, "and is the same");

  await v.page.getByRole("button", { name: words("ui.spacetime.fit") }).tap();
  await v.frame();
  const picture = async (): Promise<string> => lanes.locator("canvas").evaluateAll((all) => all.map((one) => (one as HTMLCanvasElement).toDataURL()).join());
  const whole = await picture();
  await touch("touchStart", middle, 150, 200);
  for (const apart of [10, 30, 50]) await touch("touchMove", middle, 150 - apart, 200 + apart);
  await touch("touchEnd");
  await v.frame();
  assert.notEqual(await picture(), whole);
});

test("a sign in the timeline and a row in the list of events lead to their moments", async ({ still }) => {
  const v = await still({}, { panels: ["timeline", "events"] });
  const { server } = await v.elect();
  await v.runTo("an entry on every server", ({ servers }) => servers.every(({ log }) => log.length > 0));
  const won = await v.stream.event("the election", (event) => event.kind === "role" && event["to"] === "leader");
  await v.page.getByRole("button", { name: words("ui.spacetime.fit") }).click();
  const lanes = v.page.locator("pg-spacetime .lanes");
  const box = await lanes.boundingBox();
  const lane = (await v.names()).indexOf(server);
  assert.ok(box !== null);
  const leads = v.page.locator("pg-narration .sentence").filter({ hasText: `${server} wins` });
  const height = (box.height - 42) / 5;
  const position = { x: box.width, y: 22 + (lane + 0.5) * Math.min(44, height) };
  do {
    position.x -= 4;
    assert.ok(position.x > 44, "no sign of the election on the leader's lane");
    await v.page.mouse.move(box.x + position.x, box.y + position.y);
  } while (!(await lanes.getAttribute("title"))?.includes(`${server} wins`));
  await lanes.click({ position });
  await there(v, won.at);
  await leads.waitFor();

  check("the list of events is filtered by kind and server, and leads to each moment");
  const rows = v.page.locator("pg-events li");
  const messages = v.page.getByRole("button", { name: words("ui.group.messages") });
  assert.equal(await rows.filter({ hasText: /sends RequestVote/ }).count(), 0);
  await messages.click();
  await rows.filter({ hasText: /sends RequestVote|RequestVote from/ }).first().waitFor();
  await messages.click();

  const other = (await v.names()).find((name) => name !== server) ?? "";
  await v.page.locator("pg-events select").selectOption(other);
  await rows.filter({ hasText: other }).first().waitFor();
  for (const text of await rows.allTextContents()) assert.ok(text.includes(other), text);

  await rows.filter({ hasText: `${other} votes for ${server}` }).locator("[data-row]").click();
  const vote = await v.stream.event("the vote", (event) => event.kind === "vote" && event.server === other && event["granted"] === true);
  await there(v, vote.at);
  await v.page.locator("pg-narration .sentence").filter({ hasText: `${other} votes for ${server}` }).waitFor();
  await v.page.locator(`pg-events li[data-seq="${vote.seq}"] [aria-current="true"]`).waitFor();

  await v.page.locator("pg-events select").selectOption("");
  await v.page.locator(`pg-events li[data-seq="${vote.seq}"] [data-row]`).focus();
  await v.press("ArrowUp", "Enter");
  const focused = Number(await v.page.evaluate(() => document.activeElement?.closest("li")?.dataset["seq"]));
  assert.ok(focused > vote.seq, "the row above is a later event");
  await there(v, v.stream.events.find(({ seq }) => seq === focused)?.at ?? NaN);
});

/** counted has the page count the frames that it asks for, and what it draws. */
async function counted(page: Page | Frame): Promise<() => Promise<readonly [number, number]>> {
  await page.evaluate(() => {
    const count = (name: string): void => void (document.documentElement.dataset[name] = String(Number(document.documentElement.dataset[name] ?? "0") + 1));
    const real = window.requestAnimationFrame.bind(window);
    window.requestAnimationFrame = (callback) => (count("asked"), real(callback));
    const clear = CanvasRenderingContext2D.prototype.clearRect;
    CanvasRenderingContext2D.prototype.clearRect = function (...box) {
      count("drawn");
      clear.apply(this, box);
    };
    new MutationObserver(() => count("drawn")).observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
  });
  return async () => page.evaluate(() => [Number(document.documentElement.dataset["asked"] ?? "0"), Number(document.documentElement.dataset["drawn"] ?? "0")] as const);
}

async function goesOn(v: Visit): Promise<void> {
  const from = v.stream.events.length;
  await v.stream.until("the cluster to go on", () => (v.stream.events.length >= from + 20 ? true : undefined));
}

/** atRest gives what is counted once it stays the same while the cluster goes on: what was asked for or told before may still come. */
async function atRest<T>(v: Visit, count: () => Promise<T>): Promise<T> {
  let before = await count();
  for (let tries = 0; tries < 5; tries++) {
    await goesOn(v);
    const now = await count();
    if (isDeepStrictEqual(now, before)) return now;
    before = now;
  }
  throw new Error(`it does not come to rest: ${JSON.stringify(before)}`);
}

test("a hidden tab and an embed out of view ask for no frame and draw nothing, until they are shown", async ({ led, program }) => {
  // What a test answers in the program's place seems to Chromium to come from elsewhere than this machine.
  const v = await led({ permissions: ["local-network-access"] }, { panels: debugging });
  await v.leader();
  const countInTab = await counted(v.page);
  const setHidden = (hidden: boolean): Promise<void> =>
    v.page.evaluate((now) => {
      Object.defineProperty(document, "hidden", { configurable: true, get: () => now });
      document.dispatchEvent(new Event("visibilitychange"));
    }, hidden);
  await setHidden(true);
  const [askedWhileHidden] = await atRest(v, countInTab);
  const last = await v.seq();
  await setHidden(false);
  await v.shows(last + 20);
  assert.ok((await countInTab())[0] > askedWhileHidden, "a tab that is shown again draws");

  check("an embed that is scrolled out of view");
  const embedded = v.page.url();
  const host = `${program.url}/lesson`;
  await v.context.route(host, (route) =>
    route.fulfill({
      contentType: "text/html",
      body: `<!doctype html><html lang="en"><title>A lesson</title><main><h1>A lesson</h1><iframe src="${embedded}" title="A cluster" width="1280" height="720"></iframe>${"<p>Much to read.</p>".repeat(200)}</main></html>`,
    }),
  );
  // Nobody may frame a page that is no embed; this is about what any page does in a frame.
  await v.context.route(embedded, async (route) => {
    const response = await route.fetch();
    const policy = response.headers()["content-security-policy"] ?? "";
    await route.fulfill({ response, headers: { ...response.headers(), "content-security-policy": policy.replace("frame-ancestors 'none'", "frame-ancestors 'self'") } });
  });
  await v.page.goto(host);
  const element = v.page.locator("iframe");
  const frame = await (await element.elementHandle())?.contentFrame();
  assert.ok(frame);
  const connected = frame.locator('html[data-connection="open"]');
  await connected.waitFor({ state: "attached" });
  const count = await counted(frame);
  await goesOn(v);
  const [inView] = await count();
  assert.ok(inView > 0, "in view it draws");

  await v.page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
  assert.ok(await element.evaluate((one) => one.getBoundingClientRect().bottom < 0), "it is out of view");
  const before = await atRest(v, count);
  const shown = Number(await frame.locator("html").getAttribute("data-seq"));
  await element.scrollIntoViewIfNeeded();
  await frame.waitForFunction((wanted) => Number(document.documentElement.dataset["seq"]) >= wanted, shown + 20);
  const [asked] = await count();
  assert.ok(asked > before[0]);
});

test("a history of 50,000 events is scrubbed, and shows what was at any moment", async ({ program, visit }) => {
  const { session } = await program.still();
  await session.act({ do: "workload", clients: 5, rate: 100 });
  // Beyond what a page keeps: the oldest is given up, and the rest is there.
  const wanted = 50_000;
  for (let at = 2_000_000; (await session.keyframe()).seq < wanted; at += 2_000_000) await session.act({ do: "seek", at });
  const told = await (await fetch(`${session.url}/events`)).text();
  const events = told.trim().split("\n").slice(0, wanted).map((line) => JSON.parse(line) as Event);
  const end = events.at(-1)?.at ?? 0;
  await session.act({ do: "seek", at: end - 1 });
  const v = await visit(`${session.url}?panels=timeline,state`);
  v.drive(session);
  await v.page.locator('pg-spacetime [role="slider"][aria-valuemin="0"]').waitFor();
  await v.page.getByRole("button", { name: words("ui.spacetime.fit") }).click();
  const box = await v.page.locator("pg-spacetime .lanes").boundingBox();
  assert.ok(box !== null);
  const handle = await playhead(v).boundingBox();
  assert.ok(handle !== null);
  const y = handle.y + 6;
  await v.page.mouse.move(handle.x + handle.width / 2, y);
  await v.page.mouse.down();
  for (const share of [0.8, 0.3, 0.55, 0.12]) {
    await v.page.mouse.move(box.x + 40 + (box.width - 40) * share, y, { steps: 4 });
    const now = await then(v);
    for (const name of await v.names()) {
      const own = events.filter(({ server, at }) => server === name && at <= now);
      const role = own.findLast(({ kind }) => kind === "role")?.["to"] ?? "follower";
      const term = own.findLast(({ kind }) => kind === "term")?.["to"] ?? 0;
      await v.server(name, `[data-role="${String(role)}"][data-term="${String(term)}"]`).waitFor();
      await v.select(name);
      assert.equal(await v.fact("commitIndex"), String(own.findLast(({ kind }) => kind === "commit")?.["index"] ?? 0), `${name} at ${now}`);
    }
  }
  await v.page.mouse.up();
});
