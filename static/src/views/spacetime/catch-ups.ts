// Notices when a server that was behind has caught up: it was sent entries that were committed without it, and now has
// all that its leader had committed by then.

import type { Event, Message, ServerName, State } from "../../wire/protocol";

export class CatchUps {
  readonly #commitIndex: Map<ServerName, number>;
  /** The index that each server must reach. */
  readonly #goals = new Map<ServerName, number>();

  constructor({ servers }: State) {
    this.#commitIndex = new Map(servers.map(({ server, commitIndex }) => [server, commitIndex]));
  }

  /** Takes a message that is news. A copy of one that is still on its way doesn't mean that its receiver is behind. */
  sent({ type, from, to, entries = [], leaderCommit = 0, lastIncludedIndex = 0 }: Message): void {
    if (type === "InstallSnapshot") this.#goals.set(to, Math.max(lastIncludedIndex, this.#commitIndex.get(from) ?? 0));
    // Nobody misses a no-op.
    const missed = entries.some((entry) => entry.type !== "noop" && entry.index <= leaderCommit);
    if (type === "AppendEntries" && missed) this.#goals.set(to, leaderCommit);
  }

  /** Whether the event's server catches up with it. */
  completes(event: Event): boolean {
    if (event.kind === "commit") this.#commitIndex.set(event.server, event.index);
    if (event.kind !== "append" && event.kind !== "installed") return false;
    const first = event.kind === "append" ? (event.entries[0]?.index ?? 0) : 0;
    const last = event.kind === "append" ? (event.entries.at(-1)?.index ?? 0) : event.lastIncludedIndex;
    const goal = this.#goals.get(event.server) ?? Infinity;
    if (last < goal) return false;
    this.#goals.delete(event.server);
    // Otherwise it had those entries all along, and only its reply was lost.
    return first <= goal;
  }
}
