// The steps of a random run. A move that no longer applies does nothing, so any part of a run is also a run, and a run
// can be tried again on edited code.

import type { MessageType } from "./api";
import { clientNames, type Operation } from "./clients";
import { latency } from "./initial-state";
import type { Random } from "./random";
import type { Envelope } from "./recorder";
import type { Replica } from "./replica";
import { hasReached } from "./stages";
import { electionTimeout, heartbeat, type World } from "./world";

export type Move =
  | { readonly do: "timeout" | "beat" | "write" | "restart"; readonly server: string }
  | {
      readonly do: "ask";
      readonly server: string;
      readonly client: string;
      readonly op: Operation["op"];
      readonly key: string;
      readonly losesAnswer: boolean;
    }
  | { readonly do: "echo"; readonly server: string; readonly client: string; readonly seq: number }
  /** A leader gets n commands, and the requests that it sends for them are lost. */
  | { readonly do: "burst"; readonly server: string; readonly n: number }
  /** For n heartbeats, a leader reaches only these peers. */
  | { readonly do: "lead"; readonly server: string; readonly n: number; readonly peers: readonly string[] }
  /** Nothing happens for n election timeouts. */
  | { readonly do: "wait"; readonly server: string; readonly n: number }
  | {
      readonly do: "deliver" | "duplicate";
      readonly server: string;
      readonly from: string;
      readonly type: MessageType;
      /** How many newer messages of this type wait on the same link. */
      readonly age: number;
    };

/** Beyond this many messages, half are lost. The oldest few stay, so that they can arrive very late. */
const maxWaiting = 80;
const stragglers = 12;

/** What a random run has besides faults: single commands, long logs and quiet periods, or writes and reads. For the last, see reigns.ts. */
export type Mix = "plain" | "long" | "clients" | "reigns";

export function makeMove(world: World, move: Move): void {
  const server = world.server(move.server);
  if ("from" in move) {
    let [found, age]: [Envelope | undefined, number] = [undefined, 0];
    for (let i = world.network.length - 1; i >= 0 && age <= move.age; i--) {
      const one = world.network[i] as Envelope;
      if (one.to !== move.server || one.body.from !== move.from || one.body.type !== move.type) continue;
      found = one;
      age++;
    }
    if (found) world.deliver(found, move.do === "duplicate");
  } else if (move.do === "restart") world.restart(server);
  else if (move.do === "write") world.write(server);
  else if (move.do === "ask") world.clients.ask(move.client, server, move.op, move.key, move.losesAnswer);
  else if (move.do === "echo") world.clients.echo(move.client, server, move.seq);
  else if (move.do === "burst") for (let i = 0; i < move.n; i++) world.intercept(() => world.write(server));
  else if (move.do === "lead") lead(world, server, move.peers, move.n);
  else if (move.do === "wait") wait(world, move.n * electionTimeout[1]);
  else if ((move.do === "beat") === (server.role === "leader")) world.fire(server);
  if (world.network.length > maxWaiting) world.network.splice(stragglers, world.network.length - maxWaiting / 2);
}

export function wait(world: World, time: number): void {
  world.tick(time);
  world.recorder?.note(world.now, "wait", { time });
}

export function lead(world: World, leader: Replica, peers: readonly string[], beats: number): void {
  if (leader.role !== "leader") return;
  world.tick();
  if (peers.length === 0) world.recorder?.note(world.now, "silence", { server: leader.name });
  for (let i = 0; i < beats && leader.role === "leader"; i++) {
    const next = world.now + heartbeat - latency;
    for (const request of world.intercept(() => world.fire(leader))) {
      const reply = peers.includes(request.to) && world.deliver(request);
      if (reply) world.deliver(reply);
    }
    world.tick(next - world.now);
  }
}

