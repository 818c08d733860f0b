// What is so at each moment of a trace, as far as its events tell.

import type { EventOf, Message, ServerName } from "../../wire/protocol";
import { bits } from "../parse/inference";
import type { Gap, Told } from "./finding";
import { Log, unknown } from "./log";
import { Messages } from "./messages";
import { Server } from "./server";
import type { Coverage } from "./server";

/** Untold names the servers of which no line is their own, and those that can begin anew without one that says so. */
export type Untold = { readonly silent?: readonly ServerName[]; readonly restarting?: readonly ServerName[] } & {
  /** Whether the trace logs each snapshot that is handed to the service. */
  readonly snapshotsLogged?: boolean;
  /** The test's messages, if it failed. */
  readonly failure?: string | undefined;
  /** Whether the trace logs each applied entry, and the run may have ended at a wrong one. */
  readonly mayHaveAborted?: boolean;
  /** The state that every server logs itself: see inference.ts. */
  readonly says?: number;
  /** Whether the lab tracer wrote the trace, so that no change of state, message, apply or cut is missing. */
  readonly traced?: boolean;
  /** Whether the events come from a simulation, which knows every log at every moment. */
  readonly exact?: boolean;
  /** The last index in a server's snapshot, or 0. */
  readonly snapshotOf?: (server: ServerName) => number;
};

export type Missing = Extract<Gap, "noTerms" | "noStarts" | "noPrevTerm" | "someArrivals" | "noSnapshotApplies" | "logsDisagree">;

export const saysWrongLeader = /has \d+ .*leaders|expected no leader/;

/** So many answers without a request are no chance: a server that ends can print one late. */
const often = 3;

export class Cluster {
  private readonly servers = new Map<ServerName, Server>();
  private readonly messages = new Messages();
  /** The requests that those of them answer that are replies. */
  private readonly requests = new Messages();
  private readonly coverage: Coverage = { logs: false, arrivals: false, appends: false, prevTerms: false, unasked: 0, exact: false };
  /** Whether members have joined or left: then who counts for a majority is not known here. */
  changed = false;

  readonly snapshotsLogged: boolean;
  readonly failure: string | undefined;
  readonly mayHaveAborted: boolean;
  /** Whether a server has applied past a snapshot, and the trace doesn't show if the service got the snapshot first. */
  unseenSnapshots = false;

  readonly traced: boolean;
  readonly snapshotOf: (server: ServerName) => number;
  /** Whether a leader's request has contradicted its own log. The two may be numbered differently, so they can't be compared. */
  logsDisagree = false;
  /** When the network last changed. */
  rewired = 0;
  private says: number;
  private cuts: readonly (readonly [ServerName, ServerName])[] = [];
  /** Each candidate's log when it sent a request. */
  private readonly candidateLogs = new WeakMap<Message, Log>();

  constructor(names: readonly ServerName[], untold: Untold) {
    const { silent = [], restarting = [], snapshotsLogged = false, failure, mayHaveAborted = false, says = 0, traced = false, snapshotOf = () => 0 } = untold;
    this.says = says;
    this.traced = traced;
    this.snapshotOf = snapshotOf;
    // A test that passed is checked only against what its messages confirm, in case the tracer has misread a log.
    this.coverage.exact = untold.exact ?? (traced && failure !== undefined && this.logs("log"));
    this.mayHaveAborted = mayHaveAborted;
    this.snapshotsLogged = snapshotsLogged;
    this.failure = failure;
    for (const name of names) this.server(name);
    for (const name of silent) this.server(name).speaks = false;
    for (const name of restarting) this.server(name).mayRestart = true;
  }

  /** What the trace leaves out, so that some things can't be told. */
  get gaps(): readonly Missing[] {
    const { arrivals, appends, prevTerms, unasked } = this.coverage;
    const all = [...this.all];
    const missing: Readonly<Record<Missing, boolean>> = {
      noTerms: all.some(({ role }) => role !== "follower") && all.every(({ term }) => term === 0),
      noStarts: all.some(({ mayRestart }) => mayRestart),
      noPrevTerm: appends && !prevTerms,
      someArrivals: arrivals && unasked >= often,
      noSnapshotApplies: this.unseenSnapshots,
      logsDisagree: this.logsDisagree,
    };
    return (Object.keys(missing) as Missing[]).filter((gap) => missing[gap]);
  }

  /** Whether each server's log is known at every moment. */
  get exact(): boolean {
    return this.coverage.exact;
  }

  /** Whether no server can have an entry yet, because none has acted as leader. */
  get isBeforeEntries(): boolean {
    return this.traced && !this.coverage.appends && !this.coverage.logs;
  }

  /** isDoubtful reports whether a traced lab's leader is only inferred, and the test doesn't confirm it. A follower can send AppendEntries by mistake. */
  isDoubtful({ inferred }: Told): boolean {
    return inferred && this.traced && !saysWrongLeader.test(this.failure ?? "");
  }

  /** logs reports whether every server logs this part of its state. */
  logs(what: keyof typeof bits): boolean {
    return (this.says & bits[what]) !== 0;
  }

