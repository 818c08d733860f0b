// What one server can know: its own state, and the last message that it received from each of the others.

import type { Message, Micros, Server, ServerName, State } from "../wire/protocol";
import { inForce, membership } from "./membership";
import type { Past } from "./past";

export type Heard = { readonly at: Micros; readonly message: Pick<Message, "type"> & Partial<Message> };

export type Knowledge = {
  readonly self: Server;
  /** The servers that it knows of, itself included. */
  readonly names: readonly ServerName[];
  /** A crash erases this, like the rest of the server's memory. */
  readonly heard: ReadonlyMap<ServerName, Heard>;
  /** False if the server may have received messages before the oldest event that is kept. */
  readonly isComplete: boolean;
};

type Memory = Omit<Knowledge, "self" | "names">;

/** While the run plays, only the events since the last call are read. */
let last: (Memory & { readonly lineage: number; readonly server: ServerName; readonly seq: number }) | undefined;

/** `state` is the state after the event `seq`. Returns undefined if the server doesn't exist at that moment. */
export function knowledgeOf(past: Past, seq: number, state: State, server: ServerName): Knowledge | undefined {
  const self = state.servers.find((one) => one.server === server);
  if (self === undefined) return undefined;
  const start = { seq: past.firstSeq - 1, heard: new Map(), isComplete: !past.dropped };
  const known = last?.lineage === past.lineage && last.server === server ? last : start;
  const before = known.seq >= start.seq && known.seq <= seq ? known : start;
  const memory = remember(past, server, before, seq);
  last = { ...memory, lineage: past.lineage, server, seq };
  const config = inForce(self, state);
  const isKnown = (name: ServerName): boolean =>
    name === server || memory.heard.has(name) || membership(config, name) !== "outside";
  return { self, names: state.servers.map((one) => one.server).filter(isKnown), ...memory };
}

function remember(past: Past, server: ServerName, before: Memory & { readonly seq: number }, upTo: number): Memory {
  const heard = new Map<ServerName, Heard>();
  for (let seq = upTo; seq > before.seq; seq--) {
    const event = past.event(seq);
    if (event?.kind === "crashed" && event.server === server) return { heard, isComplete: true };
    if (event?.kind !== "delivered" || event.to !== server) continue;
    if (event.type === "ClientRequest" || heard.has(event.from)) continue;
    heard.set(event.from, { at: event.at, message: sent(past, event.message, seq) ?? { type: event.type } });
  }
  return { heard: new Map([...before.heard, ...heard]), isComplete: before.isComplete };
}

function sent(past: Past, id: number, before: number): Message | undefined {
  for (let seq = before; seq >= past.firstSeq; seq--) {
    const event = past.event(seq);
    if (event?.kind === "sent" && event.message.id === id) return event.message;
    if (event?.kind === "duplicated" && event.copy.id === id) return event.copy;
  }
  return past.base.messages.find((message) => message.id === id);
}
