// A call of a handler with the state before and after it, for finding the cause of a failure.

import type { Entry, Micros } from "../../wire/protocol";
import type { Body, Handler } from "./api";
import type { ClientAnswer } from "./clients";
import type { Effects, Replica } from "./replica";

export type Snapshot = {
  readonly role: unknown;
  readonly term: number;
  readonly votedFor: unknown;
  /** Without the placeholder. */
  readonly log: readonly Entry[];
  /** Unlike `log`, this is up to date even if the handler threw. */
  readonly last: number;
  readonly commitIndex: number;
  readonly applied: number;
  readonly nextIndex: Readonly<Record<string, unknown>>;
  readonly matchIndex: Readonly<Record<string, unknown>>;
};

export type Transition = Effects & {
  readonly at: Micros;
  readonly server: string;
  readonly peers: readonly string[];
  readonly handler: Handler;
  readonly answers: readonly ClientAnswer[];
  readonly input: unknown;
  readonly message: Body | undefined;
  /** What the message answers, if it is a reply. */
  readonly request: Body | undefined;
  /** For a restart, this is the state before the crash. */
  readonly before: Snapshot;
  readonly after: Snapshot;
  /** Every server afterward. */
  readonly cluster: Readonly<Record<string, Snapshot>>;
};

export function snapshot({ memory, term, log, commitIndex, applied }: Replica): Snapshot {
  const byPeer = (all: unknown): Record<string, unknown> =>
    all instanceof Map ? Object.fromEntries(all) : { ...(all as object) };
  return {
    role: memory["role"],
    term,
    votedFor: memory["votedFor"],
    log: [...log],
    last: Array.isArray(memory["log"]) ? memory["log"].length - 1 : 0,
    commitIndex,
    applied,
    nextIndex: byPeer(memory["nextIndex"]),
    matchIndex: byPeer(memory["matchIndex"]),
  };
}

export function termAt({ log }: Snapshot, index: number): number | undefined {
  return index === 0 ? 0 : log[index - 1]?.term;
}

export function isSameEntry(a: Entry | undefined, b: Entry | undefined): boolean {
  return a !== undefined && a.term === b?.term && a.data?.value === b.data?.value;
}

/** The last index up to which two logs are the same. */
export function agreement(a: Snapshot, b: Snapshot | undefined): number {
  const i = a.log.findIndex((entry, i) => !isSameEntry(entry, b?.log[i]));
  return i < 0 ? a.log.length : i;
}

/** The index from which a log kept its old entries, although an earlier one was overwritten. */
export function keptFrom(before: Snapshot, after: Snapshot): number | undefined {
  const same = agreement(before, after);
  let kept = before.log.length;
  while (kept > same && isSameEntry(before.log[kept - 1], after.log[kept - 1])) kept--;
  return kept < before.log.length && after.log.length === before.log.length ? kept + 1 : undefined;
}
