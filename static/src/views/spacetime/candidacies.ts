// How a candidate's bar stands at the playhead. Nothing later counts, or the bar would give away how its election ends.

import type { Spans } from "../../run/spans";
import type { Micros } from "../../wire/protocol";
import type { Bar, Chart } from "./chart";
import type { DrawnBar } from "./picture";

export type Standing =
  | { readonly kind: "votes"; readonly votes: number; readonly voters: number; readonly hasWon: boolean }
  /** The terms that a storm has used up. Behind a partition, the other side may have won one of them. */
  | { readonly kind: "terms"; readonly from: number; readonly to: number; readonly hasWinner: boolean };

/** Returns undefined if there is nothing to count yet. */
export function standingOf({ bar, server, isStorm }: DrawnBar, chart: Chart, shown: Micros): Standing | undefined {
  const lane = chart.bars.get(server);
  if (lane === undefined || bar.look !== "candidate") return undefined;
  if (isStorm) return termsUsed(bar, lane, chart, shown);
  const tally = bar.tallies?.filter(({ at }) => at <= shown).at(-1);
  if (tally === undefined) return undefined;
  const hasWon = bar.hasWon === true && bar.end <= shown;
  // A trace may record a win without the votes that led to it.
  if (hasWon && tally.votes === 1) return undefined;
  return { kind: "votes", votes: tally.votes, voters: tally.voters ?? chart.servers.length, hasWon };
}

function termsUsed({ start, end }: Bar, lane: Spans<Bar>, { wins }: Chart, shown: Micros): Standing | undefined {
  let first = Infinity;
  lane.visit(start + 1, end, ({ look, term }) => {
    if (look === "candidate") first = term;
    return first === Infinity;
  });
  if (start > shown || first === Infinity) return undefined;
  const won = [...wins].flatMap(([term, at]) => (at <= shown ? term : []));
  // The storm began after the last winner, which may be long before the part that is in view.
  const wonEarlier = won.filter((term) => term < first);
  const from = wonEarlier.length > 0 ? Math.max(...wonEarlier) + 1 : first;
  const last = termAt(lane, Math.min(end - 1, shown));
  const isLastWasted = last !== termAt(lane, shown) && !won.includes(last);
  const to = isLastWasted ? last : last - 1;
  if (to < from) return undefined;
  return { kind: "terms", from, to, hasWinner: won.some((term) => from <= term && term <= to) };
}

function termAt(lane: Spans<Bar>, at: Micros): number {
  let found = 0;
  lane.visit(at, at, ({ term }) => {
    found = term;
  });
  return found;
}
