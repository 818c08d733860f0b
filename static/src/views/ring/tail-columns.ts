// Which indexes the small logs show. Writes come first, a no-op takes only a sliver, and a mark stands for the rest.

import { entryAt } from "../../run/entries";
import { baseOf, lastIndex } from "../../run/logs";
import type { Entry, Server } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { entryText } from "../../words/labels";
import { type Strip, type StripColumn, sliverWidth, textSize } from "../picture/log-strip";
import type { Standing } from "../stage/staging";
import { widthOf } from "./boxes";
import { type Size, stripHeight } from "./geometry";

export type Shown = Pick<Standing, "server" | "turn">;

const markWidth = 8;
const barWidth = 8;
const widestEntry = 62;

/** No strip has room for more writes. */
const mostWrites = 5;

/** `pinned` are the indexes that the picture's reason is about. */
export function tailColumns(
  shown: readonly Shown[],
  room: Size,
  words: Translator,
  pinned: readonly number[] = [],
): Strip {
  const servers = shown.map(({ server }) => server);
  const struck = shown.flatMap(({ turn }) => turn?.struck ?? []);
  const first = Math.min(...servers.map((server) => baseOf(server) || 1));
  const last = Math.max(...struck.map(({ index }) => index), ...servers.map(lastIndex));
  const widths = new Map<number, number>();
  const widthAt = (index: number): number => {
    const width = widths.get(index) ?? columnWidth(index, servers, struck, room, words);
    widths.set(index, width);
    return width;
  };

  const gap = isRoomy(room) ? 4 : 2;
  let indexes: readonly number[] = [];
  let strip = arrange(indexes, first, last, gap, widthAt);
  const add = (index: number | undefined): boolean => {
    if (index === undefined || index < first || index > last || indexes.includes(index)) return true;
    const more = [...indexes, index].sort((a, b) => a - b);
    const wider = arrange(more, first, last, gap, widthAt);
    if (wider.width > room.width) return false;
    [indexes, strip] = [more, wider];
    return true;
  };

  const writes = servers.map((server) => latestWrites(server));
  const newestFirst = (all: readonly number[]): number[] => [...new Set(all)].sort((a, b) => b - a);
  const furthest = servers.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
  const [newest, ...ends] = newestFirst(writes.flatMap((own) => own.slice(0, 1)));
  const lost = (struck.find(isData) ?? struck[0])?.index;
  for (const index of [lost, ...pinned, newest, latestWrites(furthest, furthest.commitIndex)[0]]) add(index);
  for (const index of [...ends, ...newestFirst(writes.flat())]) if (!add(index)) break;
  for (let index = last; index >= first; index--) if (!add(index)) break;
  return { ...strip, height: room.height };
}

function isRoomy({ width }: Size): boolean {
  return width > 140;
}

function isData({ type }: Entry): boolean {
  return type !== "noop" && type !== "gap";
}

/** Their indexes, newest first. */
function latestWrites(server: Server, upTo = Infinity): number[] {
  const found: number[] = [];
  for (let i = Math.min(upTo, lastIndex(server)); i > baseOf(server) && found.length < mostWrites; i--) {
    const entry = entryAt(server, i);
    if (entry !== undefined && isData(entry)) found.push(i);
  }
  return found;
}

function columnWidth(
  index: number,
  servers: readonly Server[],
  struck: readonly Entry[],
  room: Size,
  words: Translator,
): number {
  const stored = servers.flatMap((server) => entryAt(server, index) ?? []);
  const entries = [...stored, ...struck.filter((entry) => entry.index === index)].filter(isData);
  if (entries.length === 0 && !servers.some((server) => baseOf(server) === index)) return sliverWidth;
  if (room.height === stripHeight.bars) return barWidth;
  const texts = new Set([`${index}`, ...entries.map((entry) => entryText(entry, words))]);
  return Math.min(
    widestEntry,
    Math.ceil(Math.max(...[...texts].map((text) => widthOf(text, textSize)))) + (isRoomy(room) ? 8 : 2),
  );
}

/** Lines up the chosen indexes, with one mark for each range that they leave out. */
function arrange(
  indexes: readonly number[],
  first: number,
  last: number,
  gap: number,
  widthAt: (index: number) => number,
): Omit<Strip, "height"> {
  const columns: StripColumn[] = [];
  let x = 0;
  const push = (index: number, hides: boolean): void => {
    const width = hides ? markWidth : widthAt(index);
    columns.push({ index, x, width, hides });
    x += width + gap;
  };
  let next = first;
  for (const index of [...indexes, last + 1]) {
    // A single sliver is narrower than the mark would be.
    if (next < index) push(next, next + 1 < index || widthAt(next) > markWidth);
    if (index <= last) push(index, false);
    next = index + 1;
  }
  return { columns, width: Math.max(0, x - gap) };
}
