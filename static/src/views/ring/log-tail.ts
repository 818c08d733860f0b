// The end of each server's log, under the server. All of them show the same range of indexes.

import { guard } from "lit-html/directives/guard.js";

import { entryAt } from "../../run/entries";
import { baseOf, isChosen, lastIndex } from "../../run/logs";
import type { Server } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { entryText } from "../../words/labels";
import { fitStrip, type LogEntry, logStrip, type Strip } from "../picture/log-strip";
import type { Standing } from "../stage/staging";
import { logGap, type Size, type Stage } from "./geometry";

type Shown = Pick<Standing, "server" | "turn">;

const widestEntry = 62;

export function drawLogTails(servers: readonly Standing[], on: Stage, words: Translator): unknown {
  if (on.logs === undefined) return undefined;
  const strip = tailColumns(servers, on.logs, words);
  const columns = JSON.stringify(strip);
  return servers.map((one) => {
    const { server, log } = one.server;
    const solid = strip.columns.map(({ index }) => isSolid(one.server, index, servers)).join();
    const top = { x: one.at.x, y: one.at.y + on.radius + logGap };
    return guard([on, words, columns, log, solid, one.turn], () =>
      logStrip(server, strip, top, (index) => tailEntry(one, index, words, servers)),
    );
  });
}

/** The range ends with the longest log, or earlier if that would hide an entry that was just overwritten. */
export function tailColumns(servers: readonly Shown[], room: Size, words: Translator): Strip {
  const struck = servers.flatMap(({ turn }) => turn?.struck ?? []);
  const indexes = struck.map(({ index }) => index);
  // The no-ops before the first write would only puzzle a newcomer.
  const starts = servers.map(({ server }) => baseOf(server) || server.log.find(({ type }) => type !== "noop")?.index);
  const first = Math.min(...indexes, ...starts.map((index) => index ?? Infinity));
  const entriesAt = (index: number): readonly (LogEntry | undefined)[] =>
    servers.map((one) => tailEntry(one, index, words, servers));
  const upTo = (last: number): Strip => fitStrip([first, last], room, entriesAt, widestEntry);
  const strip = upTo(Math.max(...indexes, ...servers.map(({ server }) => lastIndex(server))));
  const pinned = (struck.find(({ type }) => type !== "noop") ?? struck[0])?.index;
  return pinned === undefined || strip.columns.some(({ index }) => index === pinned) ? strip : upTo(pinned);
}

export function tailEntry(
  { server, turn }: Shown,
  index: number,
  words: Translator,
  all: readonly Shown[],
): LogEntry | undefined {
  const struck = turn?.struck?.find((entry) => entry.index === index);
  if (struck !== undefined) return { term: struck.term, text: entryText(struck, words), struck: true };
  // An entry in the snapshot isn't missing.
  if (index <= baseOf(server)) return { term: 0, text: "✓", committed: true };
  const entry = entryAt(server, index);
  if (entry === undefined || entry.type === "gap") return undefined;
  return { term: entry.term, text: entryText(entry, words), committed: isSolid(server, index, all) };
}

/** A crash erases the commit index, but a dashed entry would look as if the crash had put it at risk. */
function isSolid(server: Server, index: number, all: readonly Shown[]): boolean {
  if (isChosen(server, index)) return true;
  const entry = server.status === "crashed" ? entryAt(server, index) : undefined;
  return (
    entry !== undefined &&
    all.some(({ server: other }) => isChosen(other, index) && entryAt(other, index)?.term === entry.term)
  );
}
