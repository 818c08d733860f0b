// The database's clients. Each has one request at a time, and repeats it until it gets an answer (§8). The trace viewer's
// linearizability checker judges the answers.

import { linearizability } from "../../trace/judge/clients";
import { Judge } from "../../trace/judge/judge";
import type { Event, Micros } from "../../wire/protocol";
import type { ClientRequest } from "./api";
import { labelOf, show } from "./data";
import { fail, failure } from "./failure";
import type { Replica, Response } from "./replica";

export const clientNames = ["Ann", "Bo", "Cy"];

export type Operation = {
  readonly id: number;
  readonly op: "write" | "read";
  readonly request: ClientRequest;
  readonly invoked: Micros;
  returned: Micros;
  /** What was written or read. A missing key reads as "". */
  value: string;
  /** The servers that have the request, and whether an answer from each would arrive. */
  readonly sentTo: Map<string, boolean>;
};

/** An answer to a client that was waiting for it. */
export type ClientAnswer = { readonly request: ClientRequest; readonly result: string; readonly isLost: boolean };

/** What clients need of the cluster. */
type Cluster = {
  readonly now: Micros;
  readonly commands: Set<unknown>;
  readonly highestCommit: number;
  readonly recorder?: { answer(answer: ClientAnswer): void } | undefined;
  request(server: Replica, request: ClientRequest): void;
};

export class Clients {
  readonly history: Operation[] = [];
  readonly waiting = new Map<string, Operation>();
  /** Until the stage about reads, a read goes only to a leader that is up to date. */
  readsAnywhere = false;
  readonly #cluster: Cluster;
  #judge: Judge | undefined;
  #writes = 0;
  #events = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Sends a new request, or repeats the one that the client is waiting for. */
  ask(client: string, server: Replica, op: Operation["op"], key: string, losesAnswer = false): void {
    const pending = this.waiting.get(client);
    if ((pending?.op ?? op) === "read" && !this.readsAnywhere && !this.#isUpToDate(server)) return;
    const operation = pending ?? this.#begin(client, op, key);
    operation.sentTo.set(server.name, !losesAnswer);
    this.#cluster.request(server, operation.request);
  }

  retry(client: string, server: Replica): void {
    const pending = this.waiting.get(client);
    if (pending) this.ask(client, server, pending.op, pending.request.key);
  }

  /** Delivers a late copy of a request that has been answered. */
  echo(client: string, server: Replica, seq: number): void {
    const operation = this.#operationsOf(client)[seq - 1];
    if (operation && operation !== this.waiting.get(client)) this.#cluster.request(server, operation.request);
  }

  receive(server: Replica, { client, seq, result, line }: Response): void {
    const operation = this.waiting.get(client);
    const arrives = operation?.sentTo.get(server.name);
    if (operation?.request.seq !== seq || arrives === undefined) return;
    const { op, request } = operation;
    if (op === "write" ? result !== "OK" : typeof (result ?? 0) !== "number")
      throw failure({ kind: "error", code: `${op}Result`, fields: { client, value: show(result) }, line });
    this.#cluster.recorder?.answer({ request, result: String(result ?? null), isLost: !arrives });
    if (!arrives) return;
    this.waiting.delete(client);
    operation.returned = this.#cluster.now;
    if (op === "read") operation.value = String(result ?? "");
    if (!this.#isLinearizable("return", operation)) this.#failRead(operation);
  }

  #operationsOf(client: string): readonly Operation[] {
    return this.history.filter(({ request }) => request.client === client);
  }

  #isUpToDate({ role, commitIndex, applied, log }: Replica): boolean {
    const { highestCommit, commands } = this.#cluster;
    return (
      role === "leader" &&
      commitIndex >= highestCommit &&
      !log.slice(applied, commitIndex).some(({ data }) => commands.has(data?.value))
    );
  }

  #begin(client: string, op: Operation["op"], key: string): Operation {
    const request: ClientRequest = {
      client,
      seq: this.#operationsOf(client).length + 1,
      key,
      ...(op === "write" && { value: ++this.#writes }),
    };
    // The request arrives in the next step, after any answer of this one.
    const invoked = this.#cluster.now + 0.5;
    const operation = {
      id: this.history.length,
      op,
      request,
      invoked,
      returned: Infinity,
      value: String(request.value ?? ""),
      sentTo: new Map(),
    };
    this.history.push(operation);
    this.waiting.set(client, operation);
    if (op === "write") this.#cluster.commands.add(labelOf(request));
    this.#isLinearizable("invoke", operation);
    return operation;
  }

  #isLinearizable(kind: "invoke" | "return", { id, op, request, value }: Operation): boolean {
    const { client, key, seq: serial } = request;
    const event = {
      kind,
      seq: ++this.#events,
      at: this.#cluster.now,
      id,
      client,
      serial,
      op,
      key,
      value,
      result: value,
    };
    this.#judge ??= new Judge([], { exact: true }, undefined, [linearizability]);
    return this.#judge.take({ event: event as Event, line: event.seq, inferred: false }).length === 0;
  }

  /** Only a read can contradict the history. The failure names an operation that shows its value to be outdated. */
  #failRead(read: Operation): never {
    const { client, key } = read.request;
    const fields = { client, key, result: read.value || "null" };
    const others = this.history.filter((one) => one !== read && one.request.key === key);
    const same = others.filter(({ value }) => value === read.value);
    if (read.value !== "" && same.length === 0) fail("safety", "readUnwritten", fields);
    const since = read.value === "" ? 0 : Math.min(...same.map(({ returned }) => returned));
    const newer = others.filter(
      (one) => one.value !== read.value && one.invoked > since && one.returned < read.invoked,
    );
    const witness = newer.filter(({ op }) => op === "write").at(-1) ?? newer.at(-1);
    if (witness === undefined) fail("safety", "readUnexplained", fields);
    fail("safety", witness.op === "write" ? "staleAfterWrite" : "staleAfterRead", {
      ...fields,
      other: witness.request.client,
      value: witness.value || "null",
    });
  }
}