  /** logOf is a server's whole log, unless it may have entries that no line has shown. */
  logOf(server: Server): Log | undefined {
    if (this.exact) return server.log;
    const isEmpty = this.logs("log") && server.log.end === 0 && !server.snapshotDue;
    return (server.logTold || server.isPlaced || isEmpty) && !server.mayDiffer(server.log.end + 1) ? server.log : undefined;
  }

  /** candidateLog is the log of the candidate that sent a request, if it was known. */
  candidateLog(request: Message): Log | undefined {
    return this.candidateLogs.get(request);
  }

  /** reaches reports whether two servers are up and, as far as the trace shows, connected. */
  reaches(a: ServerName, b: ServerName): boolean {
    return this.server(a).up && this.server(b).up && !this.cuts.some(([from, to]) => (from === a && to === b) || (from === b && to === a));
  }

  reachesMajority(name: ServerName): boolean {
    return [...this.all].filter((other) => this.reaches(name, other.name)).length >= this.majority(this.size);
  }

  get size(): number {
    return this.servers.size;
  }

  /** How many of so many are a majority. */
  majority(voters: number): number {
    return Math.floor(voters / 2) + 1;
  }

  get all(): Iterable<Server> {
    return this.servers.values();
  }

  server(name: ServerName): Server {
    let server = this.servers.get(name);
    if (server === undefined) {
      server = new Server(name, this.coverage);
      this.servers.set(name, server);
    }
    return server;
  }

  /** The message that was sent with an id, unless that is long ago. */
  message(id: number): Message | undefined {
    return this.messages.get(id);
  }

  /** requestOf is the request that the reply with this id answers, if that is known. */
  requestOf(id: number): Message | undefined {
    return this.requests.get(id);
  }

  /** follow takes an event in, after it was judged. */
  follow({ event, line, inferred, guess = false, request }: Told): void {
    switch (event.kind) {
      case "sent":
        this.messages.set(event.message.id, event.message);
        if (request !== undefined) this.requests.set(event.message.id, request);
        return this.sent(event.message, inferred, request);
      case "network":
        this.cuts = event.cuts;
        this.rewired = event.at;
        return;
      case "progress":
        this.server(event.server).progress.set(event.peer, event);
        return;
      case "vote": {
        const server = this.server(event.server);
        if (event.for === server.name && server.role === "candidate") server.campaigned = event.term;
        return;
      }
      case "delivered":
        return this.delivered(event, !inferred && !guess);
      case "duplicated":
        return this.messages.set(event.copy.id, event.copy);
      case "role": {
        const server = this.server(event.server);
        server.role = server.loggedRole = event.to;
        server.wasCandidate ||= event.to === "candidate";
        server.progress.clear();
        if (event.to === "leader") server.led = event.term;
        else if (event.to === "candidate") server.campaigned = event.term;
        // It entered this term as a follower, so a vote for itself is left over from the term before.
        else if (line === server.termLine) server.campaigned = Math.min(server.campaigned, event.term - 1);
        server.since.role = event.seq;
        return;
      }
      case "term": {
        const server = this.server(event.server);
        if (event.to > server.term && server.role === "leader") server.role = "follower"; // and it may not say so (§5.1)
        if (event.to < server.term) server.forgets();
        server.voteBefore = server.votedFor;
        server.term = event.to;
        server.termLine = line;
        server.termAt = event.at;
        server.adopted = server.heardTerm >= event.to;
        server.termTold ||= !inferred;
        server.since.term = event.seq;
        return;
      }
      case "append": {
        const server = this.server(event.server);
        return server.has(appended(server, event, guess && !this.traced), event.seq, inferred);
      }
      case "truncate": {
        const server = this.server(event.server);
        const { log } = server;
        return server.has(event.fromIndex > log.base ? log.cut(event.fromIndex) : Log.upTo(event.fromIndex - 1), event.seq, inferred);
      }
      case "commit": {
        const server = this.server(event.server);
        server.commit = event.index;
        server.since.commit = event.seq;
        return;
      }
      case "apply": {
        const server = this.server(event.server);
        server.applied = event.index;
        server.appliedTold = true;
        server.snapshotDue &&= event.index < server.snapshotOffered;
        server.since.applied = event.seq;
        return;
      }
      case "loaded": {
        const server = this.server(event.server);
        server.appliedBeforeSnapshot = server.applied;
        server.applied = event.lastIncludedIndex;
        server.appliedTold = !guess;
        server.snapshotDue &&= !guess && event.lastIncludedIndex < server.snapshotOffered;
        server.since.applied = server.since.loaded = event.seq;
        return;
      }
      case "snapshot": {
        if (!inferred) return;
        // The log begins after entries that no line has shown. They may have come in a snapshot.
        const server = this.server(event.server);
        server.snapshotDue ||= server.applied < event.lastIncludedIndex;
        return server.has(event.lastIncludedIndex === 0 ? Log.empty : Log.upTo(event.lastIncludedIndex), event.seq, true);
      }
      case "installed": {
        const server = this.server(event.server);
        server.has(Log.upTo(event.lastIncludedIndex, inferred && !(this.exact && event.lastIncludedTerm > 0) ? unknown : event.lastIncludedTerm), event.seq, inferred);
        server.snapshotDue = inferred && server.applied < event.lastIncludedIndex;
        server.snapshotOffered = Math.max(server.snapshotOffered, event.lastIncludedIndex);
        if (inferred) return;
        server.commit = server.applied = event.lastIncludedIndex;
        server.since.commit = server.since.applied = event.seq;
        return;
      }
      case "added":
        this.server(event.server).endsAt(0, 0);
        this.changed = true;
        return;
      case "config":
        this.changed = true;
        return;
      case "persisted": {
        const server = this.server(event.server);
        server.disk = { term: event.hardState.currentTerm, votedFor: event.hardState.votedFor, seq: event.seq };
        return;
      }
      case "crashed":
        return this.server(event.server).crash(event);
      case "frozen":
      case "thawed":
        this.server(event.server).up = event.kind === "thawed";
        return;
      case "wiped": {
        const server = this.server(event.server);
        server.term = server.commit = server.applied = 0;
        server.disk = undefined;
        return server.has(Log.empty, event.seq, inferred);
      }
      case "forced": {
        const server = this.server(event.server);
        server.term = event.hardState.currentTerm;
        this.changed = true;
        return server.has(server.log.with(event.entries), event.seq, inferred);
      }
      case "restarted": {
        const server = this.server(event.server);
        server.up = true;
        server.begun = event.seq;
        server.term = event.hardState.currentTerm;
        return;
      }
      default:
    }
  }