/** Each run has its own mix of faults, which finds more than one average mix does. */
export function* randomMoves(world: World, stage: number, mix: Mix, random: Random): Generator<Move, never> {
  const rate = (...choices: readonly number[]): (() => boolean) => {
    const chance = random.pick(choices);
    return () => random.next() < chance;
  };
  const timesOut = rate(0.02, 0.05, 0.12);
  const restarts = hasReached(stage, "restart") ? rate(0, 0.02, 0.06) : rate(0);
  const writes = hasReached(stage, "replicate") && mix !== "clients" ? rate(0.2, 0.4, 0.6) : rate(0);
  const [isLate, repeats, winsAtOnce] = [rate(0.02, 0.1, 0.4), rate(0, 0.1, 0.3), rate(0, 0.5, 0.9)];
  // Until logs can be repaired, the leader must not change.
  const hasOneLeader = hasReached(stage, "replicate") && !hasReached(stage, "repair");
  const { servers } = world;
  const threats = new Set<string>();
  for (;;) {
    const leaders = servers.filter(({ role }) => role === "leader");
    const { network } = world;
    const threat = hasReached(stage, "commit") ? servers.find((one) => couldEraseCommit(one, servers)) : undefined;
    if (threat && !threats.has(threat.name)) {
      threats.add(threat.name);
      yield* election(threat, supporters(threat, servers));
    } else if (mix === "long" && leaders.length > 0 && random.next() < 0.15) {
      yield* longMoves(random.pick(leaders), stage, random);
    } else if (mix === "clients" && leaders.length > 0 && random.next() < 0.35) {
      yield clientMove(random.pick(random.next() < 0.1 ? servers : leaders), random);
    } else if (timesOut() || leaders.length + network.length === 0) {
      const candidate = hasOneLeader ? world.server("S1") : random.pick(servers);
      const voters = servers.filter((one) => one !== candidate);
      while (2 * voters.length > servers.length) voters.splice(random.between(0, voters.length), 1);
      if (world.program.readsClock && random.next() < 0.5) yield { do: "wait", server: candidate.name, n: 1 };
      if (winsAtOnce()) yield* election(candidate, voters);
      else yield { do: "timeout", server: candidate.name };
    } else if (restarts()) yield { do: "restart", server: random.pick(servers).name };
    else if (leaders.length > 0 && (network.length === 0 || random.next() < 0.2)) {
      if (writes()) yield { do: "write", server: random.pick(random.next() < 0.1 ? servers : leaders).name };
      else yield { do: "beat", server: random.pick(leaders).name };
    } else {
      const i = random.between(isLate() ? 0 : Math.max(0, network.length - servers.length), network.length);
      yield deliveryOf(network[i] as Envelope, world, repeats());
    }
  }
}

export function deliveryOf(envelope: Envelope, { network }: World, keepsCopy = false): Move {
  const { to: server, body } = envelope;
  const { from, type } = body;
  const newer = network
    .slice(network.indexOf(envelope) + 1)
    .filter((m) => m.to === server && m.body.from === from && m.body.type === type);
  return { do: keepsCopy ? "duplicate" : "deliver", server, from, type, age: newer.length };
}

function* longMoves({ name: server, peers, log }: Replica, stage: number, random: Random): Generator<Move> {
  const choice = random.next();
  if (choice < 0.3 && hasReached(stage, "replicate") && log.length < 40)
    yield { do: "burst", server, n: random.pick([2, 3, 6, 12, 24]) };
  else if (choice < 0.7)
    yield { do: "lead", server, n: random.pick([2, 4, 12]), peers: peers.filter(() => random.next() < 0.7) };
  else if (choice < 0.8) yield { do: "lead", server, n: random.pick([8, 24]), peers: [] };
  else if (choice < 0.9) yield { do: "wait", server, n: random.pick([1, 10, 400]) };
  else {
    // A slow link delivers several requests at once, and then all their replies.
    const peer = random.pick(peers);
    const ages = [3, 2, 1, 0];
    for (const _ of ages) yield { do: "beat", server };
    for (const age of ages) yield { do: "deliver", server: peer, from: server, type: "AppendEntries", age };
    for (const age of ages) yield { do: "deliver", server, from: peer, type: "AppendEntriesReply", age };
  }
}

function clientMove({ name: server, peers }: Replica, random: Random): Move {
  const [choice, client] = [random.next(), random.pick(clientNames)];
  if (choice < 0.25)
    return { do: "lead", server, n: random.pick([1, 3]), peers: peers.filter(() => random.next() < 0.7) };
  if (choice < 0.35) return { do: "echo", server, client, seq: random.between(1, 4) };
  const key = random.next() < 0.85 ? "x" : "y";
  return { do: "ask", server, client, op: choice < 0.65 ? "write" : "read", key, losesAnswer: random.next() < 0.15 };
}

export function* election(candidate: Replica, voters: readonly Replica[]): Generator<Move> {
  const server = candidate.name;
  for (let tries = 0; tries < 3; tries++) {
    // A former leader learns the current term from the replies to its heartbeat.
    const type = candidate.role === "leader" ? "AppendEntries" : "RequestVote";
    yield { do: type === "AppendEntries" ? "beat" : "timeout", server };
    for (const { name } of voters) {
      yield { do: "deliver", server: name, from: server, type, age: 0 };
      yield { do: "deliver", server, from: name, type: `${type}Reply`, age: 0 };
    }
    if (candidate.role === "leader") return;
  }
}

/** The servers that may vote for a candidate (§5.4.1). */
export function supporters(candidate: Replica, servers: readonly Replica[]): readonly Replica[] {
  const lastTerm = ({ log }: Replica): number => (log.length > 0 ? (log[log.length - 1]?.term ?? 0) : 0);
  return servers.filter(
    (one) => one !== candidate && (lastTerm(one) - lastTerm(candidate) || one.log.length - candidate.log.length) <= 0,
  );
}

/** A premature commit does harm only if the right server is elected next, which chance would seldom arrange. */
export function couldEraseCommit(candidate: Replica, servers: readonly Replica[]): boolean {
  const lacks = ({ log, commitIndex: index }: Replica): boolean =>
    index > candidate.log.length || (index > 0 && candidate.log[index - 1]?.term !== log[index - 1]?.term);
  return servers.some(lacks) && 2 * (supporters(candidate, servers).length + 1) > servers.length;
}
