// What of a chart is in sight, in pixels. As much as an eye can tell apart and no more: however long the
// run, a picture has a bounded number of things in it.

import type { Micros } from "../../wire/protocol";
import type { Arrow, Bar, Call, Chart, Mark } from "./chart";
import { type Axis, type Fold, trueScale } from "./folds";
import { ticks, xOf } from "./scale";
import type { Scale } from "./scale";

/** With a true scale, heartbeats are faint arrows. Otherwise they are left out, and idle time is folded. */
export type Timing = "true" | "folded";

export type Size = { readonly width: number; readonly height: number };

export type Lane = { readonly name: string; readonly y: number; readonly kind: "server" | "client" };

export type DrawnBar = { readonly bar: Bar; readonly y: number; readonly x1: number; readonly x2: number; readonly newTerm: boolean };

export type DrawnArrow = {
  readonly arrow: Arrow;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  readonly faint: boolean;
};

/** A mark without a lane stands above them all. */
/** `more` counts the changes of the network that are too close to this one for a mark of their own. */
export type DrawnMark = { readonly mark: Mark; readonly x: number; readonly y: number; readonly more?: number };

export type DrawnCall = {
  readonly call: Call;
  readonly y: number;
  readonly x1: number;
  readonly x2: number;
  readonly point?: number;
};

export type Picture = {
  readonly size: Size;
  readonly left: number;
  readonly width: number;
  readonly axis: Axis;
  /** How wide a message's flight is on average. */
  readonly hop: number;
  readonly servers: number;
  readonly bands: readonly { readonly fold: Fold; readonly x1: number; readonly x2: number }[];
  readonly lanes: readonly Lane[];
  readonly bars: readonly DrawnBar[];
  readonly arrows: readonly DrawnArrow[];
  readonly marks: readonly DrawnMark[];
  readonly calls: readonly DrawnCall[];
  readonly ticks: readonly { readonly x: number; readonly at: Micros }[];
  /** What a tick's label shows: the time between two. */
  readonly step: Micros;
  /** Whether there are more messages in sight than can be told apart, so that some are left out. */
  readonly crowded: boolean;
};

/** Room for the lanes' names, left of all time. */
export const gutter = 40;

/** Room for what happens to the whole cluster, above the lanes. */
export const head = 22;

/** Room for the times, below. */
export const foot = 20;

/** Lanes are no closer than this; where there is no room, the diagram is higher than its window. */
export const closestLanes = 19;

/** More arrows than this are a hatching. */
const mostArrows = 1200;

/** Marks on one lane nearer than this hide each other: the weightier stays. */
const markReach = 9;

/** heightOf is the height that a chart needs at least. */
export function heightOf({ servers, clients }: Pick<Chart, "servers" | "clients">): number {
  return head + foot + closestLanes * (servers.length + clients.length);
}

/** The left half of a tick's label must be right of the lanes' names, or "700 ms" would read "0 ms". */
export const firstTick = gutter + 24;

/** Ticks are about this far apart, and a band's duration counts as one. */
const tickDistance = 86;

/** picture draws what is known up to an instant: what still lasts ends there, or so many µs of the scale `beyond`. */
export function picture(chart: Chart, scale: Scale, size: Size, timing: Timing, known: Micros, beyond = 0): Picture {
  const left = gutter;
  const width = Math.max(1, size.width - gutter);
  const folded = timing === "folded" ? chart.folds.axis(known) : undefined;
  const axis = folded ?? trueScale;
  const place = (position: number): number => xOf(scale, left, width, position);
  const x = (at: Micros): number => place(axis.position(at));
  const lanes = lanesOf(chart, size.height);
  const y = new Map(lanes.map((lane) => [lane.name, lane.y]));
  const [start, end] = [axis.instant(scale.start), axis.instant(scale.start + scale.span)];
  const { arrows, crowded } = arrowsOf(chart, start, end, timing, x, y);
  const folds = folded?.between(scale.start, scale.start + scale.span) ?? [];
  const bands = folds.map((fold) => ({ fold, x1: place(fold.from), x2: place(fold.to) }));
  const { step, at } = ticks(scale, width, tickDistance);
  const last = Math.min(end, known + beyond);
  return {
    ...{ size, left, width, axis, bands, lanes, arrows, crowded, step },
    hop: (chart.folds.hop * width) / scale.span,
    servers: chart.servers.length,
    bars: barsOf(chart, start, last, x, y),
    marks: marksOf(chart, start, end, timing, x, y),
    calls: callsOf(chart, start, last, x, y),
    ticks: (folded ? burstTicks(bands, [start, Math.min(end, known)], step, x) : at.map((instant) => ({ x: x(instant), at: instant })))
      .filter((tick) => tick.at === 0 || tick.x >= firstTick),
  };
}

