// What happens to the other servers: who falls behind, who catches up, and who joins or leaves.

import type { Event, Server, State } from "../../wire/protocol";
import { baseOf } from "../logs";
import { isJoint } from "../membership";
import { connected, workingLeader } from "../reach";
import { lineOf, type Plot, type Step, say, sayAgain, serverOf } from "./plot";
import { entryAt } from "./requests";

/** Whether a server has the leader's log up to an index. In Raft, one matching entry proves that (§5.3). */
export function hasUpTo(server: Server, leader: Server, index: number, { algorithm }: State): boolean {
  if (index <= Math.max(server.commitIndex, baseOf(server))) return true;
  if (algorithm === undefined) {
    const term = index === baseOf(leader) ? leader.snapshot?.lastIncludedTerm : entryAt(leader, index)?.term;
    return term !== undefined && entryAt(server, index)?.term === term;
  }
  return (
    index <= leader.log.length &&
    leader.log.slice(server.commitIndex, index).every(({ index: slot, type, data }) => {
      const own = entryAt(server, slot);
      return own?.type === type && own.data?.client === data?.client && own.data?.serial === data?.serial;
    })
  );
}

export function followReplicas(plot: Plot, step: Step): Plot {
  const { event, before, after } = step;
  switch (event.kind) {
    case "restarted":
    case "thawed":
    case "network":
    case "link":
    case "added":
      return rejoin(plot, step);
    case "lost": {
      if (event.reason !== "dropped") return plot;
      const index = before.messages.find(({ id }) => id === event.message)?.entries?.at(-1)?.index;
      const [to, from] = [serverOf(after, event.to), serverOf(after, event.from)];
      return index && to && from?.role === "leader" && !hasUpTo(to, from, index, after) ? lag(plot, to, index) : plot;
    }
    case "refused":
      return event.reason === "gap" && lineOf(plot, "drop")?.servers?.includes(event.server)
        ? say(plot, { kind: "gap", servers: [event.server], event })
        : plot;
    case "snapshot": {
      // The leader's automatic snapshots explain why the logs shrink.
      const isNews = plot.lines.at(-1)?.event !== event && workingLeader(after)?.server === event.server;
      return isNews && !after.workload ? sayAgain(plot, { kind: "event", server: event.server, event }) : plot;
    }
    case "installed":
      return catchUp(sayAgain(plot, { kind: "snapshot", server: event.server, event }), event, after);
    case "append":
    case "accept":
    case "chosen":
      return catchUp(plot, event, after);
    case "commit": {
      const leader = serverOf(after, event.server);
      if (event.reason !== "counted" || leader === undefined) return plot;
      const known = Math.max(...before.servers.map(({ commitIndex }) => commitIndex));
      const entries = leader.log.slice(Math.max(0, known - baseOf(leader)), event.index - baseOf(leader));
      const { data: config, index: configIndex = 0 } = entries.filter(({ type }) => type === "config").at(-1) ?? {};
      if (!config?.voters || configIndex === plot.configIndex) return plot;
      const next = { ...plot, configIndex };
      if (isJoint({ voters: [], ...config })) return next;
      const all = config.voters.length;
      // With a rule off, a committed change can be lost, and then committed again.
      return sayAgain(next, { kind: "members", servers: config.voters, have: Math.floor(all / 2) + 1, all, event });
    }
    default:
      return plot;
  }
}

function lag(plot: Plot, { server }: Server, index: number): Plot {
  return { ...plot, lagging: [...plot.lagging.filter((one) => one.server !== server), { server, index }] };
}

/** Notes the servers that were out of touch and lack committed entries. */
function rejoin(plot: Plot, { before, after }: Step): Plot {
  const furthest = after.servers.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
  const index = furthest.commitIndex;
  const wasAway = ({ server }: Server): boolean => {
    const then = serverOf(before, server);
    return then === undefined || !connected(before, then, furthest);
  };
  const behind = after.servers.filter((one) => wasAway(one) && !hasUpTo(one, furthest, index, after));
  return behind.reduce((next, one) => lag(next, one, index), plot);
}

function catchUp(
  plot: Plot,
  event: Extract<Event, { kind: "append" | "accept" | "chosen" | "installed" }>,
  after: State,
): Plot {
  const goal = plot.lagging.find(({ server }) => server === event.server);
  const [server, leader] = goal ? [serverOf(after, event.server), workingLeader(after)] : [];
  if (!goal || !server || !leader || !hasUpTo(server, leader, Math.max(goal.index, leader.commitIndex), after))
    return plot;
  const next = { ...plot, lagging: plot.lagging.filter((one) => one !== goal) };
  const isTold = plot.lines.some(
    ({ kind, servers }) => kind.startsWith("overwritten") && servers?.includes(event.server),
  );
  return isTold || server === leader ? next : say(next, { kind: "caughtUp", servers: [event.server], event });
}
