// A tracer guesses how a program stores its state, and takes a guess back with an `unknown` field. The guess was wrong
// from the start, so that state is ignored for the whole cluster, and inferred from its messages instead.

import { bits, withdraws } from "../parse/inference";
import type { Lines } from "../parse/lines";
import type { Order } from "../parse/order";
import type { Row } from "../parse/row";
import { partOf } from "../parse/row";

/** The fields that depend on each guess. */
const fields = {
  log: ["log", "first", "snapshot", "saved"],
  commit: ["commit", "nextIndex", "matchIndex"],
  votedFor: ["votedFor", "saved"],
  role: ["role"],
  term: ["term"],
} as const;

/** The fields of a message that mean nothing if its numbering is unknown. */
const indexed = /Index$|^leaderCommit$|^entries$/;

const guesses = Object.keys(fields) as readonly (keyof typeof fields)[];

/** withdrawnIn gives the bits of the state that a cluster's lines report as unknown, and `withdraws` for the indexes in messages. */
export function withdrawnIn(lines: Lines, order: Order): number {
  let withdrawn = 0;
  if ((lines.says & withdraws) === 0) return withdrawn;
  for (const i of Array.from(order.lines)) {
    const unknown = lines.text(i).includes('"unknown"') ? lines.row(i)["unknown"] : undefined;
    if (!Array.isArray(unknown)) continue;
    if (unknown.includes("indexes")) withdrawn |= withdraws | bits.log | bits.commit;
    for (const guess of guesses) if (unknown.includes(guess)) withdrawn |= bits[guess];
    if (unknown.includes("term")) withdrawn |= bits.role | bits.votedFor;
  }
  return withdrawn;
}

export function without(row: Row, withdrawn: number): Row {
  const left = { ...row };
  for (const guess of guesses) if ((withdrawn & bits[guess]) !== 0) for (const name of fields[guess]) delete left[name];
  const message = (withdrawn & withdraws) === 0 ? undefined : partOf(left["send"]);
  if (message !== undefined)
    left["send"] = Object.fromEntries(Object.entries(message).filter(([name]) => !indexed.test(name)));
  return left;
}
