// The last check of a finished Raft: real timers, steady traffic, and one fault after another.

import { act } from "./act";
import { clientNames } from "./clients";
import { Random } from "./random";
import type { Replica } from "./replica";
import type { World } from "./world";

/** `done` counts the answers that clients got, or without clients, the committed commands. */
export type Survival = Readonly<World["counts"] & { done: number }>;

const lossRate = 0.1;
const requestInterval = 100_000;
const requestsPerFault = 7;

export function playStorm(world: World, hasClients: boolean): void {
  const { servers } = world;
  const random = new Random(1);
  const leader = (): Replica => world.leader ?? random.pick(servers.filter(({ isUp }) => isUp));
  const crash = (): void => world.crash(leader());
  const isolate = (): void => {
    const { name, peers } = leader();
    const ally = random.pick(peers);
    act(world, { do: "partition", groups: [[name, ally], peers.filter((peer) => peer !== ally)] });
  };
  const recover = (): void => {
    if (world.cuts.length > 0) act(world, { do: "healAll" });
    for (const server of servers) if (!server.isUp) world.restart(server);
  };
  const cutPower = (): void => {
    for (const server of servers) world.crash(server);
    recover();
  };
  const request = (): void => {
    // A client can't tell a deposed leader from the real one.
    const leaders = servers.filter(({ role }) => role === "leader");
    if (leaders.length === 0) return;
    if (hasClients)
      world.clients.ask(
        random.pick(clientNames),
        random.pick(leaders),
        random.pick(["write", "read"] as const),
        "x",
        random.next() < lossRate,
      );
    else world.write(random.pick(leaders));
  };
  world.lossRate = lossRate;
  for (const fault of [crash, crash, recover, isolate, isolate, recover, cutPower, isolate, crash, recover]) {
    for (let i = 0; i < requestsPerFault; i++) {
      world.runFor(requestInterval);
      request();
    }
    fault();
  }
  world.lossRate = 0;
  world.runFor(requestsPerFault * requestInterval);
}

export function survivalOf({ counts, clients, leader, commands }: World): Survival {
  const committed = leader?.log.slice(0, leader.commitIndex).filter(({ data }) => commands.has(data?.value)) ?? [];
  return { ...counts, done: clients.history.length - clients.waiting.size || committed.length };
}
