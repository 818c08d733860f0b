// What is so at each moment of a trace, as far as its events tell.

import type { EventOf, Message, ServerName } from "../../wire/protocol";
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
};

export type Missing = Extract<Gap, "noTerms" | "noStarts" | "noPrevTerm" | "someArrivals" | "noSnapshotApplies">;

/** So many answers without a request are no chance: a server that ends can print one late. */
const often = 3;

export class Cluster {
  private readonly servers = new Map<ServerName, Server>();
  private readonly messages = new Messages();
  /** The requests that those of them answer that are replies. */
  private readonly requests = new Messages();
  private readonly coverage: Coverage = { logs: false, arrivals: false, appends: false, prevTerms: false, unasked: 0 };
  /** Whether members have joined or left: then who counts for a majority is not known here. */
  changed = false;

  readonly snapshotsLogged: boolean;
  readonly failure: string | undefined;
  readonly mayHaveAborted: boolean;
  /** Whether a server has applied past a snapshot, and the trace doesn't show if the service got the snapshot first. */
  unseenSnapshots = false;

  constructor(names: readonly ServerName[], { silent = [], restarting = [], snapshotsLogged = false, failure, mayHaveAborted = false }: Untold) {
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
    };
    return (Object.keys(missing) as Missing[]).filter((gap) => missing[gap]);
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
  follow({ event, inferred, guess = false, request }: Told): void {
    switch (event.kind) {
      case "sent":
        this.messages.set(event.message.id, event.message);
        if (request !== undefined) this.requests.set(event.message.id, request);
        return this.sent(event.message, inferred);
      case "delivered":
        return this.delivered(event, !inferred && !guess);
      case "duplicated":
        return this.messages.set(event.copy.id, event.copy);
      case "role": {
        const server = this.server(event.server);
        server.role = event.to;
        server.since.role = event.seq;
        return;
      }
      case "term": {
        const server = this.server(event.server);
        if (event.to > server.term && server.role === "leader") server.role = "follower"; // and it may not say so (§5.1)
        if (event.to < server.term) server.forgets();
        server.term = event.to;
        server.termTold ||= !inferred;
        server.since.term = event.seq;
        return;
      }
      case "append": {
        const server = this.server(event.server);
        return server.has(appended(server, event, guess), event.seq, inferred);
      }
      case "truncate": {
        const server = this.server(event.server);
        return server.has(server.log.cut(event.fromIndex), event.seq, inferred);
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
        server.has(Log.upTo(event.lastIncludedIndex, inferred ? unknown : event.lastIncludedTerm), event.seq, inferred);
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

  private sent(message: Message, inferred: boolean): void {
    const { type, from, to, term, success, lastLogIndex, lastLogTerm = 0 } = message;
    const server = this.server(from);
    server.shows(message);
    if (!inferred) this.covers(message, server);
    if (type === "AppendEntriesReply") {
      if (success === false) server.refuses();
      else if (success === true && term === server.term) server.confirms(server.appends.answeredBy(to));
      server.appends.answered(to);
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

  private delivered({ seq, message: id, type, to }: EventOf<"delivered">, isSure: boolean): void {
    if (type !== "AppendEntries" && type !== "RequestVote" && type !== "InstallSnapshot") return;
    const message = this.messages.get(id);
    if (message === undefined) return;
    this.coverage.arrivals ||= isSure;
    const server = this.server(to);
    if (type === "RequestVote") return server.votesAsked.taken(message, seq, server.term, undefined, isSure);
    if (type === "AppendEntries") server.appends.taken(message, seq, server.term, server.logTold && !server.mayDiffer(message.prevLogIndex ?? 0) ? server.log : undefined, isSure);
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
