// The frame of the browser tests: one program for the files of a process that want it alike, one Chromium for all of them, a browser
// context that remembers nothing for each test, and the watch over all of them.

import assert from "node:assert/strict";
import { mkdir } from "node:fs/promises";
import { after } from "node:test";
import type { Browser, BrowserContextOptions } from "playwright-core";
import type { Panel } from "../../src/browser/panels";
import { isShort } from "../../src/testkit/short";
import { noViolationsAtTheEnd } from "./axe";
import type { Lang } from "./catalogue";
import { launch } from "./chromium";
import { Contexts } from "./contexts";
import { isNewKind, isNewPage } from "./news";
import { type Cluster, type Made, Playground } from "./playground";
import type { Wire } from "./proxy";
import { PATIENCE } from "./stream";
import { test as nodeTest } from "./timed";
import { Visit } from "./visit";

const FAILURES = ".tests/failures";

/** Only against a test that would never end: what it waits for has a limit each. */
const LONGEST = 10 * PATIENCE;

/** Which cluster a page shows, and how it gets there. */
export type Shown = Cluster & {
  readonly lang?: Lang;
  /** The panels that the link opens. A new visitor has none, and a narrow window shows only the last one. */
  readonly panels?: readonly Panel[];
  /** The link that only shows. */
  readonly readOnly?: boolean;
  /** The wire between the page and the program; act and runTo go past it. */
  readonly through?: Wire;
};

export type Stage = {
  /** The program under test. */
  readonly program: Playground;
  /** visit opens an address, the program's own unless given, as a new visitor with nothing remembered. */
  readonly visit: (url?: string, options?: BrowserContextOptions) => Promise<Visit>;
  /**
   * still opens a cluster that stands still before its first election, and goes on only as the test says: what the
   * test is about can't be over before the page is there to show it.
   */
  readonly still: (options?: BrowserContextOptions, cluster?: Shown) => Promise<Visit>;
  /** led opens a cluster that has a leader and plays: a visitor's first election is slow, to be read, and few tests are about it. */
  readonly led: (options?: BrowserContextOptions, cluster?: Shown) => Promise<Visit>;
};

export type Setting = {
  /** The program's. */
  readonly flags?: readonly string[];
  /** Whether the browser has to be a whole one: see launch. */
  readonly whole?: boolean;
  /** Whether the page computes for seconds, which makes the optimizing compilers worth their cost. */
  readonly compiles?: boolean;
  /** Whether several browsers meet in one cluster or class: then the program has the race detector, with which it takes five times as long. */
  readonly raced?: boolean;
};

/** The browsers that run, by their settings. */
const browsers = new Map<string, Promise<Browser>>();

/** Their contexts. */
const visitors = new Map<string, Promise<Contexts>>();

/** The programs that run, by their settings: a start costs as much as a test. */
const programs = new Map<string, Promise<Playground>>();

after(async () => {
  // Also if something did not start: the rest would keep this process from ending.
  for (const browser of browsers.values()) await browser.then((one) => one.close(), () => undefined);
  await Promise.all([...programs.values()].map((program) => program.then((one) => one.stop())));
});

/** contextsOf launches a browser for the first tests that need one like it. */
function contextsOf({ whole = false, compiles = false }: Setting): Promise<Contexts> {
  const key = JSON.stringify([whole, compiles]);
  return kept(visitors, key, async () => new Contexts(await kept(browsers, key, () => launch({ whole, compiles }))));
}

/** programOf starts a program for the first tests that need one like it. */
function programOf({ raced = false, flags = [] }: Setting): Promise<Playground> {
  // A test may give commands faster than a person: step after step.
  return kept(programs, JSON.stringify([raced, flags]), () => (raced ? Playground.startRaced : Playground.start)("-commands-per-second", "1000", ...flags));
}

