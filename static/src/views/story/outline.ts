// What the table needs room for at any moment of a story, in either position of its switch.

import { baseOf, isWritten, lastIndex } from "../../run/logs";
import { mostEntries, type Outline } from "../../run/outline";
import { argumentAt } from "../../run/reason";
import type { Entry } from "../../wire/protocol";
import { headingsIn } from "../log/subject";
import type { Reel } from "./reel";

/** A longer recording is sampled, so that it opens as quickly as a short one. */
const mostMoments = 400;

/** Most events are of these kinds, which don't change what the table needs. */
const traffic = ["sent", "delivered", "lost", "timerSet", "persisted"];

export function outlineOf(reels: readonly Reel[]): Outline {
  const moments = reels.flatMap((reel) =>
    momentsOf(reel).map((at) => {
      const { past, pages } = reel;
      const state = past.stateAt(at);
      const hasReason = pages.some(({ opening, until, show }) => opening <= at && at <= until && show !== "ring");
      return { state, argument: hasReason ? argumentAt(past, past.reached(at), state) : undefined };
    }),
  );
  const servers = moments.flatMap(({ state }) => state.servers);
  const entries = new Map<string, Entry>();
  for (const log of new Set(servers.map(({ log }) => log))) {
    if (entries.size >= mostEntries) break;
    for (const entry of log.slice(0, mostEntries)) entries.set(JSON.stringify(entry), entry);
  }
  const shows = reels.flatMap(({ pages }) => pages.map(({ show = "reason" }) => show));
  const reasons = moments.flatMap(({ argument }) => argument ?? []);
  return {
    servers: Math.max(...moments.map(({ state }) => state.servers.length)),
    base: Math.min(...servers.map(baseOf)),
    last: Math.max(...servers.map(lastIndex)),
    entries: [...entries.values()],
    hasTable: isWritten({ servers }) || shows.some((show) => show !== "reason" && show !== "ring"),
    isMain: shows.includes("logs"),
    hasTicks: reasons.some(({ kind }) => kind === "overlap"),
    pointed: [...new Set(reasons.flatMap((one) => (one.kind === "logs" ? [one.own.index, one.offered.index] : [])))],
    lines: 1 + Math.max(...moments.map(({ state }) => headingsIn(state))),
  };
}

/** The instants that matter, in order. */
function momentsOf({ past, pages }: Reel): readonly number[] {
  const stops = pages.flatMap(({ opening, until }) => [opening, until]);
  const instants = new Set<number>();
  for (let seq = past.reached(stops[0] ?? 0) + 1; seq <= past.lastSeq; seq++) {
    const event = past.event(seq);
    if (event !== undefined && !traffic.includes(event.kind)) instants.add(event.at);
  }
  const sample = [...instants].filter((_, i) => i % Math.ceil(instants.size / mostMoments) === 0);
  return [...new Set([...stops, ...sample])].sort((a, b) => a - b);
}
