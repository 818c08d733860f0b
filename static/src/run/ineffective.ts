// Finds the log entries that were applied and changed nothing, so that the logs can mark them.

import type { Server, ServerName, State } from "../wire/protocol";
import type { Past } from "./past";

/** ineffective lists the indexes that a server applied without changing anything: a failed compare-and-set, or a retry that was skipped. */
export function ineffective(
  { server, log, lastApplied }: Server,
  state: Pick<State, "now" | "operations" | "messages">,
  past: History,
): readonly number[] {
  // A reply has the outcome too, while it is on its way to the client.
  const answered = new Map(
    [...state.messages, ...state.operations]
      .filter(({ outcome }) => outcome === "ok" || outcome === "mismatch")
      .map((one) => [`${one.client} ${one.serial}`, one]),
  );
  if (answered.size === 0) return [];
  return log.slice(-recentEntries).flatMap(({ index, data }) => {
    const operation = answered.get(`${data?.client} ${data?.serial}`);
    if (index > lastApplied || operation === undefined || (operation.key ?? data?.key) !== data?.key) return [];
    const isRetry = index > (operation.index ?? Infinity);
    return operation.outcome === "mismatch" || (isRetry && wasSkipped(server, index, state.now, past)) ? [index] : [];
  });
}

type History = Pick<Past, "reached" | "event">;

/** Only the event can tell, because a retry is applied again while the exactly-once rule is broken. */
function wasSkipped(server: ServerName, index: number, now: number, past: History): boolean {
  const latest = past.reached(now);
  for (let seq = latest; seq > Math.max(0, latest - recentEvents); seq--) {
    const event = past.event(seq);
    if (event?.kind === "apply" && event.server === server && event.index === index) return event.reason === "again";
  }
  return false;
}

const recentEvents = 3000;

/** The state only remembers recent operations, so a long log isn't searched any further back. */
const recentEntries = 100;
