// Plays every built-in lesson to its end, and checks each card on the way. Each lesson is played once, and the
// lessons take turns on the screens below. A sample of the cards, which SEED chooses, also has its picture and its
// text checked. A sample of the tasks is also solved unaided. COURSE=all does both for everything on every screen.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import type { BrowserContextOptions } from "playwright-core";
import { pictureProblems } from "./support/card-picture";
import type { Lang } from "./support/catalogue";
import { Learner } from "./support/learner";
import { screens as sizes } from "./support/legible";
import { decksOf, feedbackProblems, solveUnaided } from "./support/lesson-feedback";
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

const { phone, desktop } = sizes;
const isFullRun = process.env["COURSE"] === "all";

/** Picks about one card in 16. */
function isSampled(lesson: string, id: string): boolean {
  const spot = id.split(" ").slice(0, 3).join(" ");
  return createHash("sha256")
    .update(`${process.env["SEED"] ?? 1} ${lesson} ${spot}`)
    .digest("hex")
    .startsWith("0");
}

const screens: readonly (readonly [string, Lang, BrowserContextOptions])[] = [
  ["on a phone", "en", phone],
  ["on a phone", "zh", phone],
  ["on a desktop", "en", desktop],
  ["on a desktop", "zh", desktop],
];

const test = suite();

for (const [i, lesson] of liveLessons().entries()) {
  const chosen = screens.filter((_, turn) => isFullRun || turn === i % screens.length);
  for (const [screen, lang, options] of chosen) {
    test(`the lesson ${lesson} can be played to its end ${screen} (${lang})`, async ({ program, visit }) => {
      const { page } = await visit(`${program.url}/lessons/${lesson}?lang=${lang}`, options);
      const learner = new Learner(page);
      const problems: string[] = [];
      const decks = await decksOf(program.url, lesson);
      const end = await learner.playUntil("summary", async (card) => {
        const { kind, id } = card;
        const deck = decks[card.step] ?? assert.fail(id);
        assert.notEqual(kind, "missed", `following the lesson leads to ${id}`);
        // While the clock runs, messages pass over labels.
        const looksClosely = kind !== "running" && (isFullRun || isSampled(lesson, id));
        const found = [...(looksClosely ? await pictureProblems(page) : []), ...(await learner.layoutProblems())];
        found.push(...(await feedbackProblems(page, deck, card)));
        problems.push(...found.map((problem) => `${id.slice(0, 60)}: ${problem}`));
      });
      assert.deepEqual(problems, []);
      assert.equal(end.tone, isChallenge(lesson) ? "" : "done", "a solution completes a lesson, but not a challenge");
    });

    if (!isFullRun && !isSampled(lesson, "tasks")) continue;
    test(`the lesson ${lesson} answers every move of its tasks ${screen} (${lang})`, async ({ program, visit }) => {
      for (const [step, deck] of Object.entries(await decksOf(program.url, lesson))) {
        if (deck.solution === undefined) continue;
        const { page } = await visit(`${program.url}/lessons/${lesson}?step=${step}&lang=${lang}`, options);
        await solveUnaided(page, deck);
        await page.close();
      }
    });
  }
}

function isChallenge(lesson: string): boolean {
  return readdirSync("../lesson/challenges").some((folder) => folder.replace(/^\d+-/, "") === lesson);
}
