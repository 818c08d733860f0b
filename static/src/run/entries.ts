// What is known of one entry of the logs: who holds it, and since when it is there and committed.

import type { Entry, Server, ServerName, State } from "../wire/protocol";
import { lastIndex } from "./logs";
import type { Past, Recorded } from "./past";

export type Moment = Pick<Recorded, "at" | "seq">;

/** entryAt is the entry of a server's log at an index; undefined if there is none, or a snapshot stands for it. */
export function entryAt(server: Server | undefined, index: number): Entry | undefined {
  return server?.log[index - (server.snapshot?.lastIncludedIndex ?? 0) - 1];
}

/** holders are the servers that have an entry in their logs, or a snapshot that stands for it. */
export function holders({ index, term }: Entry, { servers }: Pick<State, "servers">): readonly ServerName[] {
  const has = (server: Server): boolean =>
    (server.snapshot?.lastIncludedIndex ?? 0) >= index || entryAt(server, index)?.term === term;
  return servers.filter(has).map(({ server }) => server);
}

/** ineffective lists the indexes that a server applied without changing anything: a failed compare-and-set, or a retry that was skipped. */
export function ineffective({ server, log, lastApplied }: Server, state: Pick<State, "now" | "operations" | "messages">, past: History): readonly number[] {
  // A reply has the outcome too, while it is on its way to the client.
  const answered = new Map([...state.messages, ...state.operations].filter(({ outcome }) => outcome === "ok" || outcome === "mismatch").map((one) => [`${one.client} ${one.serial}`, one]));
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

/** copiesAmong counts the servers that a leader knows to have its last entry, itself included. */
export function copiesAmong(servers: readonly ServerName[], leader: Server): number {
  return servers.filter((name) => name === leader.server || (leader.peers[name]?.matchIndex ?? 0) >= lastIndex(leader)).length;
}

/** appended is when an entry first came into a log. */
export function appended({ index, term }: Entry, past: Past): Moment | undefined {
  return first(past, (event) => (event.kind === "append" || event.kind === "propose") && event.entries.some((entry) => entry.index === index && entry.term === term));
}

/** committed is when a server first knew an entry to be committed. */
export function committed(entry: Entry, past: Past): Moment | undefined {
  return first(past, (event) => {
    if (event.kind === "chosen") return event.index === entry.index;
    if (event.kind !== "commit" || event.index < entry.index) return false;
    const server = past.stateAfter(event.seq).servers.find(({ server: name }) => name === event.server);
    return entryAt(server, entry.index)?.term === entry.term;
  });
}

function first(past: Past, wanted: (event: Recorded) => boolean): Moment | undefined {
  for (let seq = past.firstSeq; seq <= past.lastSeq; seq++) {
    const event = past.event(seq);
    if (event !== undefined && wanted(event)) return event;
  }
  return undefined;
}
