// Chooses the table's place, its size and the style of its entries. No DOM: a subject and a box in, a layout out.
//
// Hiding an entry is the last resort. Before that, the table uses small entries, takes room from the ring, and leaves out
// what nothing refers to. A run with an outline gets the same layout at every moment.

import { conflicts, lastIndex } from "../../run/logs";
import { boldWidth } from "../ring/boxes";
import type { Size } from "../ring/geometry";
import type { Style } from "./cells";
import { capFor, widthOfAll } from "./columns";
import { Contents, termsIn } from "./contents";
import { factsOf } from "./facts";
import {
  type Fit,
  fitIn,
  fullRing,
  lowestStackedRow,
  type Needs,
  nameWidth,
  type Room,
  roomsIn,
  shortLog,
  widestTable,
} from "./fit";
import type { Fact } from "./rows";
import { headingsIn, type Subject } from "./subject";

export type Layout = {
  readonly fit: Fit;
  readonly style: Style;
  readonly facts: readonly Fact[];
  readonly contents: Contents;
  readonly widthAt: (index: number) => number;
  /** The width that the entries share, if they don't all fit. */
  readonly foldsTo?: number;
};

/** The width of a table without entries. */
const valuesWidth = 170;

/** In free play, the table grows in steps of this width, so that most writes don't move the ring. */
const growth = 120;

/** One way to draw the table. */
type Option = { readonly style: Style; readonly facts: readonly Fact[] };

/** What is around the box. */
export type Edges = Pick<Needs, "corner" | "isProjected">;

export function layOut(subject: Subject, box: Size, edges?: Edges): Layout {
  const { model, outline } = subject;
  const contents = new Contents(subject);
  const rooms = roomsFor(subject, box, edges);
  const { roomy, narrow, terse } = optionsFor(subject, contents);
  const using = ({ style, facts }: Option, fit: Fit, cap = Infinity): Layout => {
    const own = { ...style, isStacked: !style.isLarge && fit.row >= lowestStackedRow };
    return { fit, style: own, facts, contents, widthAt: (index) => Math.min(cap, contents.widthAt(index, own)) };
  };
  if (model.hidden?.includes("logs")) {
    const { isLarge } = rooms[0];
    return using({ ...narrow, facts: factsOf(subject, isLarge) }, fitIn(rooms[0], valuesWidth, isLarge));
  }

  const whole = (
    options: readonly Option[],
    most: "widest" | "full",
    last: number,
    places = rooms,
  ): Layout | undefined => {
    for (const option of options) {
      const { isLarge } = option.style;
      // Large entries take room from the ring only if the text is mostly about the logs.
      const grows = !isLarge || outline?.isMain;
      for (const room of grows ? places : places.slice(0, 1)) {
        if (isLarge && (!room.isLarge || (room.place === "folded" && rooms.length > 1))) continue;
        const { style } = using(option, fitIn(room, room.width, isLarge));
        const extra = Math.max(0, frameOf(option) + contents.width(style, room[most], last) - room.width);
        if (room.width + extra > (grows ? room[most] : room.width)) continue;
        const width = room.width + (outline ? extra : growth * Math.ceil(extra / growth));
        return using(option, fitIn(room, Math.min(width, room[most]), isLarge));
      }
    }
    return undefined;
  };
  const unfolded = (last: number): Layout => {
    const options = [...roomy, ...terse];
    // A story shows a folded table only in chapters about the logs. Without those, the entries alone are better than no table.
    const staysFolded = rooms.at(-1)?.place === "folded" && !outline?.isMain && !model.scene && !model.tour;
    const bare = [...options, ...terse.map(({ style }) => ({ style, facts: [] }))];
    const found = (staysFolded && whole(bare, "full", last, [rooms[0]])) || whole(options, "full", last);
    if (found) return found;
    // The widest entries end in an ellipsis.
    const [option = narrow, room] = [options.at(-1), largest(rooms, "full")];
    const fit = fitIn(room, room.full, false);
    const widths = range(contents.first, last).map(using(option, fit).widthAt);
    return using(option, fit, capFor(widths, fit.width - frameOf(option)));
  };
  const shortEnd = contents.first + shortLog - 1;
  if (outline && contents.last <= shortEnd) return unfolded(contents.last);

  // Only the narrow style at the widest width decides what is folded.
  const room = largest(rooms, "widest");
  const foldsTo = room.widest - frameOf(narrow);
  const fits = (last: number): boolean => contents.width(narrow.style, foldsTo, last) <= foldsTo;
  const found = fits(contents.last) && whole([...roomy, narrow], "widest", contents.last);
  if (found) return found;
  const isShortYet = outline && model.state.servers.every((one) => lastIndex(one) <= shortEnd);
  if (isShortYet && !fits(shortEnd)) return unfolded(shortEnd);
  const widthAt = (index: number): number => contents.widthAt(index, narrow.style);
  return { ...narrow, fit: fitIn(room, room.widest, false), contents, widthAt, foldsTo };
}

/**
 * For a projector: a table below the ring takes all the room that the ring can spare, if the run is about the logs. Returns how
 * much larger the table gets, and its layout with columns that fill the width.
 */
