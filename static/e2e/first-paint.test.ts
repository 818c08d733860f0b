import assert from "node:assert/strict";

import type { Page } from "playwright-core";

import { suite } from "./support/suite";

const test = suite({ quiet: true });

const sizes = [
  { width: 1440, height: 900 },
  { width: 1024, height: 600 },
  { width: 360, height: 640 },
];

/** The center and the radius of each disc. */
function discs(page: Page, selector: string): Promise<number[][]> {
  return page.locator(selector).evaluateAll((all: SVGCircleElement[]) =>
    all.map((disc) => {
      const { x, y, width, height } = disc.getBoundingClientRect();
      return [x + width / 2, y + height / 2, width / 2];
    }),
  );
}

for (const servers of [3, 5, 9]) {
  test(`none of ${servers} servers moves when the script takes over`, async ({ program, visit }) => {
    const { session } = await program.still({ servers });
    const before = await visit(`${program.url}/privacy`);
    before.watch.expect(/Failed to load resource: net::ERR_FAILED/);
    await before.page.route("**/app.js", async (route) => route.abort());
    await before.page.goto(session.url);
    const after = await visit(session.url);
    await after.paused();
    for (const size of sizes) {
      await Promise.all([before, after].map(({ page }) => page.setViewportSize(size)));
      await after.page.waitForFunction(() => {
        const ring = document.querySelector<SVGSVGElement>("pg-ring svg.ring");
        const [box, { width = 0, height = 1 } = {}] = [ring?.getBoundingClientRect(), ring?.viewBox.baseVal];
        return box !== undefined && Math.abs(box.width / box.height - width / height) < 0.002;
      });
      const painted = await discs(before.page, ".first-paint circle:not(.rim)");
      const live = await discs(after.page, "pg-ring .servers .disc");
      assert.equal(painted.length, servers);
      const shift = Math.max(...painted.flatMap((one, i) => one.map((x, j) => Math.abs(x - (live[i]?.[j] ?? 0)))));
      assert.ok(shift <= 2, `at ${size.width} by ${size.height}, a server moves by ${shift} px`);
    }
  });
}
