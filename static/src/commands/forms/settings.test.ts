import assert from "node:assert/strict";
import test from "node:test";

import { server, state } from "../../run/fixtures";
import {
  changeOf,
  commandFor,
  dragged,
  numbersOf,
  type Quantity,
  quantities,
  stopOf,
  timeStops,
  typed,
  valuesOf,
} from "./settings";

const cluster = state({
  servers: [server("S1"), server("S2", { options: { heartbeat: 20_000, preVote: true } })],
  network: { latency: 10_000, jitter: 10_000, loss: 0.07, duplicate: 0, reorder: 0 },
  links: [{ from: "S1", to: "S2", latency: 70_000 }],
});
const link = { from: "S1", to: "S2" };

test("a server's and a link's own values override the cluster's, and nobody else's", () => {
  const shown = (name: Quantity, scope = {}) => numbersOf(name, valuesOf(scope, cluster));
  assert.deepEqual(
    [shown("heartbeat"), shown("heartbeat", { server: "S2" }), shown("heartbeat", { server: "S1" })],
    [[50], [20], [50]],
  );
  assert.deepEqual(shown("latency"), [10, 20]);
  assert.deepEqual(shown("latency", { link }), [70, 80]);
  assert.deepEqual(shown("latency", { link: { from: "S2", to: "S1" } }), [10, 20]);
  assert.deepEqual(shown("loss", { link }), [7]);
});

test("a command has only what changes, so a link keeps following the network in the rest", () => {
  const command = (name: Quantity, numbers: number[], scope = {}) =>
    commandFor(changeOf(name, numbers), scope, valuesOf(scope, cluster));
  assert.deepEqual(command("latency", [200, 210], { link }), { do: "network", ...link, latency: 200_000 });
  assert.deepEqual(command("latency", [10, 50]), { do: "network", jitter: 40_000 });
  assert.deepEqual(command("loss", [29]), { do: "network", loss: 0.29 });
  assert.deepEqual(command("electionTimeout", [150, 400], { server: "S2" }), {
    do: "configure",
    server: "S2",
    electionTimeout: [150_000, 400_000],
  });
  assert.equal(command("electionTimeout", [150, 300]), undefined);
  assert.equal(command("loss", [7]), undefined);
});

test("every quantity shows the number that was typed, at both of its bounds", () => {
  for (const name of Object.keys(quantities) as Quantity[]) {
    const { least, most } = quantities[name];
    const values = valuesOf({}, cluster);
    for (const bound of [least, most]) {
      const result = typed(name, numbersOf(name, values), 0, String(bound));
      assert.ok("numbers" in result, name);
      const [low, high = low] = numbersOf(name, { ...values, ...changeOf(name, result.numbers) });
      assert.ok(low === bound && high !== undefined && high >= bound && high <= most, `${name}: ${low} to ${high}`);
    }
    for (const beyond of [least - 0.05, most + 1])
      assert.ok("refusal" in typed(name, [least], 0, String(beyond)), name);
  }
});

test("a handle moves alone until it meets the other, and the lower one then takes the range along", () => {
  assert.deepEqual(dragged("latency", [10, 200], 0, 50), [50, 200]);
  assert.deepEqual(dragged("latency", [100, 200], 0, 5), [5, 200]);
  assert.deepEqual(dragged("latency", [10, 20], 0, 200), [200, 200]);
  assert.deepEqual(dragged("electionTimeout", [150, 300], 0, 250), [250, 300]);
  assert.deepEqual(dragged("electionTimeout", [150, 300], 0, 1000), [1000, 2000]);
  assert.deepEqual(dragged("electionTimeout", [150, 5000], 0, 6000), [6000, 12_000]);
  assert.deepEqual(dragged("electionTimeout", [150, 300], 1, 200), [150, 200]);
  assert.deepEqual(dragged("electionTimeout", [150, 300], 1, 20), [150, 150]);
  assert.deepEqual(dragged("heartbeat", [50], 0, 80), [80]);
});

test("the election timeout stays a range when it is raised in steps", () => {
  for (const start of [
    [150, 300],
    [150, 150],
    [10, 1000],
  ] as const) {
    let numbers: readonly number[] = start;
    for (const stop of timeStops.filter((one) => one > start[0])) {
      numbers = dragged("electionTimeout", numbers, 0, stop);
      const [low, high = 0] = numbers;
      assert.ok(low === stop && high >= 1.2 * stop, `${numbers} from ${start}`);
    }
  }
});

test("both ends of the election timeout can be set to one value on purpose", () => {
  assert.deepEqual(dragged("electionTimeout", [150, 300], 1, 150), [150, 150]);
  assert.deepEqual(dragged("electionTimeout", [150, 150], 0, 150), [150, 150]);
  assert.deepEqual(typed("electionTimeout", [150, 300], 0, "300"), { numbers: [300, 300] });
  assert.deepEqual(typed("electionTimeout", [150, 300], 1, "150"), { numbers: [150, 150] });
});

test("a typed minimum leaves the maximum alone unless it passes it, and a maximum below the minimum is refused", () => {
  assert.deepEqual(typed("electionTimeout", [150, 300], 0, "200"), { numbers: [200, 300] });
  assert.deepEqual(typed("electionTimeout", [150, 300], 0, "20000"), { numbers: [20_000, 40_000] });
  assert.deepEqual(typed("electionTimeout", [150, 300], 1, "100"), { refusal: ["ui.settings.order"] });
});

test("numbers are read as people type them", () => {
  const read = (text: string, name: Quantity = "heartbeat") => {
    const result = typed(name, [50], 0, text);
    return "numbers" in result ? result.numbers[0] : result.refusal[0];
  };
  assert.deepEqual(
    [" 80 ", "８０", "1,500", "1,5", "1。5", "80ms", "2 s"].map((one) => read(one)),
    [80, 80, 1500, 1.5, 1.5, 80, 2000],
  );
  assert.deepEqual([read("5%", "loss"), read("0,125", "loss")], [5, 0.125]);
  for (const text of ["", ".", "fast", "-5", "1e3", "5%", "1.2.3"])
    assert.equal(read(text), "ui.settings.needsNumber", text);
  for (const text of ["", "1.5"]) assert.equal(read(text, "maxBatch"), "ui.settings.needsWhole");
});

test("the scale is logarithmic, has the default times, and puts other times at the nearest stop", () => {
  for (const [i, stop] of timeStops.entries()) assert.ok(Math.abs(10 * Math.log10(stop) - i) < 0.5, `${stop} ms`);
  for (const ms of [10, 20, 50, 150, 300]) assert.equal(timeStops[stopOf(ms)], ms);
  assert.deepEqual(
    [0.1, 210, 60_000].map((ms) => timeStops[stopOf(ms)]),
    [1, 200, 10_000],
  );
});