/** kept gives what there is under a key, and makes it if there is nothing yet. */
function kept<K, T>(all: Map<K, Promise<T>>, key: K, make: () => Promise<T>): Promise<T> {
  const one = all.get(key) ?? make();
  all.set(key, one);
  return one;
}

/** suite gives the test function of a file. */
export function suite(setting: Setting = {}): (name: string, body: (stage: Stage) => Promise<void>) => void {
  return (name, body) => {
    nodeTest(name, { timeout: LONGEST }, async () => {
      const [program, contexts] = await Promise.all([programOf(setting), contextsOf(setting)]);
      const visits: Visit[] = [];
      const visit: Stage["visit"] = async (url = program.url, options) => {
        const opened = await Visit.to(contexts, url, program.url, options);
        visits.push(opened);
        return opened;
      };
      const open = async ({ session, viewUrl }: Made, options?: BrowserContextOptions, { lang, panels, readOnly = false, through }: Shown = {}): Promise<Visit> => {
        const { pathname } = new URL(readOnly ? viewUrl : session.url);
        const query = [lang && `lang=${lang}`, panels && `panels=${panels.join()}`].filter(Boolean).join("&");
        const opened = await visit(`${through?.url ?? new URL(program.url).origin}${pathname}${query && `?${query}`}`, options);
        opened.drive(session);
        if (opened.scripted) await opened.loaded();
        return opened;
      };
      const still: Stage["still"] = async (options, shown) => {
        const opened = await open(await program.still(clusterOf(shown)), options, shown);
        await opened.paused();
        await opened.keepPaused();
        return opened;
      };
      const led: Stage["led"] = async (options, shown) => open(await program.led(clusterOf(shown)), options, shown);
      try {
        await body({ program, visit, still, led });
        for (const { watch } of visits) {
          assert.deepEqual(watch.troubles, [], "nothing wrong happened on the page meanwhile");
        }
        // This takes a fifth of the smoke tests' time, and several of them call axe themselves.
        for (const opened of isShort ? [] : visits) {
          await accessible(opened);
        }
        await Promise.all(visits.splice(0).map((opened) => opened.end()));
      } catch (error) {
        await picture(name, visits);
        throw error;
      } finally {
        await Promise.all(visits.map((opened) => opened.close()));
      }
    });
  };
}

function clusterOf({ lang: _lang, panels: _panels, readOnly: _readOnly, through: _through, ...cluster }: Shown = {}): Cluster {
  return cluster;
}

/** accessible has axe look at each kind of page once, as a test has left it, and at its address in the other language. */
async function accessible({ context, scripted }: Visit): Promise<void> {
  if (!scripted) return;
  for (const page of context.pages()) {
    if (!(await isNewKind(page))) continue;
    await noViolationsAtTheEnd(page);
    const other = page.locator("pg-language a, nav a[hreflang]").first();
    if ((await page.locator('html[data-connection="open"]').count()) === 0 || (await other.count()) === 0) continue;
    // What the test has opened on the page is not open at its address.
    if (!(await isNewPage(page))) continue;
    await page.goto(new URL((await other.getAttribute("href")) ?? "", page.url()).href);
    await page.locator('html[data-connection="open"]').waitFor({ state: "attached" });
    if (await isNewKind(page)) await noViolationsAtTheEnd(page, "this theme");
  }
}

/** picture keeps what was on the screen when a test failed, and says where. */
async function picture(name: string, visits: readonly Visit[]): Promise<void> {
  await mkdir(FAILURES, { recursive: true });
  for (const [i, { page, watch }] of visits.entries()) {
    const path = `${FAILURES}/${name.replace(/[^a-z0-9]+/gi, "-")}-${i + 1}.png`;
    await page.screenshot({ path }).then(
      () => console.error(`what was on the screen: static/${path}`),
      (error: unknown) => console.error(`no picture: ${String(error)}`),
    );
    if (watch.troubles.length > 0) {
      console.error("troubles on the page:", watch.troubles);
    }
  }
}
