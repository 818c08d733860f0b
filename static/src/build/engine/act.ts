// Carries out the playground's commands on a learner's cluster.

import { reduce } from "../../run/reducer";
import type { Command, Event } from "../../wire/protocol";
import { initialState } from "./initial-state";
import type { Change } from "./replica";
import type { World } from "./world";

export function act(world: World, command: Command): void {
  const { recorder } = world;
  const state = initialState(world.servers.length);
  const rewire = (change: Change): void => {
    world.tick();
    world.cuts = reduce({ ...state, cuts: world.cuts }, change as Event).cuts;
    recorder?.add(world.now, change);
  };
  switch (command.do) {
    case "timeout":
    case "beat":
      // A quick second click can name a server that the first one crashed.
      if (world.server(command.server).isUp) world.fire(world.server(command.server));
      break;
    case "crash":
    case "restart":
      world[command.do](world.server(command.server));
      break;
    case "write": {
      const server = command.to ? world.server(command.to) : (world.leader ?? world.servers.find(({ isUp }) => isUp));
      if (server?.isUp) world.write(server);
      break;
    }
    case "cut":
    case "heal": {
      const { do: reason, from, to } = command;
      rewire({ kind: "link", reason, from, to, both: command.do === "heal" || command.both === true });
      recorder?.note(world.now, reason, { from, to });
      break;
    }
    case "partition":
    case "healAll": {
      const groups = command.do === "partition" ? command.groups : [state.founders];
      const pairs = state.founders.flatMap((a) => world.server(a).peers.map((b) => [a, b] as const));
      const cuts = pairs.filter((pair) => !groups.some((group) => pair.every((name) => group.includes(name))));
      if (cuts.length > 0) world.counts.partitions++;
      rewire({ kind: "network", reason: cuts.length > 0 ? "partition" : "healed", ...state.network, cuts, groups });
      recorder?.note(world.now, command.do, { groups: groups.map((group) => `{${group.join(", ")}}`).join(" ") });
      break;
    }
    case "drop":
    case "delay": {
      const envelope = world.network.find(({ id }) => id === command.message);
      if (envelope === undefined) break;
      world.tick();
      if (command.do === "drop") world.lose(envelope, "dropped");
      else envelope.due += command.by;
      recorder?.note(world.now, command.do, { from: envelope.body.from, to: envelope.to });
      break;
    }
    default: // "play" only lets time pass
  }
}
