// The API that a learner's code is written against. It may grow, but what it has must keep its meaning.
// See docs/guides/build.md.

export const apiVersion = 1;

/** The comment with which a file names its version. */
export const apiHeader = /^\/\/ Raft Playground API (\d+)/m;

/** Each handler, with its parameters after `server`. */
export const handlers = {
  onStart: ["saved"],
  onElectionTimeout: [],
  onRequestVote: ["request"],
  onRequestVoteReply: ["reply", "request"],
  onHeartbeatTimeout: [],
  onAppendEntries: ["request"],
  onAppendEntriesReply: ["reply", "request"],
  onClientRequest: ["command"],
  onWrite: ["request"],
  onRead: ["request"],
} as const;

export type Handler = keyof typeof handlers;

/** Figure 2's fields. A message may have others. */
export const messageFields = {
  RequestVote: ["term", "lastLogIndex", "lastLogTerm"],
  RequestVoteReply: ["term", "voteGranted"],
  AppendEntries: ["term", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"],
  AppendEntriesReply: ["term", "success"],
} as const;

export type MessageType = keyof typeof messageFields;

export type LogEntry = { readonly term: number; readonly command?: unknown };

/** A read has no value. */
export type ClientRequest = {
  readonly client: string;
  readonly seq: number;
  readonly key: string;
  readonly value?: number;
};

export type Body = {
  readonly type: MessageType;
  readonly from: string;
  readonly term: number;
  readonly voteGranted?: boolean;
  readonly success?: boolean;
  readonly prevLogIndex?: number;
  readonly prevLogTerm?: number;
  readonly lastLogIndex?: number;
  readonly lastLogTerm?: number;
  readonly leaderCommit?: number;
  readonly candidateId?: unknown;
  readonly leaderId?: unknown;
  readonly entries?: readonly LogEntry[];
};

export const limits = {
  /** In the file. */
  characters: 100_000,
  /** In one call of a handler. The first two grow with the log. */
  statements: 100_000,
  sends: 500,
  logLines: 20,
  /** In one message, or one call of save. */
  values: 10_000,
  /** In one run. */
  entries: 1_000,
  inFlight: 1_000,
  calls: 30_000,
} as const;
