// What a server's lane shows across a band of failed elections. The band can hold any number of bars, so it gets at most three.

import type { Spans } from "../../run/spans";
import type { Micros, ServerName } from "../../wire/protocol";
import type { Bar } from "./chart";
import type { Fold } from "./folds";

type Part = { readonly bar: Bar; readonly from: Micros; readonly to: Micros; readonly isStorm: boolean };

const isCandidate = ({ look }: Bar): boolean => look === "candidate";
const campaigns = ({ look }: Bar): boolean => look === "candidate" || look === "preCandidate";

/** The visible part of the band lasts `from` one instant `to` another. A storm's bar begins when its server first campaigns. */
export function barsInStorm(
  lane: Spans<Bar>,
  server: ServerName,
  band: Fold,
  from: Micros,
  to: Micros,
): readonly Part[] {
  const { failed, bandStart, bandEnd } = band;
  const first = failed?.servers.includes(server) ? firstIn(lane, bandStart + 1, bandEnd - 1, campaigns) : undefined;
  const begins = first ? Math.max(first.start, bandStart) : to;
  const parts = plainParts(lane, from, Math.min(begins, to));
  if (first === undefined || begins > to) return parts;
  const look = firstIn(lane, begins + 1, bandEnd - 1, isCandidate) ? "candidate" : "preCandidate";
  const bar: Bar = { start: begins, end: bandEnd, look, term: 0 };
  return [...parts, { bar, from: Math.max(from, begins), to, isStorm: true }];
}

/** Without campaigning, a server can only give up an earlier candidacy and follow the others' terms. */
function plainParts(lane: Spans<Bar>, from: Micros, to: Micros): readonly Part[] {
  if (to <= from) return [];
  const first = firstIn(lane, from, from, ({ end }) => end > from);
  const last = firstIn(lane, to, to, () => true);
  if (first === undefined || last === undefined) return [];
  if (first.end >= to) return [{ bar: first, from, to, isStorm: false }];
  return [
    { bar: first, from, to: first.end, isStorm: false },
    { bar: last, from: first.end, to, isStorm: false },
  ];
}

function firstIn(lane: Spans<Bar>, from: Micros, to: Micros, holds: (bar: Bar) => boolean): Bar | undefined {
  let found: Bar | undefined;
  lane.visit(from, to, (bar) => {
    if (holds(bar)) found = bar;
    return found === undefined;
  });
  return found;
}
