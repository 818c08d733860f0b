// Records a run that will be shown: the playground's events for the picture, and the steps for the story.

import type { Event, Message, Micros, State } from "../../wire/protocol";
import type { Body, ClientRequest, Handler } from "./api";
import { ClientPicture } from "./client-picture";
import type { ClientAnswer } from "./clients";
import { show } from "./data";
import type { Fields } from "./failure";
import { changes, type Printed, printed } from "./fields";
import { latency } from "./initial-state";
import type { Output } from "./program";
import { type Change, type Replica, wireEntry } from "./replica";
import { keptFrom, type Snapshot, snapshot, type Transition } from "./transition";

export type Envelope = {
  readonly id: number;
  readonly to: string;
  readonly body: Body;
  /** What a reply answers. */
  readonly request: Body | undefined;
  readonly sent: Micros;
  due: Micros;
};

/** One call of a handler. */
export type Call = Output & {
  readonly at: Micros;
  readonly server: string;
  readonly handler: Handler;
  /** The server's term before the call. */
  readonly term: number;
  readonly message: Message | undefined;
  readonly clientRequest: ClientRequest | undefined;
  readonly answers: ClientAnswer[];
  readonly isDuplicate: boolean;
  /** Whether a newer message on the same link arrived first, or a client already has its answer. */
  readonly isLate: boolean;
  /** The arguments after `server`, printed. */
  readonly inputs: readonly string[];
  readonly events: Change[];
  /** What the handler changed, called and returned, written as code. */
  readonly effects: string[];
  /** The server's fields afterward. */
  readonly state: string[];
  /** Changes that the picture doesn't show, but that often cause a failure later. */
  readonly bookkeeping: Partial<Record<"votedFor" | "nextIndex" | "matchIndex", string>>;
  /** Whether the file doesn't define the handler. */
  isMissing?: boolean;
  /** Whether it granted the vote or accepted the entries, if it replied. */
  agrees?: boolean | undefined;
  /** If it overwrote entries in the middle of its log, the first index after them. */
  keptFrom?: number | undefined;
};

export function isFromClient({ handler, clientRequest }: Call): boolean {
  return handler === "onClientRequest" || clientRequest !== undefined;
}

/** Something that was done to the cluster. */
export type Note = { readonly at: Micros; readonly note: string; readonly fields: Fields };

export type Step = Call | Note;

type Stamped = Change & { readonly at: Micros };
type Timer = { at: Micros; kind: "timerSet"; server: string; timer: string; deadline: Micros };
type Arrival = { readonly at: Micros; readonly lost: string | undefined };

/** The copies of a message get IDs that are this far apart. */
const copyStride = 1_000_000;

const constants = ["id", "peers", "clusterSize"];