  private sent(message: Message, inferred: boolean, request: Message | undefined): void {
    const { type, from, to, term, success, lastLogIndex, lastLogTerm = 0 } = message;
    const server = this.server(from);
    server.shows(message, request);
    if (!inferred) this.covers(message, server);
    // A reply whose result isn't traced may be a yes, and a request whose position isn't traced may cover any entry.
    if (request?.term !== undefined && success !== false && type !== "RequestVoteReply" && request.term >= server.term) {
      const index = request.lastIncludedIndex ?? (request.prevLogIndex ?? Infinity) + (request.entries?.length ?? 0);
      if (index > server.acknowledgedIn(request.term)) server.acknowledged = { term: request.term, index };
    }
    // The tracer logs a term before any request that has it, so it must be reading some other field.
    if (this.traced && type === "AppendEntries" && (term ?? 0) > server.term) this.says &= ~bits.term;
    if (type === "RequestVote" && term === server.term && (server.votedFor === from || !server.adopted)) {
      server.campaigned = term;
      // A request can leave after its sender has won and appended entries. It was built before that.
      const log = server.heardLeader < server.termAt && server.led < term && this.logs("log") ? this.logOf(server) : undefined;
      if (log !== undefined && log.lastTerm !== unknown) this.candidateLogs.set(message, log);
    }
    if (type === "AppendEntriesReply") {
      if (success === false) server.refuses();
      else if (success === true && term === server.term) server.confirms(server.appends.answeredBy(to));
      server.appends.answered(to);
      server.replied();
    } else if (type === "AppendEntries") server.offers(message);
    else if (type === "RequestVoteReply") server.votesAsked.answered(to);
    else if (type === "RequestVote" && lastLogIndex !== undefined) server.endsAt(lastLogIndex, lastLogTerm);
  }

  private covers({ type, to, prevLogTerm }: Message, { appends, votesAsked }: Server): void {
    if (type === "AppendEntries") {
      this.coverage.appends = true;
      this.coverage.prevTerms ||= prevLogTerm !== undefined;
    } else if ((type === "AppendEntriesReply" && !appends.awaits(to)) || (type === "RequestVoteReply" && !votesAsked.awaits(to))) this.coverage.unasked++;
  }

  private delivered({ seq, at, message: id, type, to }: EventOf<"delivered">, isSure: boolean): void {
    const message = this.messages.get(id);
    if (message === undefined) return;
    const server = this.server(to);
    if (message.term !== undefined && message.term > server.heardTerm && type !== "PreVote") server.heardTerm = message.term;
    if (type !== "AppendEntries" && type !== "RequestVote" && type !== "InstallSnapshot") return;
    this.coverage.arrivals ||= isSure;
    if (type === "RequestVote") return server.votesAsked.taken(message, seq, server.term, this.logOf(server), isSure);
    if ((message.term ?? Infinity) >= server.term) server.heardLeader = at;
    if (type === "AppendEntries") server.appends.taken(message, seq, server.term, server.logTold && (this.exact || !server.mayDiffer(message.prevLogIndex ?? 0)) ? server.log : undefined, isSure);
    else if ((message.lastIncludedIndex ?? Infinity) > server.applied) {
      server.snapshotDue = true;
      server.snapshotOffered = Math.max(server.snapshotOffered, message.lastIncludedIndex ?? 0);
    }
    server.gets(message);
  }
}

/** The log with what is appended. If that doesn't follow on it, what lies between is not known. */
function appended(server: Server, { index, entries }: EventOf<"append">, guess: boolean): Log {
  return (index === server.log.end + 1 && !guess ? server.log : Log.upTo(index - 1)).with(entries);
}
