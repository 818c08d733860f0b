import assert from "node:assert/strict";
import test from "node:test";
import type { Result } from "./api";
import { curvesOf, type Layout, rangesOf, worstRun } from "./curves";

const series = [
  { name: "a", label: "A" },
  { name: "b", label: "B" },
];
const cdf: Layout = { experiment: { plot: "cdf", series, x: { label: "", unit: "ms" }, y: { label: "", unit: "%" } } };

/** Runs alternate between the two series. A value of 10,000 is censored. */
function resultOf(values: readonly number[], worst: readonly number[] = []): Result {
  const runs = values.map((value, run) => ({ run, series: run % 2, x: 0, value, censored: value === 10_000 }));
  const groups = worst.map((run) => [{ setting: 0, x: 0, runs: 1, median: 0, medianRun: run, worstRun: run }]);
  return { query: "", runs, total: runs.length, groups, sentence: "" };
}

test("unfinished runs keep a distribution below 100%", () => {
  const curves = curvesOf(cdf, resultOf([300, 10_000, 200, 10_000, 10_000, 10_000, 250, 10_000]));
  assert.deepEqual(
    curves.map(({ line }) => line.map(({ x, y, run }) => `${x} ${y}% #${run.run}`)),
    [
      ["200 25% #2", "250 50% #6", "300 75% #0", "10000 75% #4"],
      ["200 0% #1", "10000 0% #1"],
    ],
  );
});

test("an axis is logarithmic only if its values are far apart", () => {
  const xRange = (...values: number[]) =>
    rangesOf(
      cdf,
      curvesOf(cdf, resultOf(values)).flatMap(({ line }) => line),
    ).x;
  assert.deepEqual(xRange(160, 720), { min: 0, max: 800, log: false });
  assert.deepEqual(xRange(160, 7200), { min: 100, max: 8000, log: true });
  assert.deepEqual(xRange(0, 7200), { min: 0, max: 8000, log: false });
});

test("a distribution marks its median, unless the median run never finished", () => {
  const { runs, ...rest } = resultOf([200, 10_000]);
  const groups = runs.map(({ run, value }) => [
    { setting: 0, x: 0, runs: 1, median: value, medianRun: run, worstRun: run },
  ]);
  const medians = curvesOf(cdf, { ...rest, runs, groups }).map((curve) => curve.medians.map(({ x, y }) => [x, y]));
  assert.deepEqual(medians, [[[200, 50]], []]);
});

test("categories get bars, and numbers get a line", () => {
  const shape = (x: Layout["experiment"]["x"]) => {
    const layout: Layout = { experiment: { ...cdf.experiment, plot: "curve", x }, settings: [0, 1] };
    return curvesOf(layout, resultOf([90, 40], [0, 1])).map(({ line, bars }) => [line.length, bars.length])[0];
  };
  assert.deepEqual(shape({ label: "", unit: "" }), [1, 0]);
  assert.deepEqual(shape({ label: "", unit: "", categories: ["here", "there"] }), [0, 1]);
});

test("the worst run depends on what is measured and on which series are shown", () => {
  const result = resultOf([90, 40], [0, 1]);
  assert.equal(worstRun(result, false, new Set())?.run, 0);
  assert.equal(worstRun(result, true, new Set())?.run, 1);
  assert.equal(worstRun(result, true, new Set([1]))?.run, 0);
  assert.equal(worstRun(result, true, new Set([0, 1])), undefined);
});

test("a distribution carries the values that its source published", () => {
  const layout: Layout = { experiment: { ...cdf.experiment, published: { b: [{ share: 50, value: 287 }] } } };
  const marks = curvesOf(layout, resultOf([200, 300])).map(({ published }) => published);
  assert.deepEqual(marks, [[], [{ x: 287, y: 50 }]]);
});

test("a curve can ask for logarithmic axes", () => {
  const axis = { label: "", unit: "", log: true };
  const layout: Layout = { experiment: { ...cdf.experiment, plot: "curve", x: axis, y: axis } };
  const places = [10, 1600].map((x) => ({ x, y: 2 * x }));
  assert.deepEqual(rangesOf(layout, places), {
    x: { min: 9, max: 2000, log: true },
    y: { min: 18, max: 4000, log: true },
  });
});

test("a plot of chances draws shares with their intervals, and no single runs", () => {
  const chance = { percent: 50, low: 9, high: 91 };
  const groups = [[{ setting: 12, x: 12, runs: 2, median: 0, medianRun: 0, worstRun: 2, chance }]];
  const result = { ...resultOf([0, 0, 4]), groups };
  const [curve] = curvesOf({ experiment: { ...cdf.experiment, plot: "chance" } }, result);
  assert.deepEqual(curve?.targets, [{ x: 12, y: 50, run: result.runs[2] }]);
  assert.deepEqual(
    curve?.intervals.map(({ y }) => y),
    [9, 91],
  );
  assert.deepEqual(curve?.dots, []);
});
