// Converts `send`, `receive`, `lost` and `cuts` lines to events, and tracks the messages in flight.

import type { EventOf, Flight, Message, Micros, ServerName } from "../../wire/protocol";
import { all, bits, receiving, sending, unsaid } from "../parse/inference";
import { messageOf } from "../parse/message";
import type { Row } from "../parse/row";
import { nameOf, number, typeOf } from "../parse/row";
import type { Emitter, Happened } from "./emitter";
import type { Replica } from "./replica";
import { answer, opened, termOfReply } from "./replies";
import { countVote, emitState, follow } from "./server-events";

/** End is the assumed arrival or loss of a message that no later line mentions. */
type End = { readonly at: Micros; readonly message: Message; readonly arrives: boolean; readonly id?: unknown };

export class Traffic {
  readonly #out: Emitter;
  #flying = new Map<number, EventOf<"sent">>();
  ends: readonly End[] = [];
  /** Whether the network logs arrivals. The server may read a message later, and its state is unchanged until then. */
  #relayed = false;

  constructor(out: Emitter) {
    this.#out = out;
  }

  copy(out: Emitter): Traffic {
    const copy = new Traffic(out);
    [copy.#flying, copy.ends, copy.#relayed] = [new Map(this.#flying), this.ends, this.#relayed];
    return copy;
  }

  get flights(): Flight[] {
    return [...this.#flying.values()].map(flightOf);
  }

  send(one: Replica, message: Row | undefined, index: number): void {
    if (message === undefined) return;
    const to = nameOf(message["to"]) ?? "";
    const type = typeOf(message["type"]);
    const isReply = type.endsWith("Reply");
    const request = isReply ? answer(one, type, to, message["id"]) : undefined;
    const term = number(message["term"]) ?? (isReply ? termOfReply(one, message, to, request) : undefined);
    // A message is often logged after the lock is released. By then the server may be in a later term.
    const isLate = (request !== undefined || (one.says & bits.term) !== 0) && term !== undefined && term < one.term;
    const row =
      (one.says & all) === all || isLate
        ? undefined
        : unsaid(sending(message, one.name, request ?? one.heard), one.says);
    if (row !== undefined) this.#out.infer(() => emitState(this.#out, one, row));
    this.#out.request = request;
    this.#depart(message, messageOf(message, type, index + 1, one.name, to, term), index);
    this.#out.request = undefined;
  }

  #depart(message: Row, sent: Message, index: number): void {
    const takes = number(message["takes"]);
    const end = this.#out.lines.matches.endOf(index);
    if (end === undefined && takes !== undefined) {
      // A trace that knows the delay will also log the arrival or loss.
      this.#launch(sent, this.#out.now + Math.max(1, takes), true);
      this.#relayed = true;
      return;
    }
    const at = end === undefined ? undefined : this.#out.order.instant(end);
    const isLost =
      end === undefined
        ? this.#out.lines.matches.arrive
        : this.#out.lines.mayHaveNote(end) && "lost" in this.#out.lines.row(end);
    const ends = Math.max(
      this.#out.now + 1,
      at ?? this.#out.now + Math.round(this.#out.lines.matches.latency * (isLost ? 0.5 : 1)),
    );
    this.#out.open = end === undefined;
    this.#launch(sent, ends, !isLost);
    this.#out.open = false;
    if (end === undefined) this.ends = [...this.ends, { at: ends, message: sent, arrives: !isLost, id: message["id"] }];
  }

  #fly(said: Row, from: ServerName, to: ServerName, index: number, ends: Micros, arrives: boolean): Message {
    return this.#launch(messageOf(said, typeOf(said["type"]), index + 1, from, to), ends, arrives);
  }

