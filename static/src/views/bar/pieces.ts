// The three rows of the playback bar: faults, leaders and requests. Each piece takes its longest name that fits, or none.
// A name starts at its instant, and never moves to find room. No DOM: a summary in, pieces out.

import type { Micros } from "../../wire/protocol";
import type { Mark } from "../spacetime/chart";
import type { Writer } from "../spacetime/wordings";
import type { Phase } from "./phase";
import { faultName, leadershipName, type Named, noteName, oldLeaderName, requestName } from "./piece-names";
import type { Request } from "./request";
import type { Stretch, Summary } from "./summary";

/** In pixels. A bar that hasn't ended has no right edge, and a point has no width. */
type Placed = Named & { readonly left: number; right: number | undefined };

export type Piece = Placed & { readonly text: string };

/** `x` places an instant. `end` is where the run has got to, and `width` where the bar ends. */
export type Frame = { readonly x: (at: Micros) => number; readonly end: number; readonly width: number };

type Namer = (phase: Phase | undefined, before: Phase | undefined) => Named | undefined;

/** The space that a name needs on a bar, after a tick, and on its own. */
const margins = { bar: 6, tick: 9, alone: 5 };

/** The playhead covers this much of a bar that goes on. */
const knob = 7;

/** The last name above or below the bar may reach this far beyond its end. track.css leaves that much unclipped. */
const overhang = 84;

/** An old leader's strip is left out if it's shorter, as when the votes for its successor are still in flight. */
const shortestStrip = 8;

/** A newcomer is in a story that hasn't explained rules or properties yet. */
export function piecesOf(summary: Summary, frame: Frame, writer: Writer, isForNewcomer = false): Piece[] {
  const { x, end } = frame;
  const { words } = writer;
  const stretches = lastOfEachPixel(summary.stretches, ({ at }) => x(at));
  const bars = (name: Namer): Placed[] => barsOf(stretches, name, x);
  const marks = isForNewcomer ? summary.notes.filter((mark) => !isAboutRules(mark)) : summary.notes;
  const notes = marks.map((mark) => ({ mark, left: x(mark.start) }));
  const ticks = onePerPixel(notes).map(({ mark, left }) => point(noteName(mark, words), left));
  const faults = bars((phase, before) => faultName(phase, before, words));
  const leaders = bars((phase) => leadershipName(phase, words));
  const strips = bars((phase) => oldLeaderName(phase, words));
  return [
    ...faultRow(faults, ticks, frame, writer),
    ...leaders.map((one) => fit(one, (one.right ?? end - knob) - one.left - margins.bar, writer)),
    ...strips.filter(({ left, right = Infinity }) => right - left > shortestStrip).map((one) => ({ ...one, text: "" })),
    ...requestRow(summary.requests, frame, writer),
  ];
}

/** A part of the run that lies beyond all that the page has seen. */
export function tailOf(left: number, right: number, writer: Writer): Piece {
  return fit({ ...leadershipName(undefined, writer.words), left, right }, right - left - margins.bar, writer);
}

/** A fault's bar keeps its own name. A tick is named only where it can't be taken for that name. */
function faultRow(faults: readonly Placed[], ticks: readonly Placed[], { width }: Frame, writer: Writer): Piece[] {
  const limit = width + overhang;
  const bars = faults.map((one) => fit(one, (one.right ?? limit) - one.left - margins.bar, writer));
  const named = ticks.map((tick, i) => {
    const under = bars.find(({ left, right = Infinity }) => left <= tick.left && tick.left < right);
    const isInTheWay =
      under && (under.text === "" || tick.left < under.left + writer.widthOf(under.text) + margins.bar);
    const nextBar = bars.find(({ left }) => left > tick.left);
    const next = Math.min(ticks[i + 1]?.left ?? limit, nextBar?.left ?? limit);
    return fit(tick, isInTheWay ? 0 : next - tick.left - margins.tick, writer);
  });
  return [...bars, ...named.filter(({ look, text }) => look !== "note" || text !== "")];
}

function requestRow(requests: readonly Request[], { x, width }: Frame, writer: Writer): Piece[] {
  const entries = requests.flatMap(({ at, text, outcome, isLate }) => {
    if (outcome === undefined || !isLate) return { left: x(at), text, outcome };
    return [
      { left: x(at), text, outcome: undefined },
      { left: x(outcome.at), text, outcome },
    ];
  });
  const shown = lastOfEachPixel(entries.sort(byLeft), ({ left }) => left);
  return shown.map(({ left, text, outcome }, i) => {
    const next = shown[i + 1]?.left ?? width + overhang + margins.alone;
    return fit(point(requestName(text, outcome, writer.words), left), next - left - margins.alone, writer);
  });
}

/** Neighbors with the same name are one bar. */
function barsOf(stretches: readonly Stretch[], name: Namer, x: Frame["x"]): Placed[] {
  const bars: Placed[] = [];
  let open: Placed | undefined;
  for (const [i, { at, phase }] of stretches.entries()) {
    const named = name(phase, stretches[i - 1]?.phase);
    if (named?.names[0] === open?.names[0]) continue;
    const left = x(at);
    if (open) open.right = left;
    open = named && { ...named, left, right: undefined };
    if (open) bars.push(open);
  }
  return bars;
}

function point(named: Named, left: number): Placed {
  return { ...named, left, right: left };
}

function fit(placed: Placed, room: number, { widthOf }: Writer): Piece {
  return { ...placed, text: placed.names.find((name) => widthOf(name) <= room) ?? "" };
}

function isAboutRules({ kind, event }: Mark): boolean {
  return kind === "violation" || event.kind === "ruleSet";
}

function byLeft(a: { readonly left: number }, b: { readonly left: number }): number {
  return a.left - b.left;
}

// However long the run is, a row has at most one piece for each pixel.

function lastOfEachPixel<T>(items: readonly T[], leftOf: (item: T) => number): T[] {
  const pixels = items.map((item) => Math.floor(leftOf(item)));
  return items.filter((_, i) => pixels[i] !== pixels[i + 1]);
}

/** A broken rule or a violation wins over the other notes of its pixel. */
function onePerPixel<T extends { readonly left: number; readonly mark: Mark }>(notes: readonly T[]): T[] {
  const byPixel = new Map<number, T>();
  for (const note of notes) {
    const pixel = Math.floor(note.left);
    if (isAboutRules(note.mark) || !byPixel.has(pixel)) byPixel.set(pixel, note);
  }
  return [...byPixel.values()];
}
