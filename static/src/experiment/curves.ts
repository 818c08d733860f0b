// Turns runs into what the plot draws, in the units of its axes.

import type { Definition, Experiment, Group, Result, Run } from "./api";
import { seriesIn } from "./params";

/** A place in the plot, and the run that it stands for. */
export type Spot = Place & { readonly run: Run };

export type Place = { readonly x: number; readonly y: number };

export type Curve = {
  readonly line: readonly Spot[];
  /** Takes the place of the line when the x axis has categories, because nothing lies between them. */
  readonly bars: readonly Spot[];
  /** The medians or chances, which the plot labels with their values. */
  readonly medians: readonly Spot[];
  /** Where the series' symbol is drawn. */
  readonly symbols: readonly Spot[];
  /** The runs that are drawn as dots. */
  readonly dots: readonly Spot[];
  /** All runs that can be clicked. */
  readonly targets: readonly Spot[];
  /** The lower and upper end of each confidence interval, in turn. */
  readonly intervals: readonly Place[];
  /** What the experiment's source measured. */
  readonly published: readonly Place[];
};

export const emptyCurve: Curve = {
  line: [],
  bars: [],
  medians: [],
  symbols: [],
  dots: [],
  targets: [],
  intervals: [],
  published: [],
};

/** A distribution has dots for this many of its slowest runs. Dots for the others would hide the line's dash pattern. */
const tailLength = 20;

/** The distance between neighboring series, as a share of the distance between two settings. It keeps equal results visible. */
const seriesOffset = 0.07;

/** The width of a bar, as a share of the distance between two categories. */
export const barWidth = 0.15;

/** What the shape of the plot depends on. */
export type Layout = Pick<Definition, "settings"> & {
  readonly experiment: Pick<Experiment, "plot" | "series" | "x" | "y" | "published">;
};

export function curvesOf({ experiment, settings = [] }: Layout, result: Result): readonly Curve[] {
  const included = seriesIn(experiment, result.query);
  const distances = settings.slice(1).map((x, i) => x - (settings[i] ?? 0));
  const hasBars = experiment.x.categories !== undefined;
  const spacing = distances.length === 0 ? 0 : (hasBars ? barWidth : seriesOffset) * Math.min(...distances);
  const fastest = Math.min(...result.runs.map(({ value }) => value));
  return experiment.series.map(({ name }, index) => {
    const runs = result.runs.filter((run) => run.series === index);
    const place = included.indexOf(index);
    const groups = result.groups[index] ?? [];
    if (experiment.plot === "cdf") {
      const medians = groups.flatMap(({ median, medianRun }) => {
        const run = result.runs[medianRun];
        return run === undefined || run.censored ? [] : [{ x: median, y: 50, run }];
      });
      const published = experiment.published?.[name]?.map(({ share, value }) => ({ x: value, y: share })) ?? [];
      return { ...distribution(runs, fastest, (place + 1) / (included.length + 1)), medians, published };
    }
    const offset = (place - (included.length - 1) / 2) * spacing;
    // Confidence intervals are wider than dots, and need more room to stay apart.
    if (experiment.plot === "chance") return throughChances(groups, result, 2 * offset);
    const curve = throughMedians(runs, groups, result, offset);
    return hasBars ? { ...curve, line: [], bars: curve.line } : curve;
  });
}

/** The line starts at `left` if no run has finished. `phase`, from 0 to 1, staggers the symbols of different series. */
function distribution(runs: readonly Run[], left: number, phase: number): Curve {
  const finished = runs.filter(({ censored }) => !censored).sort((a, b) => a.value - b.value);
  const line = finished.map((run, rank) => ({ x: run.value, y: (100 * (rank + 1)) / runs.length, run }));
  // Runs that never finished keep the curve below 100% up to the time limit.
  const censored = runs.find((run) => run.censored);
  if (censored !== undefined) line.push({ x: censored.value, y: line[line.length - 1]?.y ?? 0, run: censored });
  const symbols = [0, 1, 2, 3].flatMap((quarter) => line[Math.floor(((quarter + phase) / 4) * line.length)] ?? []);
  const start = finished.length === 0 && censored !== undefined ? [{ x: left, y: 0, run: censored }] : [];
  return { ...emptyCurve, line: [...start, ...line], symbols, dots: line.slice(-tailLength), targets: line };
}