export function enlarged(layout: Layout, { model, outline }: Subject, box: Size): { by: number; layout: Layout } {
  const { fit, contents } = layout;
  if (!outline?.isMain || fit.place !== "below" || fit.isCard || layout.foldsTo) return { by: 1, layout };
  const entries = range(contents.first, contents.last).reduce((sum, index) => sum + layout.widthAt(index), 0);
  const [frame, whole] = [frameOf(layout), box.width - 8];
  const ring = fullRing + (model.scene?.hides?.includes("clients") ? 0 : 48); // for the clients' captions
  const by = Math.max(1, Math.min((box.height - ring) / fit.height, whole / (frame + entries), 1.5));
  const width = Math.floor(whole / by);
  const stretch = Math.max(1, Math.min((width - frame) / entries, 1.6));
  const widthAt = (index: number): number => Math.floor(stretch * layout.widthAt(index));
  return { by, layout: { ...layout, fit: { ...fit, width }, widthAt } };
}

/** The places that the table can have, whatever its entries are. */
export function roomsFor(subject: Subject, box: Size, edges?: Edges): readonly [Room, ...Room[]] {
  const { model, outline, rowCount } = subject;
  const lines = linesOf(subject, Math.min(box.width - 20, widestTable));
  const rows = Math.max(rowCount, outline?.servers ?? 0);
  // Labels, hearsay and the headings of sides need more width than a count.
  const narrowest = model.scene || (model.viewpoint && !outline) ? 260 : lines > 1 || outline ? 185 : 130;
  return roomsIn(box, { rows, lines, narrowest, linesAlone: outline?.linesAlone, isMain: outline?.isMain, ...edges });
}

/** The number of lines under and between the rows. One is always kept free, so that a count doesn't move the rows. */
export function linesOf({ model, marks, outline }: Subject, width: number): number {
  const under = marks.lines.reduce((sum, { text }) => sum + Math.ceil(boldWidth(text, 12) / width), 0);
  return Math.max(outline?.lines ?? 0, Math.max(1, under) + (model.scene ? 0 : headingsIn(model.state)));
}

/**
 * The `roomy` options show every term that should be seen, best first. The `narrow` one shows only those that matter. A short
 * log of a known run goes on to the `terse` ones, rather than fold.
 */
export function optionsFor(
  subject: Subject,
  contents: Contents,
): { readonly roomy: readonly Option[]; readonly narrow: Option; readonly terse: readonly Option[] } {
  const { model, outline } = subject;
  const entries = outline?.entries.length ? outline.entries : model.state.servers.flatMap(({ log }) => log.slice(-20));
  const terms = termsOf(subject, contents, termsIn(entries));
  const variety = terms === "hidden" ? 0 : termsIn(entries);
  const all = factsOf(subject, false);
  // A lesson says when it discusses values. A card in free play or a story's caption may do so at any time.
  const needed = model.scene?.values ? all : all.filter(({ look }) => /voters|tick/.test(look ?? ""));
  const usual = outline && model.scene ? needed : all;
  const small = (terms: Style["terms"], facts: readonly Fact[]): Option => ({
    style: { isLarge: false, terms },
    facts,
  });
  const narrow = small(variety > 1 ? "quiet" : "hidden", usual);
  const large = { style: { isLarge: true, terms }, facts: factsOf(subject, true) };
  const canShowPattern = variety > 1 && entries.every(({ type }) => type !== "config");
  // A lesson about a pattern of terms needs those more than the commands, as in the figures of the paper.
  const commands = canShowPattern && variety > 2 && terms === "all" ? [] : [narrow, { ...narrow, facts: needed }];
  const plain = small("hidden", needed);
  // Older configurations give way, so that the newer ones can be read.
  const configs = new Set(entries.flatMap(({ type, index }) => (type === "config" ? index : [])));
  const brief = [...configs]
    .sort((a, b) => a - b)
    .map((briefBefore) => ({ ...plain, style: { ...plain.style, briefBefore } }));
  return {
    roomy: [large, small(terms, all), ...(variety > 1 ? [small(terms, usual)] : [{ ...narrow, facts: all }])],
    narrow,
    terse: [
      ...commands,
      ...(commands.length > 0 ? [plain] : []),
      ...(canShowPattern ? [small("only", needed)] : brief),
    ],
  };
}

/** Which entries show their terms if there is room. `variety` is the number of different terms. */
function termsOf({ model, marks, outline }: Subject, contents: Contents, variety: number): Style["terms"] {
  if ((model.scene?.terms === false && !outline?.hasTerms) || model.hidden?.includes("terms")) return "hidden";
  if (outline === undefined) return marks.needsTerms || conflicts(model.state).size > 0 ? "decide" : "quiet";
  if (outline.explainsLogs) return variety > 1 ? "all" : "decide";
  return outline.entries.some(({ index }) => contents.matters(index)) ? "decide" : "quiet";
}

/** The width of everything but the entries. */
export function frameOf({ style, facts }: Option): number {
  return nameWidth(style.isLarge) + widthOfAll(facts) + 4;
}

function largest(rooms: readonly Room[], by: "widest" | "full"): Room {
  return rooms.reduce((best, room) => (room[by] > best[by] ? room : best));
}

export function range(first: number, last: number): readonly number[] {
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}
