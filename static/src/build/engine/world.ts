// A cluster that runs a learner's code, watched by the trace viewer's judge. At first a script decides what happens
// next, one step at a time. Once `runFor` is called, timers and network delays decide.

import { type Fall, Judge, replicaProperties } from "../../trace/judge/judge";
import { bits } from "../../trace/parse/inference";
import type { Event, Micros } from "../../wire/protocol";
import { type Body, type ClientRequest, type Handler, limits } from "./api";
import { Clients } from "./clients";
import { type Fields, fail, failure, problemIn, stop } from "./failure";
import { Headway, lagsBehind } from "./headway";
import { latency, serverNames } from "./initial-state";
import type { Program } from "./program";
import { Random } from "./random";
import type { Envelope, Recorder } from "./recorder";
import { type Change, Replica } from "./replica";

export const heartbeat: Micros = 50_000;
export const electionTimeout = [150_000, 300_000] as const;

const fewCommands = 10;

const receivers = {
  RequestVote: "onRequestVote",
  RequestVoteReply: "onRequestVoteReply",
  AppendEntries: "onAppendEntries",
  AppendEntriesReply: "onAppendEntriesReply",
} as const;

export class World {
  readonly servers: readonly Replica[];
  /** Every command that a client has sent. */
  readonly commands = new Set<unknown>();
  readonly clients: Clients = new Clients(this);
  readonly headway = new Headway();
  /** Whether the run was cut short while the leader was still making progress. */
  ranOut = false;
  isInShortScenario = false;
  highestCommit = 0;
  readonly counts = { sent: 0, lost: 0, crashes: 0, partitions: 0, elections: 0 };
  /** The share of messages that are lost while timers decide. */
  lossRate = 0;
  /** The messages in flight, oldest first. */
  network: Envelope[] = [];
  cuts: readonly (readonly [string, string])[] = [];
  now: Micros = 0;
  /** A script stops before it passes this time. */
  stopAt: Micros = Infinity;
  isTimed = false;
  /** False in the stage that has logs, but doesn't ask the code to repair them yet. */
  repairsLogs = true;
  readonly #random: Random;
  readonly #judge: Judge;
  #violation: Fall | undefined;
  #events = 0;
  #calls = 0;
  #callsAtHeadway = -Infinity;

  constructor(
    readonly program: Program,
    size: number,
    seed: number,
    readonly recorder?: Recorder,
  ) {
    const names = serverNames(size);
    const peersOf = (name: string): string[] => names.filter((other) => other !== name);
    this.servers = names.map((name) => new Replica(name, peersOf(name), program));
    this.#random = new Random(seed);
    program.random = new Random(~seed);
    this.#judge = new Judge(names, { exact: true, says: bits.log }, undefined, replicaProperties);
  }

  server(name: string): Replica {
    return this.servers[name.charCodeAt(1) - 49] as Replica;
  }

  /** The leader with the highest term. */
  get leader(): Replica | undefined {
    let leader: Replica | undefined;
    for (const one of this.servers) if (one.role === "leader" && one.term >= (leader?.term ?? 0)) leader = one;
    return leader;
  }

  /** Even a slow leader can finish a short scenario, so code can't skip its checks by using up the run's limits. */
  get mayRunOut(): boolean {
    return !this.isInShortScenario || this.commands.size > fewCommands;
  }

  start(): void {
    for (const server of this.servers) this.#call(server, "onStart", null);
  }

  /** Makes a server's timer run out. */
  fire(server: Replica): void {
    this.tick();
    if (!this.isTimed) this.recorder?.timerEnds(server, this.now);
    this.#call(server, server.role === "leader" ? "onHeartbeatTimeout" : "onElectionTimeout");
  }

  write(server: Replica, command = this.nextCommand()): void {
    this.tick();
    this.commands.add(command);
    this.#call(server, "onClientRequest", command);
  }

  request(server: Replica, request: ClientRequest): void {
    this.tick();
    this.recorder?.clients.request(this.now, server, request);
    if (server.isUp) this.#call(server, request.value === undefined ? "onRead" : "onWrite", request);
  }

  /** Commands are a, b, c and so on, which fit in the table's narrow columns. */
  nextCommand(): string {
    for (let n = this.commands.size; ; n++) {
      const command = String.fromCharCode(97 + (n % 26)) + (Math.floor(n / 26) || "");
      if (!this.commands.has(command)) return command;
    }
  }

  /** Returns the reply. With `keep`, a duplicate stays in flight. */
  deliver(envelope: Envelope, keep = false): Envelope | undefined {
    this.tick();
    if (!keep) this.remove(envelope);
    this.recorder?.arrival(envelope, this.now);
    const { to, body, request } = envelope;
    return this.#call(this.server(to), receivers[body.type], body, request);
  }

  /** Plays a step, and takes the messages that it sent out of the network. */
  intercept(step: () => void): Envelope[] {
    const earlier = this.network.length;
    step();
    return this.network.splice(earlier);
  }

  remove(envelope: Envelope): void {
    const i = this.network.indexOf(envelope);
    if (i >= 0) this.network.splice(i, 1);
  }

  lose(envelope: Envelope, reason: string): void {
    this.counts.lost++;
    this.remove(envelope);
    this.recorder?.arrival(envelope, this.now, reason);
  }

  crash(server: Replica): void {
    this.tick();
    this.recorder?.note(this.now, "crash", { server: server.name });
    this.counts.crashes++;
    this.#setUp(server, false);
    server.forget();
  }

  restart(server: Replica): void {
    if (server.isUp) this.crash(server);
    this.tick();
    this.#setUp(server, true);
    this.#call(server, "onStart", server.saved);
  }

