// Each server's log, under the server. All of them show the same indexes.

import { guard } from "lit-html/directives/guard.js";

import { entryAt } from "../../run/entries";
import { baseOf, isChosen } from "../../run/logs";
import type { Entry, Server } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { entryText } from "../../words/labels";
import { type LogEntry, logStrip } from "../picture/log-strip";
import type { Standing } from "../stage/staging";
import { logGap, type Stage } from "./geometry";
import { type Shown, tailColumns } from "./tail-columns";

export function drawLogTails(
  servers: readonly Standing[],
  on: Stage,
  words: Translator,
  pinned?: readonly number[],
): unknown {
  if (on.logs === undefined) return undefined;
  const strip = tailColumns(servers, on.logs, words, pinned);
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

export function tailEntry(
  { server, turn }: Shown,
  index: number,
  words: Translator,
  all: readonly Shown[],
): LogEntry | undefined {
  const struck = turn?.struck?.find((entry) => entry.index === index);
  if (struck !== undefined) return { ...contentOf(struck, words), struck: true };
  // An entry in the snapshot isn't missing.
  if (index <= baseOf(server)) return { term: 0, text: "✓", committed: true };
  const entry = entryAt(server, index);
  if (entry === undefined || entry.type === "gap") return undefined;
  return { ...contentOf(entry, words), committed: isSolid(server, index, all) };
}

function contentOf(entry: Entry, words: Translator): LogEntry {
  const { term, type } = entry;
  return type === "noop" ? { term, sliver: true } : { term, text: entryText(entry, words) };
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