function throughMedians(runs: readonly Run[], groups: readonly Group[], result: Result, offset: number): Curve {
  const line = groups.flatMap(({ x, median, medianRun }) => {
    const run = result.runs[medianRun];
    return run === undefined ? [] : [{ x: x + offset, y: median, run }];
  });
  const dots = runs.map((run) => ({ x: run.x + offset, y: run.value, run }));
  return { ...emptyCurve, line, medians: line, symbols: line, dots, targets: [...line, ...dots] };
}

/** A single run has no place on an axis of chances, so each point stands for its group's worst run. */
function throughChances(groups: readonly Group[], result: Result, offset: number): Curve {
  const line = groups.flatMap(({ x, chance, worstRun }) => {
    const run = result.runs[worstRun];
    return run && chance ? [{ x: x + offset, y: chance.percent, run }] : [];
  });
  const intervals = groups.flatMap(({ x, chance }) =>
    chance ? [chance.low, chance.high].map((y) => ({ x: x + offset, y })) : [],
  );
  return { ...emptyCurve, line, medians: line, symbols: line, targets: line, intervals };
}

/** Returns the worst run of the series that aren't hidden. */
export function worstRun(result: Result, higherIsBetter: boolean, hidden: ReadonlySet<number>): Run | undefined {
  const candidates = result.groups.flatMap((groups, series) =>
    hidden.has(series) ? [] : groups.flatMap((group) => result.runs[group.worstRun] ?? []),
  );
  return candidates.sort((a, b) => (higherIsBetter ? a.value - b.value : b.value - a.value))[0];
}

export type Range = { readonly min: number; readonly max: number; readonly log: boolean };

/** The range of an axis that has no values yet, and therefore no ticks. */
export const unknownRange: Range = { min: 0, max: 1, log: false };

/** An axis is logarithmic if its largest value is more than this many times its smallest. */
const logRatio = 25;

/** Returns the ranges of both axes, such that all spots fit. */
export function rangesOf(
  { experiment: { plot, x, y }, settings = [] }: Layout,
  spots: readonly Place[],
): { readonly x: Range; readonly y: Range } {
  const [xs, ys] = [spots.map((spot) => spot.x), spots.map((spot) => spot.y)];
  const percent = { min: 0, max: 100, log: false };
  if (plot === "cdf") return { x: fromZeroOrLog(xs), y: percent };
  if (x.log && y.log) return { x: logarithmic(xs), y: logarithmic(ys) };
  const categories = x.categories && { min: -0.4, max: x.categories.length - 0.6, log: false };
  return { x: categories ?? around([...settings, ...xs]), y: y.unit === "%" ? percent : fromZero(ys) };
}

function fromZero(values: readonly number[]): Range {
  if (values.length === 0) return unknownRange;
  return { min: 0, max: roundUp(Math.max(1, ...values)), log: false };
}

function fromZeroOrLog(values: readonly number[]): Range {
  const [min, max] = [Math.min(...values), Math.max(...values)];
  if (!(min > 0 && max / min > logRatio)) return fromZero(values);
  return { min: 10 ** Math.floor(Math.log10(min)), max: roundUp(max), log: true };
}

function logarithmic(values: readonly number[]): Range {
  if (values.length === 0) return unknownRange;
  return { min: 0.9 * Math.min(...values), max: roundUp(Math.max(...values)), log: true };
}

function around(values: readonly number[]): Range {
  if (values.length === 0) return unknownRange;
  const [min, max] = [Math.min(...values), Math.max(...values)];
  return { min, max: max > min ? max : min + 1, log: false };
}

/** Rounds coarsely, so that an axis rarely changes while results arrive. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return power * ([1, 1.5, 2, 3, 4, 5, 6, 8].find((factor) => factor * power >= value) ?? 10);
}
