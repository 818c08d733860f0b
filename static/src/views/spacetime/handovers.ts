// Finds each membership change and each leadership transfer once, although every server reports its own part in it.

import { isJoint } from "../../run/membership";
import type { Configuration, Entry, Event, EventOf, ServerName } from "../../wire/protocol";
import type { Configurations } from "./configurations";

export type MemberStep = "added" | "addedLearner" | "promoted" | "demoted" | "removed";

/** It begins when a leader appends it. A joint change `isCommitted` only when the new configuration alone is. */
export type MemberChange = {
  readonly steps: readonly (readonly [MemberStep, readonly ServerName[]])[];
  isCommitted: boolean;
};

export type Transfer = { readonly server: ServerName; readonly peer: ServerName; isAborted: boolean };

export type Handover = { readonly members: MemberChange } | { readonly transfer: Transfer };

type Members = { readonly voters: readonly ServerName[]; readonly learners: readonly ServerName[] };

type Proposal = {
  readonly leader: ServerName;
  readonly entry: Entry;
  readonly members: Members;
  readonly change: MemberChange;
};

export class Handovers {
  readonly #configurations: Configurations;
  #proposals: Proposal[] = [];
  readonly #transfers = new Map<ServerName, Transfer>();

  constructor(configurations: Configurations) {
    this.#configurations = configurations;
  }

  /** Returns what begins with the event. */
  add(event: Event): Handover | undefined {
    switch (event.kind) {
      case "append":
        return event.reason === "leader" ? this.#propose(event.server, event.entries[0]) : undefined;
      case "transfer":
        return this.#transfer(event);
      case "config":
        if (event.committed) this.#settle(event);
        return undefined;
      default:
        return undefined;
    }
  }

  #propose(leader: ServerName, entry: Entry | undefined): Handover | undefined {
    if (entry?.type !== "config") return undefined;
    const members = membersOf({ voters: [], ...entry.data });
    const steps = stepsBetween(membersOf(this.#configurations.of(leader)), members);
    // Leaving a joint configuration only completes a change.
    if (steps.length === 0) return undefined;
    const change = { steps, isCommitted: false };
    this.#proposals.push({ leader, entry, members, change });
    return { members: change };
  }

  #settle(config: EventOf<"config">): void {
    if (isJoint(config)) return;
    const members = membersOf(config);
    const decided = this.#proposals.filter(({ entry }) => entry.index <= config.index);
    const winner = decided.filter((one) => stepsBetween(one.members, members).length === 0).at(-1);
    for (const { leader, entry, change } of decided) {
      // After wiped disks, a term can have had two leaders.
      if (leader === winner?.leader && entry.term === winner.entry.term) change.isCommitted = true;
    }
    this.#proposals = this.#proposals.filter((one) => !decided.includes(one));
  }

  #transfer({ server, peer, reason }: EventOf<"transfer">): Handover | undefined {
    const running = this.#transfers.get(server);
    if (running && reason === "aborted") running.isAborted = true;
    if (reason !== "started") return undefined;
    const transfer = { server, peer, isAborted: false };
    this.#transfers.set(server, transfer);
    return { transfer };
  }
}

/** The members that a configuration has, or will have when it is no longer joint. */
function membersOf({ voters, learners = [], learnersNext = [] }: Configuration): Members {
  return { voters, learners: [...learners, ...learnersNext] };
}

function stepsBetween(before: Members, after: Members): MemberChange["steps"] {
  const [was, is] = [before.voters.concat(before.learners), after.voters.concat(after.learners)];
  const steps: MemberChange["steps"] = [
    ["added", after.voters.filter((name) => !was.includes(name))],
    ["addedLearner", after.learners.filter((name) => !was.includes(name))],
    ["promoted", after.voters.filter((name) => before.learners.includes(name))],
    ["demoted", after.learners.filter((name) => before.voters.includes(name))],
    ["removed", was.filter((name) => !is.includes(name))],
  ];
  return steps.filter(([, servers]) => servers.length > 0);
}
