// Plays every built-in lesson to its end, and checks each card on the way. Each lesson is played once, and the
// lessons take turns on the screens below. COURSE=all plays every lesson on every screen.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import type { BrowserContextOptions } from "playwright-core";
import type { Lang } from "./support/catalogue";
import { Learner } from "./support/learner";
import { suite } from "./support/suite";

/** The lessons that run on a live cluster. A lesson about a trace needs a learner who can read one: see lessons.test.ts. */
function liveLessons(): readonly string[] {
  return ["course", "challenges", "outages", "rules"].flatMap((section) =>
    readdirSync(`../lesson/${section}`, { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .filter(({ name }) => !/^trace:/m.test(readFileSync(`../lesson/${section}/${name}/lesson.yaml`, "utf8")))
      .map(({ name }) => name.replace(/^\d+-/, "")),
  );
}

const desktop: BrowserContextOptions = { viewport: { width: 1440, height: 900 } };
const phone: BrowserContextOptions = { viewport: { width: 360, height: 640 }, hasTouch: true };

const screens: readonly (readonly [string, Lang, BrowserContextOptions])[] = [
  ["on a phone", "en", phone],
  ["on a phone", "zh", phone],
  ["on a desktop", "en", desktop],
  ["on a desktop", "zh", desktop],
];

const test = suite({ quiet: true });

for (const [i, lesson] of liveLessons().entries()) {
  const chosen = screens.filter((_, turn) => process.env["COURSE"] === "all" || turn === i % screens.length);
  for (const [screen, lang, options] of chosen) {
    test(`the lesson ${lesson} can be played to its end ${screen} (${lang})`, async ({ program, visit }) => {
      const { page } = await visit(`${program.url}/lessons/${lesson}?lang=${lang}`, options);
      const learner = new Learner(page);
      const problems: string[] = [];
      const end = await learner.playUntil("summary", async ({ kind, id }) => {
        assert.ok(kind !== "missed" && kind !== "stalled", `following the lesson leads to ${id}`);
        problems.push(...(await learner.layoutProblems()).map((problem) => `${id.slice(0, 60)}: ${problem}`));
      });
      assert.deepEqual(problems, []);
      assert.equal(end.tone, isChallenge(lesson) ? "" : "done", "a solution completes a lesson, but not a challenge");
    });
  }
}

function isChallenge(lesson: string): boolean {
  return readdirSync("../lesson/challenges").some((folder) => folder.replace(/^\d+-/, "") === lesson);
}
