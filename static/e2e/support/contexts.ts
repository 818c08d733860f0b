// Browser contexts that the tests of a file use one after the other: a new one costs more than most tests do.

import type { Browser, BrowserContext, BrowserContextOptions, Page } from "playwright-core";
import { PATIENCE } from "./stream";

const viewport = { width: 1440, height: 900 };

/** What passes between two drawings of a page, in ms. FRAME=400 finds tests that do not wait for what they look at. */
const frame = Number(process.env["FRAME"] ?? 50);

/** Contexts in which a test has changed what can't be changed back. */
const changed = new WeakSet<BrowserContext>();

/** Marks the context as changed when a test calls one of these methods. Their effect would outlive the test, and break a later one. */
function watchCalls<T extends object>(context: BrowserContext, target: T, ...methods: (keyof T)[]): void {
  for (const name of methods) {
    const method = target[name] as (...args: unknown[]) => unknown;
    Reflect.set(target, name, (...args: unknown[]) => {
      changed.add(context);
      return method.apply(target, args);
    });
  }
}

/** Creates a context with the tests' timeout and frame rate. */
export async function newContext(browser: Browser, options: BrowserContextOptions): Promise<BrowserContext> {
  const context = await browser.newContext(options);
  context.setDefaultTimeout(PATIENCE);
  await context.addInitScript(drawsSeldom, frame);
  return context;
}

export class Contexts {
  readonly #browser: Browser;
  /** Pages of contexts that nobody uses now, by the options that the contexts were made with. */
  readonly #free = new Map<string, Page[]>();

  constructor(browser: Browser) {
    this.#browser = browser;
  }

  /** page gives an empty page whose context remembers nothing. */
  async page(options: BrowserContextOptions = {}): Promise<Page> {
    const free = this.#free.get(JSON.stringify(options))?.pop();
    if (free !== undefined) return free;
    const context = await newContext(this.#browser, { viewport, locale: "en-GB", ...options });
    const page = await context.newPage();
    watchCalls(context, context, "addInitScript", "setOffline");
    watchCalls(context, context.clock, "install", "setFixedTime", "setSystemTime");
    watchCalls(context, page, "addInitScript");
    return page;
  }

  /** giveBack takes a page that is no longer used, for the next test with the same options; what can't be made as new is closed. */
  async giveBack(page: Page, options: BrowserContextOptions = {}): Promise<void> {
    const context = page.context();
    if (page.isClosed() || context.pages().length !== 1 || options.javaScriptEnabled === false || changed.has(context) || !(await forgets(page))) return context.close();
    await Promise.all([context.unrouteAll(), page.unrouteAll()]);
    await page.goto("about:blank");
    await Promise.all([context.clearCookies(), context.clearPermissions()]);
    await page.emulateMedia({ media: null, colorScheme: options.colorScheme ?? null, reducedMotion: options.reducedMotion ?? null, forcedColors: options.forcedColors ?? null });
    await page.setViewportSize(options.viewport ?? viewport);
    const key = JSON.stringify(options);
    this.#free.set(key, [...(this.#free.get(key) ?? []), page]);
  }
}

/**
 * drawsSeldom has a page draw now and then only: a cluster that plays would take half a core. What is drawn after a rest is drawn
 * at once, and in the order in which it was asked for. It runs in the page, before its scripts.
 */
function drawsSeldom(frame: number): void {
  const next = window.requestAnimationFrame.bind(window);
  let last = -Infinity;
  let ids = 0;
  let asked = new Map<number, FrameRequestCallback>();
  let due = asked;
  const draw = (now: number): void => {
    last = now;
    due = asked;
    asked = new Map();
    // What a callback cancels is no longer there when it would be its turn.
    for (const callback of due.values()) {
      try {
        callback(now);
      } catch (error) {
        reportError(error);
      }
    }
  };
  window.requestAnimationFrame = (callback) => {
    if (asked.size === 0) setTimeout(() => next(draw), last + frame - performance.now());
    asked.set(++ids, callback);
    return ids;
  };
  window.cancelAnimationFrame = (id) => void (asked.delete(id) || due.delete(id));
}

/** forgets has a page's site forget what it has stored, and tells whether it could. */
async function forgets(page: Page): Promise<boolean> {
  return page
    .evaluate(() => {
      localStorage.clear();
      sessionStorage.clear();
      return true;
    })
    .catch(() => false);
}
