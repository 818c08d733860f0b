// The configuration that each server goes by. The chart keeps no logs, so it follows the servers' reports.

import { inForce } from "../../run/membership";
import type { Configuration, Event, EventOf, ServerName, State } from "../../wire/protocol";

type Adopted = Configuration & { readonly index: number };

export class Configurations {
  readonly #founders: Configuration;
  /** Oldest first. A crash can lose the latest ones, and the server doesn't report that. */
  readonly #adopted = new Map<ServerName, readonly Adopted[]>();

  constructor(base: State) {
    this.#founders = { voters: base.founders };
    for (const server of base.servers) {
      const config = inForce(server, base);
      if (config.index > 0) this.#adopted.set(server.server, [config]);
    }
  }

  of(server: ServerName): Configuration {
    return this.#adopted.get(server)?.at(-1) ?? this.#founders;
  }

  add(event: Event): void {
    switch (event.kind) {
      case "config":
        this.#adopted.set(event.server, [...this.#before(event.server, event.index), event]);
        break;
      case "crashed":
        this.#adopted.set(event.server, this.#before(event.server, event.fromIndex ?? event.lastIndex + 1));
        break;
      case "wiped":
        this.#adopted.delete(event.server);
        break;
      case "forced":
        this.#adopted.set(event.server, [{ index: event.lastIndex, voters: [event.server] }]);
        break;
    }
  }

  /**
   * The votes that count. In a joint configuration, those of the new voters. A server can campaign until its removal is
   * committed, but without its own vote (dissertation §4.2.2).
   */
  votesIn({ server, votes, have }: EventOf<"tally">): number {
    const isOutside = this.#adopted.get(server)?.at(-1)?.voters.includes(server) === false;
    return have ?? votes.filter((voter) => voter !== server || !isOutside).length;
  }

  #before(server: ServerName, index: number): readonly Adopted[] {
    return this.#adopted.get(server)?.filter((one) => one.index < index) ?? [];
  }
}
