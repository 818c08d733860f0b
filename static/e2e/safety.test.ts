import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import { words } from "./support/catalogue";
import { check } from "./support/check";
import { suite } from "./support/suite";
import type { Stage, Shown } from "./support/suite";
import type { Event } from "./support/stream";
import type { Visit } from "./support/visit";

const test = suite();

const banner = (v: Visit): Locator => v.page.getByTestId("violation");
/** details unfolds what the banner says beyond its one sentence. */
async function details(v: Visit): Promise<Locator> {
  await banner(v).waitFor();
  if ((await banner(v).locator("details[open]").count()) === 0) await banner(v).locator("summary").click();
  return banner(v);
}

/** Two servers ask for votes in the same term, and each votes for the other as well: nobody keeps to one vote a term.
 *  The cluster plays on until that has made two leaders of one term. Something can be done just before the second wins. */
async function twoLeaders(
  still: Stage["still"],
  cluster: Shown,
  beforeTheLast?: (v: Visit) => Promise<void>,
): Promise<readonly [Visit, Event]> {
  const v = await still({}, { servers: 2, seed: 1, ...cluster });
  await v.act({ do: "break", rule: "voteOncePerTerm" });
  await v.act({ do: "timeout", server: "S1" });
  await v.act({ do: "timeout", server: "S2" });
  await v.act({ do: "speed", x: 100 });
  // Two properties of a server alone fall before that, and stop the clock each.
  let fell: Event | undefined;
  for (const property of ["voteOnce", "durableBeforeReply", "electionSafety"]) {
    if (property === "electionSafety") await beforeTheLast?.(v);
    await v.act({ do: "play" });
    fell = await v.stream.event(`a violation of ${property}`, (event) => event["property"] === property);
    await v.paused();
  }
  assert.ok(fell !== undefined);
  return [v, fell];
}

test("a violation stops the clock, and the stage names who contradicts whom", async ({ still }) => {
  const [v, fell] = await twoLeaders(still, { panels: ["timeline"] });
  assert.equal(fell["property"], "electionSafety");
  const { state } = await v.keyframe();
  assert.equal(state.now, fell.at, "the clock stands where the property fell");
  assert.equal(await v.now(), fell.at);
  await banner(v).getByRole("heading", { name: words("property.electionSafety.name") }).waitFor();
  const text = (await banner(v).textContent()) ?? "";
  for (const name of ["S1", "S2"]) assert.ok(text.includes(name), text);
  assert.ok(text.includes(words("ui.violation.term", { term: String(fell["term"]) })), text);
  assert.ok(text.includes(words("rule.voteOncePerTerm.name")), "the broken rule is named");
  assert.ok(((await banner(v).boundingBox())?.height ?? Infinity) <= 72, "the rest is folded away");
  const ringed = await v.page.locator("pg-ring .server .halo").evaluateAll((all) => all.map((halo) => getComputedStyle(halo).strokeWidth));
  assert.deepEqual(ringed, ["4px", "4px"], "both servers are ringed");

  check("both events are shown in the timeline");
  await v.open("rules");
  const property = v.page.locator('[data-property="electionSafety"][data-state="violated"]');
  await property.waitFor();
  await v.page.locator('[data-property="logMatching"][data-state="holds"]').waitFor();
  assert.equal(await v.page.locator("[data-property]").count(), 14);
  const before = await drawing(v);
  await (await details(v)).getByRole("button", { name: words("ui.violation.both") }).click();
  await v.frame();
  assert.notEqual(await drawing(v), before, "the events are ringed");
  assert.equal(await v.now(), fell.at);

  check("the banner leads to both facts, and names the rule that would have prevented the violation");
  const fields = fell["fields"] as Readonly<Record<string, string>>;
  await banner(v).locator(".detail").filter({ hasText: words("contradiction.twoLeaders", fields) }).waitFor();
  const facts = (await details(v)).locator(".both button");
  assert.equal(await facts.count(), 2);
  for (const name of ["S1", "S2"]) await facts.filter({ hasText: name }).first().waitFor();
  await banner(v).locator('[data-rule="voteOncePerTerm"]').filter({ hasText: words("ui.violation.prevents") }).waitFor();
  const earlier = await v.stream.event("the earlier election", ({ seq }) => seq === fell["earlier"]);
  await banner(v).locator(`[data-seq="${earlier.seq}"]`).press("Enter");
  await v.page.locator(`pg-transport[data-now="${earlier.at}"]`).waitFor();
  await banner(v).getByRole("heading", { name: words("property.electionSafety.name") }).waitFor({ state: "detached" });
  await v.page.locator('[data-property="electionSafety"][data-state="holds"]').waitFor();

  check("the property leads back to the violation, and the banner stays when the clock goes on");
  await v.button("ui.looking.now").click();
  await v.page.getByTestId("looking").waitFor({ state: "detached" });
  await v.act({ do: "seek", at: fell.at + 1000 });
  await v.page.locator(`pg-transport[data-now="${fell.at + 1000}"]`).waitFor();
  await property.getByRole("button").press("Enter");
  await v.page.locator(`pg-transport[data-now="${fell.at}"]`).waitFor();
  await v.page.getByTestId("play").click();
  await v.passes(fell.at + 1);
  await v.act({ do: "pause" });
  await banner(v).waitFor();
});

test("a rule that was mended before the fall is named, and when it was broken", async ({ still }) => {
  const [v, fell] = await twoLeaders(still, { lang: "zh" }, async (visit) => visit.act({ do: "mend", rule: "voteOncePerTerm" }));
  const [ground] = fell["grounds"] as readonly { readonly from: number; readonly to: number }[];
  assert.ok(ground !== undefined && ground.from < ground.to && ground.to < fell.at);
  const ms = (micros: number): string => `${Math.round(micros / 100) / 10} ms`;
  const mended = words("ui.violation.mended", { from: ms(ground.from), to: ms(ground.to) }, "zh");
  await (await details(v)).locator('[data-rule="voteOncePerTerm"]').filter({ hasText: words("ui.violation.prevents", {}, "zh") }).filter({ hasText: mended }).waitFor();

  check("the banner leads to all properties, and fits a narrow window");
  await banner(v).getByRole("heading", { name: words("property.electionSafety.name", {}, "zh") }).waitFor();
  await banner(v).getByRole("button", { name: words("ui.violation.all", {}, "zh") }).click();
  await v.page.locator("[data-property]").filter({ hasText: words("property.linearizability.text", {}, "zh") }).waitFor();
  await v.page.setViewportSize({ width: 320, height: 640 });
  await v.frame();
  assert.equal(await v.page.evaluate(() => document.documentElement.scrollWidth), 320);
});

/** drawing is what the diagram's canvas shows. */
async function drawing(v: Visit): Promise<string> {
  return v.page.locator("pg-spacetime .lanes canvas").evaluateAll((all: readonly HTMLCanvasElement[]) => all.map((canvas) => canvas.toDataURL()).join());
}
