// Numbers the events of a run, marks how certain each one is, and passes it to the checker.

import { optionsOf } from "../../run/options";
import { reduce } from "../../run/reducer";
import type { Event, EventOf, Message, Micros, ServerName, State } from "../../wire/protocol";
import type { Saved } from "../judge/finding";
import type { Fall, Told } from "../judge/judge";
import type { Lines } from "../parse/lines";
import type { Order } from "../parse/order";
import type { Row } from "../parse/row";
import type { Replica } from "./replica";
import { fresh } from "./replica";

/** Falls returns the violations that an event causes. */
export type Falls = (told: Told) => readonly Fall[];

/** Happened is an event that has no sequence number or time yet. */
export type Happened = { [K in Event["kind"]]: Omit<EventOf<K>, "seq" | "at"> & { readonly kind: K } }[Event["kind"]];

/** How far ahead `upcoming` looks. */
const lookahead = { lines: 64, micros: 20_000 };

/** Emitter is the state that the converters for servers, logs, messages and clients share. */
export class Emitter {
  replicas: Map<ServerName, Replica>;
  /** The cluster state apart from servers and messages. */
  rest: State;
  /** The position of the next line in `order`. */
  next = 0;
  seq = 0;
  now: Micros = 0;
  told: Told[] = [];
  falls: Falls = () => [];

  // These are copied to each event. Told documents them.
  line = 0;
  inferred = false;
  guess = false;
  open = false;
  request: Message | undefined;
  locked = false;
  reloaded = false;
  bare = false;
  saved: Saved | undefined;

  constructor(
    readonly lines: Lines,
    readonly order: Order,
    servers: readonly ServerName[],
    withdrawn = 0,
  ) {
    this.replicas = new Map(servers.map((name) => [name, fresh(name, lines.saysOf(name) & ~withdrawn)]));
    this.rest = restOf(servers);
  }

  copy(): Emitter {
    const copy = new Emitter(this.lines, this.order, []);
    copy.replicas = new Map([...this.replicas].map(([name, replica]) => [name, { ...replica }]));
    [copy.next, copy.seq, copy.now, copy.rest] = [this.next, this.seq, this.now, this.rest];
    return copy;
  }

  /** upcoming returns the current server's next line that has one of these fields, if it follows right away. */
  upcoming(fields: readonly string[]): Row | undefined {
    const { lines, at } = this.order;
    const who = this.lines.who[lines[this.next - 1] ?? 0];
    const end = Math.min(lines.length, this.next + lookahead.lines);
    for (let i = this.next; i < end && (at[i] ?? 0) <= this.now + lookahead.micros; i++) {
      if (this.lines.who[lines[i] ?? 0] !== who) continue;
      const row = this.lines.row(lines[i] ?? 0);
      if (fields.some((field) => field in row)) return row;
    }
    return undefined;
  }

  /** happen emits an event, followed by the violations that it causes. */
  happen(happened: Happened): void {
    const event = happened as { -readonly [K in keyof Event]: Event[K] };
    event.seq = ++this.seq;
    event.at = this.now;
    const told: Told = {
      event: event as Event,
      line: this.line,
      inferred: this.inferred,
      guess: this.guess,
      open: this.open,
      request: this.request,
      locked: this.locked,
      reloaded: this.reloaded,
      bare: this.bare,
      saved: this.saved,
    };
    this.told.push(told);
    const falls = this.falls(told);
    if (falls.length === 0) return;
    for (const fall of falls) {
      const violation = { ...fall, seq: ++this.seq, at: this.now };
      this.told.push({ event: violation, line: this.line, inferred: true });
      this.rest = reduce(this.rest, violation);
    }
  }

  /** infer marks the events that `tell` emits as inferred: no line states them. */
  infer(tell: () => void): void {
    const before = this.inferred;
    this.inferred = true;
    tell();
    this.inferred = before;
  }

  /** keep emits an event that concerns no server, and applies it to the cluster state. */
  keep(event: Happened): void {
    this.happen(event);
    this.rest = reduce(this.rest, { seq: this.seq, at: this.now, ...event } as Event);
  }
}

export function restOf(founders: readonly ServerName[]): State {
  return {
    ...{
      now: 0,
      servers: [],
      messages: [],
      cuts: [],
      links: [],
      operations: [],
      violations: [],
      broken: [],
      founders,
      diskWrite: 0,
    },
    ...{
      electionTimeout: [150_000, 300_000],
      heartbeat: 50_000,
      options: optionsOf({}),
      network: { latency: 0, jitter: 0, loss: 0, duplicate: 0, reorder: 0 },
    },
  };
}
