// The question that fits one event of a run.

import type { Event, Unknown } from "../../wire/protocol";
import type { Question } from "./question";
import { askClient, askCompacted } from "./run-questions";

/** questionOf is what can be asked about something that happened; undefined if nothing. */
export function questionOf(event: Event | Unknown | undefined): Question | undefined {
  switch (event?.kind) {
    case "vote":
      return event.granted ? undefined : { ask: "vote", event: event.seq, at: event.at };
    case "ignored":
      return event.reason === "led" ? { ask: "vote", event: event.seq, at: event.at } : undefined;
    case "truncate":
      return event.server === undefined
        ? undefined
        : { ask: "gone", server: event.server, index: event.fromIndex, at: event.at };
    case "crashed":
      return lostBy(event);
    case "wiped":
      return event.lastIndex <= (event.snapshot?.lastIncludedIndex ?? 0)
        ? undefined
        : { ask: "gone", server: event.server, index: event.lastIndex, at: event.at };
    case "snapshot":
    case "installed":
      return { ...askCompacted(event.server, event), at: event.at };
    case "waiting":
    case "invoke":
    case "retry":
    case "return":
      return { ask: askClient(event.op), event: event.seq, at: event.at };
    case "role":
      return event.to === "leader" || event.from === "leader" ? { ask: "change", at: event.at } : undefined;
    default:
      return undefined;
  }
}

/** A crash loses the entries that were not on disk yet; it is asked about the first. Where a snapshot was not on disk
 *  either, the disk differs from 1 on, and what is lost comes after its last entry. */
function lostBy({
  server,
  at,
  lost = 0,
  fromIndex,
  lastIndex,
}: Extract<Event, { readonly kind: "crashed" }>): Question | undefined {
  if (lost === 0 || fromIndex === undefined) return undefined;
  return { ask: "gone", server, index: fromIndex === 1 ? lastIndex + 1 : fromIndex, at };
}
