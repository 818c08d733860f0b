// The three rows of the playback bar: faults, leaders and requests. Each piece takes its longest name that fits, or none.
// In the upper two, a name starts at its instant, and never moves to find room. No DOM: a summary in, pieces out.

import type { Micros } from "../../wire/protocol";
import type { Writer } from "../spacetime/wordings";
import { changesLeader } from "./causes";
import type { Phase } from "./phase";
import { type Frame, fit, lastOfEachPixel, type Piece, type Placed, point } from "./piece";
import { faultName, leadershipName, type Named, noteName, oldLeaderName } from "./piece-names";
import { requestRow } from "./request-row";
import type { Note, Stretch, Summary } from "./summary";

type Namer = (phase: Phase | undefined, before: Phase | undefined) => Named | undefined;

/** The space that a name needs on a bar, and after a tick. */
const margins = { bar: 6, tick: 9 };

/** The playhead covers this much of a bar that goes on. */
const knob = 7;

/** An old leader's strip is left out if it's shorter, as when the votes for its successor are still in flight. */
const shortestStrip = 8;

/** A newcomer is in a story that hasn't explained rules or properties yet. */
export function piecesOf(summary: Summary, frame: Frame, writer: Writer, isForNewcomer = false): Piece[] {
  const { x } = frame;
  const { words } = writer;
  const stretches = lastOfEachPixel(summary.stretches, ({ at }) => x(at));
  const bars = (name: Namer): Placed[] => barsOf(stretches, name, x);
  const notes = isForNewcomer ? summary.notes.filter((note) => !isAboutRules(note)) : summary.notes;
  const ticks = thinned(notes, x).map((note) => ({ ...point(noteName(note, words), x(note.at)), at: note.at }));
  const faults = bars((phase, before) => faultName(phase, before, words));
  const strips = bars((phase) => oldLeaderName(phase, words));
  return [
    ...faultRow(faults, ticks, summary.stretches, frame, writer),
    ...leaderRow(summary.stretches, frame, writer),
    ...strips.filter(({ left, right = Infinity }) => right - left > shortestStrip).map((one) => ({ ...one, text: "" })),
    ...requestRow(summary, frame, writer),
  ];
}

/** A part of the run that lies beyond all that the page has seen. */
export function tailOf(left: number, right: number, writer: Writer): Piece {
  return fit({ ...leadershipName(undefined, 0, writer.words), left, right }, right - left - margins.bar, writer);
}

/**
 * A fault's bar keeps its own name. A tick is named only where it can't be taken for that name. Without a name, a `note`
 * stays only if it led to a change of leader.
 */
function faultRow(
  faults: readonly Placed[],
  ticks: readonly (Placed & { readonly at: Micros })[],
  stretches: readonly Stretch[],
  { width }: Frame,
  writer: Writer,
): Piece[] {
  const bars = faults.map((one) => fit(one, (one.right ?? width) - one.left - margins.bar, writer));
  const named = ticks.flatMap(({ at, ...tick }, i) => {
    const under = bars.find(({ left, right = Infinity }) => left <= tick.left && tick.left < right);
    const isInTheWay =
      under && (under.text === "" || tick.left < under.left + writer.widthOf(under.text) + margins.bar);
    const nextBar = bars.find(({ left }) => left > tick.left);
    const next = Math.min(ticks[i + 1]?.left ?? width, nextBar?.left ?? width);
    const piece = fit(tick, isInTheWay ? 0 : next - tick.left - margins.tick, writer);
    return piece.look !== "note" || piece.text !== "" || changesLeader(at, stretches) ? [piece] : [];
  });
  return [...bars, ...named];
}

/** An outage's length is taken before the row is thinned out, so that it never includes a leader too brief to draw. */
function leaderRow(stretches: readonly Stretch[], { x, now }: Frame, writer: Writer): Piece[] {
  const changes = stretches.filter((one, i) => i === 0 || leadersOf(one) !== leadersOf(stretches[i - 1] as Stretch));
  const timed = changes.map(({ at, phase }, i) => ({ phase, left: x(at), length: (changes[i + 1]?.at ?? now) - at }));
  const shown = lastOfEachPixel(timed, ({ left }) => left);
  return shown.map(({ phase, left, length }, i) => {
    const right = shown[i + 1]?.left;
    const room = (right ?? x(now) - knob) - left - margins.bar;
    return fit({ ...leadershipName(phase, length, writer.words), left, right }, room, writer);
  });
}

/** What the middle row tells apart. */
function leadersOf({ phase }: Stretch): string | undefined {
  return phase && (phase.leaders.length > 0 ? `${phase.leaders}` : `only ${phase.stranded}`);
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

function isAboutRules({ mark: { kind, event } }: Note): boolean {
  return kind === "violation" || event.kind === "ruleSet";
}

/** A pixel has one note for each kind of action. Only the last can have a name, so the gravest goes there. */
function thinned(notes: readonly Note[], x: Frame["x"]): Note[] {
  const pixelOf = ({ at }: Note): number => Math.floor(x(at));
  const gravity = (note: Note): number => (isAboutRules(note) ? 2 : Number(note.mark.kind === "wipe"));
  const byKind = new Map(notes.map((note) => [`${pixelOf(note)} ${note.mark.event.kind}`, note]));
  return [...byKind.values()].sort((a, b) => pixelOf(a) - pixelOf(b) || gravity(a) - gravity(b));
}
