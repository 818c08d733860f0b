// A server as far as a trace tells it.

import type { Message, Micros, Role, Server, ServerName } from "../../wire/protocol";
import { baseOf, emptyAt, entriesOf } from "./chain";
import type { Chain } from "./chain";
import type { Saved } from "../judge/finding";

/** What is known of a server. Its parts are replaced, never changed: a copy shares them. */
export type Replica = {
  readonly name: ServerName;
  readonly says: number;
  up: boolean;
  role: Role;
  term: number;
  votedFor: ServerName | undefined;
  /** Whether it has begun again and not yet said whom its vote is for. */
  begins: boolean;
  leader: ServerName | undefined;
  votes: readonly ServerName[];
  commit: number;
  applied: number;
  log: Chain;
  /** Whether its logs are told with an entry that stands for none before the first. */
  headed: boolean;
  peers: Server["peers"];
  timerSet: Micros | undefined;
  /** Since when its process stands still. */
  frozen: Micros | undefined;
  /** The message that it took in last. */
  heard: Message | undefined;
  /** The requests that it has received and not yet answered, oldest first. */
  requests: readonly OpenRequest[];
  /** Whether it has restarted and not yet logged the log that it loaded. */
  reloads: boolean;
  /** A commitIndex that it has logged just ahead of the log that it refers to. */
  earlyCommit: number | undefined;
  /** The term of its snapshot's last entry. 0 if the entries before its log are simply unknown. */
  snapshotTerm: number;
  /** The last index that it has logged as being in its snapshot. */
  compacted: number;
  /** What it has persisted, if the trace logs that. */
  saved: Saved | undefined;
  /** The log as it was last printed, and what that became. Programs print the same entries over and over. */
  printed: { readonly entries: readonly unknown[]; readonly first: number | undefined; readonly log: Chain } | undefined;
};

/** OpenRequest is a request with the id that the trace gives it. */
export type OpenRequest = { readonly id: unknown; readonly message: Message };

export function fresh(name: ServerName, says: number): Replica {
  return {
    ...{ name, says, up: true, role: "follower", term: 0, votedFor: undefined, begins: false, leader: undefined, votes: [], commit: 0, applied: 0 },
    ...{ log: emptyAt(0), headed: false, peers: {}, timerSet: undefined, frozen: undefined, heard: undefined },
    ...{ requests: [], reloads: false, earlyCommit: undefined, snapshotTerm: 0, compacted: 0, saved: undefined, printed: undefined },
  };
}

/** serverOf is the server as the socket tells it. */
export function serverOf({ name, up, role, term, votedFor, leader, votes, commit, applied, log, peers, frozen, snapshotTerm }: Replica, voters: readonly ServerName[]): Server {
  const vote = votedFor === undefined ? {} : { votedFor };
  const base = baseOf(log);
  return {
    ...{ server: name, status: !up ? "crashed" : frozen === undefined ? "up" : "frozen", role, currentTerm: term, ...vote, ...(leader === undefined ? {} : { leader }) },
    ...{ commitIndex: commit, lastApplied: applied, log: entriesOf(log), votes, peers, rate: 1, inbox: [], machine: {} },
    ...(base === 0 ? {} : { snapshot: { lastIncludedIndex: base, lastIncludedTerm: snapshotTerm, config: { voters } } }),
    timers: {},
    disk: { currentTerm: term, ...vote, lastIndex: log.index, write: 0 },
  };
}
