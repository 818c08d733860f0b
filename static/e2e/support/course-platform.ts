// A course platform that runs SCORM packages.

import assert from "node:assert/strict";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame, Page } from "playwright-core";
import { execute, exportWith, scratchPath } from "./exported";
import { StaticHost } from "./static-host";

/** A course platform that has unpacked the package that `export scorm` makes from `args`, with scorm-again as its SCORM runtime.
 * Like Moodle, it has a fixed header, and a frame that doesn't fit below it. */
export async function coursePlatform(...args: readonly string[]): Promise<StaticHost> {
  const [root, archive] = [scratchPath("platform"), scratchPath("course.zip")];
  await exportWith("scorm", ...args, "-o", archive);
  mkdirSync(root);
  await execute("python3", ["-m", "zipfile", "-e", archive, join(root, "content")]);
  cpSync("node_modules/scorm-again/dist/scorm12.min.js", join(root, "runtime.js"));
  writeFileSync(
    join(root, "index.html"),
    `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script src="runtime.js"></script>
    <header style="position:fixed;inset:0 0 auto;height:60px;background:#eee"></header>
    <iframe width="1000" height="680" style="margin:260px 0 100px;border:0"></iframe>`,
  );
  return StaticHost.start(root, { directories: false });
}

type Runtime = {
  loadFromJSON(data: object): void;
  renderCMIToJSONObject(): { cmi: { suspend_data: string; core: Core } };
  on(event: string, listener: () => void): void;
  isTerminated(): boolean;
};
type Core = { lesson_status: string; lesson_location: string; exit: string; score: { raw: string } };
type Platform = { Scorm12API: new (settings: object) => Runtime; API: Runtime; committed: Core };

/** Launches the package for a student with saved data, and returns the lesson's frame. */
export async function launchLesson(page: Page, url: string, saved: object): Promise<Frame> {
  await page.goto(url);
  await page.evaluate(async (cmi) => {
    const platform = window as unknown as Platform;
    platform.API = new platform.Scorm12API({ logLevel: 4 }); // logs each call that violates the standard
    platform.API.loadFromJSON({ cmi });
    platform.API.on("LMSCommit", () => {
      platform.committed = platform.API.renderCMIToJSONObject().cmi.core;
    });
    const manifest = new DOMParser().parseFromString(await (await fetch("content/imsmanifest.xml")).text(), "text/xml");
    const id = manifest.querySelector("organization > item")?.getAttribute("identifierref");
    const launch = manifest.querySelector(`resource[identifier="${id}"]`)?.getAttribute("href");
    document.querySelector("iframe")?.setAttribute("src", `content/${launch}`);
  }, saved);
  const frame = await (await page.frameLocator("iframe").locator("iframe[src]").elementHandle())?.contentFrame();
  assert.ok(frame);
  return frame;
}

/** The status and the score that the lesson last committed. */
export function resultOf(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const { lesson_status, score } = (window as unknown as Platform).committed;
    return [lesson_status, score.raw];
  });
}

/** Closes the lesson, and returns what a platform hands to the student's next session. */
export async function leaveLesson(page: Page): Promise<Record<string, unknown>> {
  await page.evaluate(() => document.querySelector("iframe")?.setAttribute("src", "about:blank"));
  await page.waitForFunction(() => (window as unknown as Platform).API.isTerminated());
  const { suspend_data, core } = await page.evaluate(
    () => (window as unknown as Platform).API.renderCMIToJSONObject().cmi,
  );
  assert.equal(core.exit, "suspend");
  const { lesson_status, lesson_location, score } = core;
  return { suspend_data, core: { entry: "resume", lesson_status, lesson_location, score } };
}