export class Recorder {
  readonly steps: Step[] = [];
  readonly transitions: Transition[] = [];
  readonly clients = new ClientPicture((at, change) => this.#events.push({ ...change, at }));
  readonly #events: Stamped[] = [];
  readonly #flights = new Map<Envelope, { readonly isTimed: boolean; readonly arrivals: Arrival[] }>();
  /** Each server's fields after its latest call, printed. */
  readonly #fields = new Map<Replica, Printed>();
  readonly #timers = new Map<Replica, Timer>();
  readonly #voters = new Map<string, string[]>();
  readonly #newestOnLink = new Map<string, number>();
  /** Whether each request that has reached a server has been answered. */
  readonly #requests = new Map<unknown, boolean>();
  #arriving: Envelope | undefined;
  #call: Call | undefined;
  #cluster: Readonly<Record<string, Snapshot>> = {};
  #before: Printed = new Map();

  add(at: Micros, change: Change): void {
    this.#events.push({ ...change, at });
    this.#call?.events.push(change);
  }

  note(at: Micros, note: string, fields: Fields = {}): void {
    this.steps.push({ at, note, fields });
  }

  answer(answer: ClientAnswer): void {
    const call = this.#call as Call;
    call.answers.push(answer);
    this.clients.answer(call.at, call.server, answer);
    this.#requests.set(answer.request, !answer.isLost);
  }

  begin(at: Micros, server: Replica, handler: Handler, input: unknown, request: Body | undefined): Output {
    const envelope = this.#arriving;
    this.#arriving = undefined;
    this.#before = (handler !== "onStart" && this.#fields.get(server)) || printed(server.memory);
    this.#cluster = { [server.name]: snapshot(server), ...this.#cluster };
    const link = `${envelope?.body.from} ${server.name}`;
    const isLate = (envelope?.id ?? 0) < (this.#newestOnLink.get(link) ?? 0);
    if (envelope && !isLate) this.#newestOnLink.set(link, envelope.id);
    const clientRequest = handler === "onWrite" || handler === "onRead" ? (input as ClientRequest) : undefined;
    const isAnswered = this.#requests.get(clientRequest);
    if (clientRequest) this.#requests.set(clientRequest, isAnswered ?? false);
    this.#call = {
      clientRequest,
      answers: [],
      isLate: isAnswered ?? isLate,
      ...{ at, server: server.name, handler, term: server.term, message: envelope && wireMessage(envelope) },
      isDuplicate: envelope ? this.#flights.get(envelope)?.arrivals.length !== 1 : isAnswered !== undefined,
      inputs: [input, request].filter((one) => one !== undefined).map((one) => show(one)),
      ...{ events: [], effects: [], state: [], bookkeeping: {}, lines: new Set(), logs: [] },
    };
    this.steps.push(this.#call);
    return this.#call;
  }

  end(server: Replica, input: unknown, request: Body | undefined): void {
    const call = this.#call as Call;
    this.#call = undefined;
    call.isMissing = server.lacks(call.handler);
    const { sends, applies, reply, resetsTimer, saves } = server.effects;
    const fields = printed(server.memory, this.#before);
    this.#fields.set(server, fields);
    for (const [name, { text }] of fields)
      if (text !== "function" && !constants.includes(name)) call.state.push(`${name}: ${text}`);
    call.effects.push(...changes(this.#before, fields));
    this.clients.values(call.at, server, call.handler === "onStart");
    if (resetsTimer) call.effects.push("resetElectionTimer()");
    if (saves) call.effects.push(`save(${show(server.saved, 2)})`);
    if (applies.length > 0) call.effects.push(`apply(${show(applies).slice(1, -1)})`);
    for (const { client, seq, result } of server.effects.responses.slice(-8))
      call.effects.push(`respond(${show({ client, seq })}, ${show(result)})`);
    const receivers = new Map<string, string[]>();
    for (const { to, body } of sends.slice(0, 8)) {
      const { from: _, candidateId, leaderId, ...fields } = body;
      const text = show(fields);
      receivers.set(text, [...(receivers.get(text) ?? []), to]);
    }
    for (const [text, peers] of receivers) call.effects.push(`send(${text}) → ${peers.join(", ")}`);
    if (reply !== undefined) {
      const { from: _, type, ...fields } = reply;
      call.effects.push(`return ${show(fields)}`);
      call.agrees = type === "RequestVoteReply" ? reply.voteGranted : reply.success;
    }
    const { at, handler } = call;
    const [before, after] = [this.#cluster[server.name] as Snapshot, snapshot(server)];
    this.#cluster = { ...this.#cluster, [server.name]: after };
    this.transitions.push({
      ...server.effects,
      answers: call.answers,
      at,
      server: server.name,
      peers: server.peers,
      handler,
      input,
      message: call.message && (input as Body),
      request,
      before,
      after,
      cluster: this.#cluster,
    });
    call.keptFrom = keptFrom(before, after);
    this.#addBookkeeping(call, before, after);
    this.#addVotes(call, server);
  }

  #addBookkeeping({ bookkeeping, message, term, agrees }: Call, before: Snapshot, after: Snapshot): void {
    const vote = show(after.votedFor);
    const hasVoted = agrees && message?.type === "RequestVote";
    if (vote !== show(before.votedFor) && term === after.term && !hasVoted) bookkeeping.votedFor = vote;
    if (message?.type !== "AppendEntriesReply") return;
    for (const field of ["nextIndex", "matchIndex"] as const) {
      const value = show(after[field][message.from]);
      if (value !== show(before[field][message.from])) bookkeeping[field] = value;
    }
  }

  /** The ring shows a server's vote, and the votes that have reached a candidate, however the code counts them. */
  #addVotes({ at, server, message }: Call, { term, role, log, memory }: Replica): void {
    const { votedFor } = memory;
    const vote = typeof votedFor === "string" && /^S\d$/.test(votedFor) ? { votedFor } : undefined;
    if (
      vote &&
      (this.#before.get("votedFor")?.text !== show(votedFor) || this.#before.get("currentTerm")?.text !== show(term))
    )
      this.add(at, { kind: "vote", server, for: vote.votedFor, term, granted: true });
    this.add(at, { kind: "persisted", server, hardState: { currentTerm: term, ...vote }, lastIndex: log.length });
    if (role !== "candidate") return;
    const earlier = this.#voters.get(`${server} ${term}`) ?? (votedFor === server ? [server] : []);
    const votes = [...new Set([...earlier, ...(message?.voteGranted && message.term === term ? [message.from] : [])])];
    this.#voters.set(`${server} ${term}`, votes);
    this.add(at, { kind: "tally", server, peer: votes[votes.length - 1] ?? server, granted: true, votes });
  }

  timerSet(replica: Replica, at: Micros): void {
    const { name: server, role, deadline } = replica;
    const [old, timer] = [this.#timers.get(replica), role === "leader" ? "heartbeat" : "election"];
    if (old !== undefined) outlast(old, at);
    if (old && old.timer !== timer) this.#events.push({ at, kind: "timerStopped", server, timer: old.timer });
    const event: Timer = { at, kind: "timerSet", server, timer, deadline };
    this.#timers.set(replica, event);
    this.#events.push(event);
  }

  /** A script decides when a timer runs out, so the picture learns its deadline in hindsight. */
  timerEnds(replica: Replica, at: Micros): void {
    const timer = this.#timers.get(replica);
    if (timer !== undefined) timer.deadline = at;
  }

  departure(envelope: Envelope, isTimed: boolean): void {
    this.#flights.set(envelope, { isTimed, arrivals: [] });
  }

  arrival(envelope: Envelope, at: Micros, lost?: string): void {
    this.#flights.get(envelope)?.arrivals.push({ at, lost });
    this.#arriving = lost === undefined ? envelope : undefined;
  }

  /** Returns all events up to a time. A message that the script never delivered, or that a cut will stop, is drawn as lost. */
  events(end: Micros, cuts: State["cuts"]): Event[] {
    for (const timer of this.#timers.values()) outlast(timer, end);
    const events = [...this.#events];
    for (const [envelope, { isTimed, arrivals }] of this.#flights) {
      const { sent, due } = envelope;
      const isPending = isTimed || sent + latency / 2 > end;
      const isCut = cuts.some(([from, to]) => from === envelope.body.from && to === envelope.to);
      const fallback = isPending
        ? { at: Math.max(due, end + 1), lost: isCut ? "cut" : undefined }
        : { at: sent + latency / 2, lost: "loss" };
      for (const [i, { at, lost }] of (arrivals.length > 0 ? arrivals : [fallback]).entries()) {
        const message = { ...wireMessage(envelope), id: envelope.id + i * copyStride };
        const passage = { at, message: message.id, type: message.type, from: message.from, to: message.to };
        const fate = lost === "loss" || lost === "cut" ? { dies: at } : { arrives: lost ? Math.max(at, due) : at };
        events.push({ at: sent, kind: "sent", message, ...fate });
        if (at <= end)
          events.push(lost ? { kind: "lost", reason: lost, ...passage } : { kind: "delivered", ...passage });
      }
    }
    return events.sort((a, b) => a.at - b.at).map((event, i) => ({ ...event, seq: i + 1 }) as Event);
  }
}

/** Stretches a timer that a script kept from running out. */
function outlast(timer: Timer, at: Micros): void {
  if (timer.deadline < at - latency / 2) timer.deadline = at + 5 * latency;
}

function wireMessage({ id, to, body, request }: Envelope): Message {
  const { type, from, term, voteGranted = false, success = false } = body;
  const message = { id, type, from, to, term };
  if (type === "RequestVote") return message;
  if (type === "RequestVoteReply") return { ...message, voteGranted };
  const { prevLogIndex = 0, entries = [] } = request ?? body;
  if (type === "AppendEntriesReply") return { ...message, success, matchIndex: prevLogIndex + entries.length };
  return { ...message, prevLogIndex, entries: entries.map((entry, i) => wireEntry(entry, prevLogIndex + i + 1)) };
}