/** The round instants in each burst that keep clear of the bands' durations and of each other. */
function burstTicks(bands: Picture["bands"], [start, end]: readonly [Micros, Micros], step: Micros, x: X): Picture["ticks"] {
  const edges = [start, ...bands.flatMap(({ fold }) => [fold.bandStart, fold.bandEnd]), end];
  const clear = tickDistance / 2;
  const found: { x: number; at: Micros }[] = [];
  for (let i = 0; i < edges.length; i += 2) {
    const [from = 0, to = 0] = edges.slice(i);
    for (let at = Math.max(0, Math.ceil(from / step)) * step; at <= to; at += step)
      if (bands.every(({ x1, x2 }) => x(at) < x1 - clear || x(at) > x2 + clear)) found.push({ x: x(at), at });
  }
  return found;
}

type X = (at: Micros) => number;
type Y = ReadonlyMap<string, number>;

function lanesOf({ servers, clients }: Chart, height: number): readonly Lane[] {
  const names = [...servers.map((name) => ({ name, kind: "server" as const })), ...clients.map((name) => ({ name, kind: "client" as const }))];
  const apart = Math.max(closestLanes, Math.min(44, (height - head - foot) / Math.max(1, names.length)));
  return names.map((lane, i) => ({ ...lane, y: Math.round(head + (i + 0.5) * apart) }));
}

function barsOf(chart: Chart, start: Micros, end: Micros, x: X, y: Y): readonly DrawnBar[] {
  const drawn: DrawnBar[] = [];
  for (const [server, bars] of chart.bars) {
    let before: Bar | undefined;
    bars.visit(start, end, (bar) => {
      drawn.push({ bar, y: y.get(server) ?? 0, x1: x(Math.max(bar.start, start)), x2: x(Math.min(bar.end, end)), newTerm: bar.start >= start && bar.term !== before?.term });
      before = bar;
    });
  }
  return drawn;
}

function arrowsOf(chart: Chart, start: Micros, end: Micros, timing: Timing, x: X, y: Y): Pick<Picture, "arrows" | "crowded"> {
  const found: Arrow[] = [];
  chart.talk.visit(start, end, (arrow) => void ((arrow.fan || timing === "true") && found.push(arrow)));
  const beats: Arrow[] = [];
  let crowded = found.length > mostArrows;
  if (timing === "true" && !crowded) {
    const room = mostArrows - found.length;
    chart.beats.visit(start, end, (arrow) => {
      beats.push(arrow);
      return beats.length <= room;
    });
    crowded = beats.length > room;
  }
  const draw = (arrow: Arrow, faint: boolean): DrawnArrow => {
    const [from, to] = [y.get(arrow.from) ?? 0, y.get(arrow.to) ?? 0];
    const arrival = arrow.fate === "held" ? arrow.start : arrow.end;
    return { arrow, x1: x(arrow.start), y1: from, x2: x(arrival), y2: arrow.fate === "held" ? from : from + (to - from) * arrow.part, faint };
  };
  const shown = crowded && beats.length > 0 ? [] : beats;
  return {
    arrows: [...shown.map((arrow) => draw(arrow, true)), ...thinned(found).map((arrow) => draw(arrow, false))],
    crowded,
  };
}

/** thinned leaves every so many-th, if there are too many. */
function thinned(arrows: readonly Arrow[]): readonly Arrow[] {
  const every = Math.ceil(arrows.length / mostArrows);
  return every <= 1 ? arrows : arrows.filter((_, i) => i % every === 0);
}

function marksOf(chart: Chart, start: Micros, end: Micros, timing: Timing, x: X, y: Y): readonly DrawnMark[] {
  const drawn: DrawnMark[] = [];
  const last = new Map<string, number>();
  chart.marks.visit(start, end, (mark) => {
    if (timing === "folded" && (mark.kind === "learned" || (mark.kind === "commit" && !mark.writes))) return;
    const lane = mark.lane ?? "";
    const here: DrawnMark = { mark, x: x(mark.start), y: y.get(lane) ?? head / 2 };
    const i = last.get(lane);
    const before = i === undefined ? undefined : drawn[i];
    if (i === undefined || before === undefined || here.x - before.x >= markReach) {
      last.set(lane, drawn.push(here) - 1);
    } else if (mark.kind === "network" && before.mark.kind === "network") {
      drawn[i] = { ...before, more: (before.more ?? 0) + 1 };
    } else if (mark.writes || mark.kind === "wipe" || (mark.weight > before.mark.weight && !before.mark.writes)) {
      drawn[i] = here;
    }
  });
  return drawn;
}

function callsOf(chart: Chart, start: Micros, end: Micros, x: X, y: Y): readonly DrawnCall[] {
  const drawn: DrawnCall[] = [];
  chart.calls.visit(start, end, (call) => {
    const point = call.point === undefined ? {} : { point: x(call.point.at) };
    drawn.push({ call, y: y.get(call.client) ?? 0, x1: x(call.start), x2: x(Math.min(call.end, end)), ...point });
  });
  const crowd = Math.ceil(drawn.length / mostArrows);
  return crowd <= 1 ? drawn : drawn.filter((_, i) => i % crowd === 0);
}
