// Random runs in which leadership goes back and forth without restarts. They find state that a server wrongly keeps from
// one term to the next. That takes four or five elections with just the right messages between them, which runs that
// pick one message at a time almost never reach.

import { clientNames, type Operation } from "./clients";
import { couldEraseCommit, deliveryOf, election, type Move, supporters } from "./moves";
import type { Random } from "./random";
import type { Replica } from "./replica";
import type { World } from "./world";

type Moves = Generator<Move, void>;

export function* reigns(world: World, hasClients: boolean, random: Random): Moves {
  const { servers, clients } = world;
  const chance = (p: number): boolean => random.next() < p;
  // Each run has its own habits. S1 is the server that keeps coming back.
  const holds = random.pick(hasClients ? [0.4, 0.9] : [0.1, 0.5]);
  const returns = random.pick([0.5, 1]);
  const settles = random.pick([0.3, 0.9]);
  const idles = random.pick([0.2, 0.5]);
  const readShare = random.pick([0.3, 0.7]);

  /** Just enough servers to make a majority with one more. */
  function quorum(from: readonly Replica[]): readonly Replica[] {
    const chosen = [...from];
    while (2 * chosen.length > servers.length) chosen.splice(random.between(0, chosen.length), 1);
    return chosen;
  }

  /** One heartbeat reaches some followers. Their replies may stay in flight. */
  function* exchange({ name }: Replica, followers: readonly Replica[], isHeld = false): Moves {
    const peers = followers.map((one) => one.name);
    if (!isHeld) return yield { do: "lead", server: name, n: 1, peers };
    yield { do: "beat", server: name };
    for (const server of peers) yield { do: "deliver", server, from: name, type: "AppendEntries", age: 0 };
  }

  /** Replicates until the leader has committed its log, and so before the followers learn that. */
  function* commit(leader: Replica, followers: readonly Replica[]): Moves {
    for (let i = 0; i === 0 || (i < 8 && leader.role === "leader" && leader.commitIndex < leader.log.length); i++)
      yield* exchange(leader, followers);
  }

  function* request({ name: server }: Replica, op: Operation["op"]): Moves {
    if (!hasClients) return yield { do: "write", server };
    const client = clientNames.find((name) => !clients.waiting.has(name)) ?? random.pick(clientNames);
    yield { do: "ask", server, client, op, key: "x", losesAnswer: false };
  }

  /** Delivers the delayed replies that won't make a server step down. */
  function* stragglers(server: Replica): Moves {
    for (const one of world.network.filter(({ to, request }) => to === server.name && request !== undefined))
      if (one.body.term <= server.term && world.network.includes(one) && chance(0.8)) yield deliveryOf(one, world);
  }

  /** A leader that doesn't know that it was deposed gets a request, and then old replies or the new leader's log. */
  function* mislead(deposed: Replica, leader: Replica, voters: readonly Replica[]): Moves {
    for (let n = hasClients ? random.between(1, 3) : 0; n > 0; n--) {
      yield* request(leader, "write");
      yield* commit(leader, voters);
    }
    yield* request(deposed, chance(0.85) ? "read" : "write");
    if (chance(0.8)) yield* stragglers(deposed);
    if (chance(hasClients ? 0.9 : 0.3)) for (let i = 0; i < 3; i++) yield* exchange(leader, [deposed]);
  }

  function* reign(leader: Replica, voters: readonly Replica[]): Moves {
    const others = servers.filter((one) => one !== leader);
    const outsiders = others.filter((one) => !voters.includes(one));
    const audience = (): readonly Replica[] => (chance(0.7) ? voters : quorum(others));
    const deposed = outsiders.find(({ role }) => role === "leader");
    if (hasClients && chance(0.4)) yield* request(leader, "read");
    if (chance(holds)) yield* stragglers(leader);
    if (deposed && chance(hasClients ? 0.8 : 0.2)) yield* mislead(deposed, leader, voters);
    if (chance(0.4)) yield* exchange(leader, outsiders);
    for (let n = chance(idles) ? 0 : random.between(1, 4); n > 0 && leader.role === "leader"; n--) {
      const op = chance(readShare) ? "read" : "write";
      yield* request(leader, op);
      if (chance(0.2)) yield* exchange(leader, quorum(others), true);
      if (op === "read" || chance(0.7)) yield* commit(leader, audience());
    }
    if (chance(hasClients ? settles : settles / 3)) {
      for (const client of [...clients.waiting.keys()])
        yield { do: "ask", server: leader.name, client, op: "read", key: "x", losesAnswer: false };
      yield* commit(leader, chance(0.7) ? others : voters);
    }
    if (chance(hasClients ? 0.1 : 0.5)) yield* request(leader, "write");
    if (chance(holds)) yield* exchange(leader, chance(0.5) ? others : quorum(others), true);
  }

  for (;;) {
    const threat = servers.find((one) => couldEraseCommit(one, servers));
    const able = servers.filter(
      (one) => one !== world.leader && 2 * (supporters(one, servers).length + 1) > servers.length,
    );
    const returning = able.find((one) => one.name === "S1" && chance(returns));
    const candidate = threat ?? returning ?? random.pick(able.length > 0 ? able : servers);
    const voters = quorum(supporters(candidate, servers));
    if (world.program.readsClock && chance(0.7)) yield { do: "wait", server: candidate.name, n: 1 };
    yield* election(candidate, voters);
    if (candidate.role === "leader") yield* reign(candidate, voters);
  }
}
