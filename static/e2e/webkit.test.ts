import assert from "node:assert/strict";
import { Playground } from "./support/playground";
import { painted, readable } from "./support/readable";
import { test } from "./support/timed";
import { inWebKit } from "./support/webkit";

const skip = process.platform !== "linux" && "WebKitGTK runs only on Linux";

test("WebKit draws a cluster, shows a new leader after a crash, opens a lesson, and runs a learner's code", {
  skip,
}, async (t) => {
  const program = await Playground.start();
  t.after(() => program.stop());
  const { session } = await program.led();
  await session.act({ do: "speed", x: 1 });
  await inWebKit(async (driver) => {
    const find = (css: string) => driver.findElement({ css });
    await driver.get(session.url);
    await find('html[data-connection="open"] pg-ring [data-role="leader"]');
    await driver.executeScript(
      "window.errors = []; onerror = onunhandledrejection = (e) => errors.push(String(e.reason ?? e))",
    );
    readable(await driver.executeScript(painted), 5);
    await find('pg-next [data-step="crash"]').click();
    await find('pg-ring [data-status="crashed"]');
    await find('pg-ring [data-role="leader"][data-status="up"]');
    assert.deepEqual(await driver.executeScript("return errors"), []);
    await driver.get(`${program.url}/lessons/election`);
    await find('html[data-connection="open"] [data-in-place] pg-player[data-spot] .main');
    await driver.get(`${program.url}/build`);
    await find("pg-build-run .call");
    await driver.get(`${program.url}/ranges`);
    await find(".machine").click();
    await find(".menu .item").click();
    await find('[data-server="down"]');
  });
});