  #launch(message: Message, ends: Micros, arrives: boolean): Message {
    const event: Happened = arrives ? { kind: "sent", message, arrives: ends } : { kind: "sent", message, dies: ends };
    this.#out.happen(event);
    this.#flying.set(message.id, event as EventOf<"sent">);
    return message;
  }

  receive(one: Replica, told: Row | undefined, index: number): void {
    if (told === undefined) return;
    const source = this.#out.lines.matches.sourceOf(index);
    const known = source === undefined ? undefined : this.#flying.get(source + 1);
    this.#out.guess = this.#out.lines.matches.isGuessed(index);
    this.#arrive(one, known?.message ?? this.#unsent(told, nameOf(told["from"]) ?? "", one.name, index), told["id"]);
    this.#out.guess = false;
  }

  /** unsent makes up the departure of a message that has only a `receive` line. */
  #unsent(told: Row, from: string, to: string, index: number): Message {
    const before = this.#out.inferred;
    this.#out.inferred = true;
    const message = this.#fly(told, from, to, index, this.#out.now, true);
    this.#out.inferred = before;
    return message;
  }

  #arrive(one: Replica | undefined, message: Message, loggedId?: unknown): void {
    const { id, type, from, to, term } = message;
    this.#flying.delete(id);
    this.#out.happen({ kind: "delivered", message: id, type, from, to });
    if (one === undefined) return;
    one.heard = message;
    opened(one, message, loggedId);
    const row =
      (one.says & all) === all || this.#relayed ? undefined : unsaid(receiving(message, one.term, one.role), one.says);
    if (row !== undefined) this.#out.infer(() => emitState(this.#out, one, row));
    if (term !== one.term) return;
    if (type === "AppendEntries") follow(this.#out, one, from);
    if (type === "RequestVoteReply" && one.role === "candidate" && message.voteGranted !== undefined)
      this.#out.infer(() => countVote(this.#out, one, from, message.voteGranted === true));
  }

  lost(told: Row | undefined, index: number): void {
    if (told === undefined) return;
    const source = this.#out.lines.matches.sourceOf(index);
    const flight = source === undefined ? undefined : this.#flying.get(source + 1);
    const [from, to] = [nameOf(told["from"]) ?? "", nameOf(told["to"]) ?? ""];
    if (flight === undefined) this.#out.infer(() => this.#fly(told, from, to, index, this.#out.now, false));
    this.#lose(flight?.message ?? { id: index + 1, type: typeOf(told["type"]), from, to });
  }

  #lose({ id, type, from, to }: Message): void {
    this.#flying.delete(id);
    this.#out.happen({ kind: "lost", message: id, type, from, to, reason: "loss" });
  }

  /** settle emits the assumed arrivals and losses up to a time. */
  settle(until: Micros): void {
    while (this.ends.length > 0) {
      const next = this.ends.reduce((a, b) => (b.at < a.at ? b : a));
      if (next.at > until) return;
      this.ends = this.ends.filter((end) => end !== next);
      this.#out.now = Math.max(this.#out.now, next.at);
      const { message, arrives, id } = next;
      this.#out.infer(() =>
        arrives ? this.#arrive(this.#out.replicas.get(message.to), message, id) : this.#lose(message),
      );
    }
  }

  clientSend(from: string, to: string, message: Row, index: number): void {
    const end = this.#out.lines.matches.endOf(index);
    const at =
      end === undefined ? this.#out.now + Math.round(this.#out.lines.matches.latency) : this.#out.order.instant(end);
    const ends = Math.max(this.#out.now + 1, at);
    const sent = this.#fly(message, from, to, index, ends, true);
    if (end === undefined) this.ends = [...this.ends, { at: ends, message: sent, arrives: true }];
  }

  clientReceive(from: string, to: string, message: Row, index: number): void {
    const source = this.#out.lines.matches.sourceOf(index);
    this.#arrive(
      undefined,
      (source === undefined ? undefined : this.#flying.get(source + 1)?.message) ??
        this.#unsent(message, from, to, index),
    );
  }
}

export function emitCuts(out: Emitter, links: readonly unknown[]): void {
  const cuts = links.flatMap((link): (readonly [string, string])[] => {
    const [from, to] = Array.isArray(link) ? [nameOf(link[0]), nameOf(link[1])] : [];
    return from === undefined || to === undefined ? [] : [[from, to]];
  });
  const words =
    cuts.length === 0
      ? { reason: "healed" }
      : { reason: "cuts", links: [], which: cuts.map(([from, to]) => `${from}→${to}`) };
  out.keep({ kind: "network", cuts, ...out.rest.network, ...words });
}

function flightOf({ message, at, arrives, dies }: EventOf<"sent">): Flight {
  return {
    ...message,
    sent: at,
    ...(arrives === undefined ? {} : { arrives }),
    ...(dies === undefined ? {} : { dies }),
  };
}
