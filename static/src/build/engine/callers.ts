// The clients while the learner plays with their database. Each sends its request to the server that the learner chose,
// and then repeats it to the newest leader until it has an answer (§8).

import type { Command, Micros } from "../../wire/protocol";
import { requestFlight } from "./client-picture";
import { clientNames, type Operation } from "./clients";
import type { World } from "./world";

type Call = { readonly op: Operation["op"]; to: string | undefined; due: Micros; isSent: boolean };

const retryAfter: Micros = 400_000;

export class Callers {
  readonly #world: World;
  readonly #calls = new Map<string, Call>();

  constructor(world: World) {
    this.#world = world;
  }

  ask({ do: op, to }: Command & { readonly do: Operation["op"] }): void {
    const { clients, now, recorder } = this.#world;
    clients.readsAnywhere = true;
    const isFree = (name: string): boolean => !clients.waiting.has(name) && this.#calls.get(name)?.isSent !== false;
    // Ann writes and Bo reads, so the picture shows both of their latest results.
    const client = [op === "write" ? "Ann" : "Bo", ...[...clientNames].reverse()].find(isFree);
    if (client !== undefined) this.#calls.set(client, { op, to, due: now + requestFlight, isSent: false });
    else recorder?.note(now + 1, "busy");
  }

  runUntil(end: Micros): void {
    const world = this.#world;
    for (const [client, { op }] of world.clients.waiting)
      if (!this.#calls.has(client))
        this.#calls.set(client, { op, to: undefined, due: world.now + retryAfter, isSent: true });
    for (;;) {
      const [next] = [...this.#calls].sort(([, a], [, b]) => a.due - b.due);
      if (next === undefined || next[1].due >= end) break;
      const [client, call] = next;
      world.runFor(call.due - world.now);
      if (call.isSent && !world.clients.waiting.has(client)) {
        this.#calls.delete(client);
        continue;
      }
      const server = call.to
        ? world.server(call.to)
        : (world.leader ?? world.servers.find(({ isUp }) => isUp) ?? world.server("S1"));
      [call.to, call.due, call.isSent] = [undefined, world.now + retryAfter, true];
      world.clients.ask(client, server, call.op, "x");
    }
    world.runFor(end - world.now);
  }
}
