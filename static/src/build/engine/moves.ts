// The steps of a random run. A move that no longer applies does nothing, so any part of a run is also a run, and a run
// can be tried again on edited code.

import type { MessageType } from "./api";
import type { Random } from "./random";
import type { Envelope } from "./recorder";
import type { Replica } from "./replica";
import { hasReached } from "./stages";
import type { World } from "./world";

export type Move =
  | { readonly do: "timeout" | "beat" | "write" | "restart"; readonly server: string }
  | {
      readonly do: "deliver" | "duplicate";
      readonly server: string;
      readonly from: string;
      readonly type: MessageType;
      /** How many newer messages of this type wait on the same link. */
      readonly age: number;
    };

/** Beyond this many messages, the oldest are lost. */
const maxWaiting = 80;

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
  else if ((move.do === "beat") === (server.role === "leader")) world.fire(server);
  if (world.network.length > maxWaiting) world.network.splice(0, world.network.length - maxWaiting / 2);
}

/** Each run has its own mix of faults, which finds more than one average mix does. */
export function* randomMoves(world: World, stage: number, random: Random): Generator<Move, never> {
  const rate = (...choices: readonly number[]): (() => boolean) => {
    const chance = random.pick(choices);
    return () => random.next() < chance;
  };
  const timesOut = rate(0.02, 0.05, 0.12);
  const restarts = hasReached(stage, "restart") ? rate(0, 0.02, 0.06) : rate(0);
  const writes = hasReached(stage, "replicate") ? rate(0.2, 0.4, 0.6) : rate(0);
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
    } else if (timesOut() || leaders.length + network.length === 0) {
      const candidate = hasOneLeader ? world.server("S1") : random.pick(servers);
      const voters = servers.filter((one) => one !== candidate);
      while (2 * voters.length > servers.length) voters.splice(random.between(0, voters.length), 1);
      if (winsAtOnce()) yield* election(candidate, voters);
      else yield { do: "timeout", server: candidate.name };
    } else if (restarts()) yield { do: "restart", server: random.pick(servers).name };
    else if (leaders.length > 0 && (network.length === 0 || random.next() < 0.2)) {
      if (writes()) yield { do: "write", server: random.pick(random.next() < 0.1 ? servers : leaders).name };
      else yield { do: "beat", server: random.pick(leaders).name };
    } else {
      const i = random.between(isLate() ? 0 : Math.max(0, network.length - servers.length), network.length);
      const { to: server, body } = network[i] as Envelope;
      const { from, type } = body;
      const newer = network.slice(i + 1).filter((m) => m.to === server && m.body.from === from && m.body.type === type);
      yield { do: repeats() ? "duplicate" : "deliver", server, from, type, age: newer.length };
    }
  }
}

function* election(candidate: Replica, voters: readonly Replica[]): Generator<Move> {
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
function supporters(candidate: Replica, servers: readonly Replica[]): readonly Replica[] {
  const lastTerm = ({ log }: Replica): number => (log.length > 0 ? (log[log.length - 1]?.term ?? 0) : 0);
  return servers.filter(
    (one) => one !== candidate && (lastTerm(one) - lastTerm(candidate) || one.log.length - candidate.log.length) <= 0,
  );
}

/** A premature commit does harm only if the right server is elected next, which chance would seldom arrange. */
function couldEraseCommit(candidate: Replica, servers: readonly Replica[]): boolean {
  const lacks = ({ log, commitIndex: index }: Replica): boolean =>
    index > candidate.log.length || (index > 0 && candidate.log[index - 1]?.term !== log[index - 1]?.term);
  return servers.some(lacks) && 2 * (supporters(candidate, servers).length + 1) > servers.length;
}
