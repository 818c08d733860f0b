// The servers that aren't voters in their own configuration. One can still campaign until its removal is committed, but
// its own vote doesn't count (dissertation §4.2.2).

import { inForce } from "../../run/membership";
import type { Event, EventOf, ServerName, State } from "../../wire/protocol";

export class Outsiders {
  /** The index of the configuration that leaves each one out. */
  readonly #since = new Map<ServerName, number>();

  constructor(base: State) {
    for (const server of base.servers) {
      const { voters, index } = inForce(server, base);
      if (index > 0 && !voters.includes(server.server)) this.#since.set(server.server, index);
    }
  }

  add(event: Event): void {
    if (event.kind === "config" && !event.voters.includes(event.server)) {
      this.#since.set(event.server, event.index);
    } else if (event.kind === "config" || event.kind === "wiped" || event.kind === "forced") {
      this.#since.delete(event.server);
    } else if (event.kind === "crashed") {
      const unsaved = event.fromIndex ?? event.lastIndex + 1;
      if ((this.#since.get(event.server) ?? 0) >= unsaved) this.#since.delete(event.server);
    }
  }

  /** The votes that count. In a joint configuration, those of the new voters. */
  votesIn({ server, votes, have }: EventOf<"tally">): number {
    return have ?? votes.filter((voter) => voter !== server || !this.#since.has(server)).length;
  }
}
