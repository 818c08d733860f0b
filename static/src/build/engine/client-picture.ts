// The events that draw a database: its clients, their messages, and the value that each server has stored.

import { linearizability } from "../../trace/judge/clients";
import { Judge } from "../../trace/judge/judge";
import type { Event, Message, Micros } from "../../wire/protocol";
import type { ClientRequest } from "./api";
import type { ClientAnswer } from "./clients";
import { latency } from "./initial-state";
import type { Change, Replica } from "./replica";

/** An answer and the same client's next request both fit between two scripted steps. */
export const requestFlight: Micros = 0.6 * latency;
export const answerFlight: Micros = 0.35 * latency;

/** The IDs of the clients' messages are above those of the servers' messages, and below those of their copies. */
const firstID = 900_000;

export function isClientMessage(id: number): boolean {
  return id >= firstID && id < 1_000_000;
}

export class ClientPicture {
  readonly #add: (at: Micros, change: Change) => void;
  readonly #operations = new Map<ClientRequest, number>();
  readonly #values = new Map<string, string>();
  readonly #judge = new Judge([], { exact: true }, undefined, [linearizability]);
  #messages = firstID;

  constructor(add: (at: Micros, change: Change) => void) {
    this.#add = add;
  }

  /** Draws the way of a request that arrives now. */
  request(at: Micros, { name: to, isUp }: Replica, request: ClientRequest): void {
    const [sent, fields] = [at - requestFlight, fieldsOf(request)];
    if (!this.#operations.has(request)) {
      this.#operations.set(request, this.#operations.size + 1);
      this.#addJudged(sent, { kind: "invoke", id: this.#operations.size, ...fields });
    }
    this.#fly(sent, at, { type: "ClientRequest", from: request.client, to, ...fields }, isUp ? undefined : "down");
  }

  answer(at: Micros, from: string, { request, result: text, isLost }: ClientAnswer): void {
    const [arrival, fields] = [at + answerFlight, fieldsOf(request)];
    const result = fields.op === "read" && text !== "null" ? { result: text } : {};
    const reply = { type: "ClientReply", from, to: request.client, ...fields, outcome: "ok", ...result };
    this.#fly(at, arrival, reply, isLost ? "loss" : undefined);
    const { serial: _, ...asked } = fields;
    const id = this.#operations.get(request) ?? 0;
    if (!isLost) this.#addJudged(arrival, { kind: "return", id, ...asked, reason: "ok", ...result });
  }

  /** Shows what the code has really stored, which may not be what its log says. */
  values(at: Micros, replica: Replica, isRestart: boolean): void {
    if (this.#operations.size === 0) return;
    const { name: server, applied: index, log } = replica;
    for (const key of ["x", "y"]) {
      const [name, value] = [`${server} ${key}`, replica.variables.map((one) => valueIn(one, key, 2)).find(Boolean)];
      if (isRestart) this.#values.delete(name);
      if (value === undefined || value === this.#values.get(name)) continue;
      this.#values.set(name, value);
      this.#add(at, {
        kind: "apply",
        server,
        index,
        term: log[index - 1]?.term ?? 0,
        type: "write",
        data: { key, value },
      });
    }
  }

  /** The picture marks an answer as wrong if a violation comes with it. */
  #addJudged(at: Micros, change: Change): void {
    this.#add(at, change);
    const event = { ...change, at, seq: this.#messages } as Event;
    for (const found of this.#judge.take({ event, line: event.seq, inferred: false })) {
      if (found.violation === undefined) continue;
      const { earlier: _, ...violation } = found.violation;
      this.#add(at, violation);
    }
  }

  #fly(sent: Micros, at: Micros, body: Omit<Message, "id">, lost: string | undefined): void {
    const message = { ...body, id: this.#messages++ };
    const passage = { message: message.id, type: message.type, from: message.from, to: message.to };
    this.#add(sent, { kind: "sent", message, ...(lost === "loss" ? { dies: at } : { arrives: at }) });
    this.#add(at, lost ? { kind: "lost", reason: lost, ...passage } : { kind: "delivered", ...passage });
  }
}

function fieldsOf({ client, seq: serial, key, value }: ClientRequest) {
  return { client, serial, op: value === undefined ? "read" : "write", key, value: String(value ?? "") };
}

/** The API doesn't say where the data goes, so this looks for an object or Map that has a number under the key. */
function valueIn(holder: unknown, key: string, depth: number): string | undefined {
  if (typeof holder !== "object" || holder === null || Array.isArray(holder) || depth < 0) return undefined;
  const fields = holder instanceof Map ? holder : new Map(Object.entries(holder));
  const found = fields.get(key);
  const value = typeof found === "object" ? new Map(Object.entries(found ?? {})).get("value") : found;
  if (typeof value === "number") return String(value);
  return [...fields.values()].map((part) => valueIn(part, key, depth - 1)).find(Boolean);
}