  #setUp(server: Replica, isUp: boolean): void {
    server.isUp = isUp;
    const disk = { hardState: { currentTerm: server.term }, lastIndex: server.log.length };
    this.#emit({ kind: isUp ? "restarted" : "crashed", server: server.name, ...disk });
  }

  /** Gives each step its own moment, so that the time bar can select it. */
  tick(duration: Micros = this.isTimed ? 1 : latency): void {
    if (this.now + duration > this.stopAt) throw stop;
    this.now += Math.max(0, duration);
  }

  /** Hands control to the timers. Of the messages in flight, only `kept` will arrive. */
  release(kept: Envelope[] = []): void {
    if (this.isTimed) return;
    this.isTimed = true;
    this.network = kept;
    for (const server of this.servers) if (server.isUp) this.#setTimer(server);
  }

  /** Lets time pass, and returns whether `isDone` ended that early. */
  runFor(duration: Micros, isDone?: () => boolean): boolean {
    this.release();
    const end = this.now + duration;
    while (!isDone?.()) {
      let [at, next]: [Micros, Replica | Envelope | undefined] = [end, undefined];
      for (const one of this.servers) if (one.isUp && one.deadline < at) [at, next] = [one.deadline, one];
      for (const one of this.network) if (one.due < at) [at, next] = [one.due, one];
      this.tick(at - this.now);
      if (next === undefined) return false;
      if (next instanceof Replica) this.fire(next);
      else if (this.#isCut(next.body.from, next.to)) this.lose(next, "cut");
      else if (this.lossRate > 0 && this.#random.next() < this.lossRate) this.lose(next, "loss");
      else if (this.server(next.to).isUp) this.deliver(next);
      else this.lose(next, "down");
    }
    return true;
  }

  #isCut(from: string, to: string): boolean {
    return this.cuts.some(([a, b]) => a === from && b === to);
  }

  #call(server: Replica, handler: Handler, input?: unknown, request?: Body): Envelope | undefined {
    const wasLeader = server.role === "leader";
    this.#violation = undefined;
    this.program.ms = Math.floor(this.now / 1000);
    this.program.output = this.recorder?.begin(this.now, server, handler, input, request);
    try {
      server.call(handler, input, request);
      server.observe(this.#emit, this.commands);
      const { sends, reply, resetsTimer } = server.effects;
      for (const { to, body } of sends) this.#send(to, body, undefined);
      const answer = reply && this.#send((input as Body).from, reply, input as Body);
      const isLeader = server.role === "leader";
      if (input === undefined || handler === "onStart" || isLeader !== wasLeader || (resetsTimer && !isLeader))
        this.#setTimer(server);
      this.#calls++;
      this.#failIfUnsafe();
      if (this.headway.watch(server, input)) this.#callsAtHeadway = this.#calls;
      if (this.#calls > limits.calls || this.network.length > limits.inFlight) this.#overflow();
      if (server.commitIndex > this.highestCommit) this.highestCommit = server.commitIndex;
      if (isLeader && !wasLeader) this.counts.elections++;
      for (const response of server.effects.responses) this.clients.receive(server, response);
      // An earlier leader's no-op would need repair.
      if (!this.repairsLogs && isLeader && !wasLeader && this.#hasNoopBefore(server.term)) throw stop;
      return answer;
    } catch (thrown) {
      const problem = problemIn(thrown);
      if (problem === undefined) throw thrown;
      throw failure({ ...problem, fields: { handler, server: server.name, ...problem.fields } });
    } finally {
      this.recorder?.end(server, input, request);
    }
  }

  /** Many messages are a flood, unless they are bringing a server up to date. */
  #overflow(): never {
    const { leader } = this;
    const isBehind = leader !== undefined && this.servers.some((one) => lagsBehind(one, leader));
    this.ranOut = this.mayRunOut && isBehind && this.#calls - this.#callsAtHeadway < limits.calls / 4;
    fail("error", "flood");
  }

  #hasNoopBefore(term: number): boolean {
    return this.servers.some(({ log }) =>
      log.some((entry) => entry.term < term && !this.commands.has(entry.data?.value)),
    );
  }

  #failIfUnsafe(): void {
    if (this.#violation === undefined) return;
    const { earlier: _, ...violation } = this.#violation;
    this.recorder?.add(this.now, violation);
    fail("safety", violation.code ?? "", violation.fields as Fields);
  }

  #setTimer(server: Replica): void {
    server.deadline = this.now + (server.role === "leader" ? heartbeat : this.#random.between(...electionTimeout));
    this.recorder?.timerSet(server, this.now);
  }

  #send(to: string, body: Body, request: Body | undefined): Envelope {
    const { type, from } = body;
    const delay = this.#isCut(from, to) ? latency / 2 : this.#random.between(0.9 * latency, 1.1 * latency);
    const envelope = { id: ++this.counts.sent, to, body, request, sent: this.now, due: this.now + delay };
    this.network.push(envelope);
    this.recorder?.departure(envelope, this.isTimed);
    // The judge sees every log, so it needs messages only to count votes.
    if (type === "RequestVote" || (type === "RequestVoteReply" && body.voteGranted)) {
      const message = { id: envelope.id, type, from, to, term: (request ?? body).term, voteGranted: true };
      this.#check({ kind: "sent", message });
    }
    return envelope;
  }

  readonly #emit = (change: Change): void => {
    this.recorder?.add(this.now, change);
    this.#check(change);
  };

  #check(change: Change): void {
    const event = change as Change & { seq: number; at: Micros };
    event.seq = ++this.#events;
    event.at = this.now;
    for (const { violation } of this.#judge.take({ event: event as Event, line: this.#calls, inferred: false }))
      this.#violation ??= violation;
  }
}
