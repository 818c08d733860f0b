// Exported figures, made by the program under test.

import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Frame, Page } from "playwright-core";

/** S3 leads term 1 until a partition strands it with S4. S1 then wins term 3. */
export const partitioned = {
  version: 1,
  engine: 2,
  seed: 7,
  servers: 5,
  actions: [
    { at: 400_000, do: "write", key: "x", value: "1" },
    {
      at: 600_000,
      do: "partition",
      groups: [
        ["S3", "S4"],
        ["S1", "S2", "S5"],
      ],
    },
    { at: 620_000, do: "write", key: "y", value: "2", to: "S3" },
    { at: 1_100_000, do: "write", key: "z", value: "007", to: "S1" },
  ],
  until: 1_300_000,
};

/** Runs `playground export figure` in a directory, and returns the path of the figure. */
export function exportFigure(dir: string, name: string, scenario: object, ...flags: readonly string[]): string {
  const [source, figure] = [join(dir, `${name}.json`), join(dir, `${name}.html`)];
  writeFileSync(source, JSON.stringify(scenario));
  execFileSync(process.env["PLAYGROUND_PROGRAM"] ?? "", ["export", "figure", source, "-o", figure, ...flags]);
  return figure;
}

/** Presses Next in a story and waits for the chapter's end. Returns false if the story was already over. */
export async function toNextChapter(story: Page | Frame): Promise<boolean> {
  await story.waitForSelector("#player .next");
  if ((await story.locator("#player .next.main").count()) === 0) return false;
  await story.click("#player .next");
  await story.waitForSelector("#player:not([data-playing])");
  return true;
}
