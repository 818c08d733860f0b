// What the visitor did. Each action starts a new story, and actions at the same instant share one.

import type { EventOf, State } from "../../wire/protocol";
import { baseOf } from "../logs";
import { inForce, isJoint, membership } from "../membership";
import { oldLeader, workingLeader } from "../reach";
import type { Deed } from "./line-kinds";
import { type Claim, type Plot, type Step, say, serverOf } from "./plot";

export function followDeeds(plot: Plot, step: Step): Plot {
  const deed = deedOf(plot, step);
  if (deed === undefined) return plot;
  const { event } = step;
  const story =
    plot.acted === event.at ? plot : { ...plot, lines: [], acted: event.at, ledBy: workingLeader(step.before)?.server };
  return say(story, { ...deed, event, isDeed: true });
}

const asEvent = { kind: "event" } as const;

function deedOf(plot: Plot, { event, before, after }: Step): Claim<Deed> | undefined {
  switch (event.kind) {
    case "crashed":
      return {
        kind: workingLeader(before)?.server === event.server ? "crashLeader" : "crash",
        servers: [event.server],
      };
    case "restarted":
      return { kind: "restart", servers: [event.server] };
    case "frozen":
      return { kind: "freeze", servers: [event.server] };
    case "thawed":
      return { kind: "thaw", servers: [event.server] };
    case "timerFired":
      return event.reason === "forced" && event.timer === "election"
        ? { kind: "timeout", servers: [event.server] }
        : undefined;
    case "network":
      return networkChange(event, before);
    case "lost": {
      if (event.reason !== "dropped") return undefined;
      const hasEntries = before.messages.some(({ id, entries }) => id === event.message && entries?.length);
      return { kind: hasEntries ? "dropEntry" : "drop", servers: [event.to] };
    }
    case "sent": {
      const request = plot.requests.at(-1);
      if (!request?.isNew) return undefined;
      const server = event.message.to;
      const write = oldLeader(before)?.server === server ? "writeOld" : "write";
      return { kind: request.op === "read" ? "read" : write, server, requests: [request] };
    }
    case "append":
      return event.reason === "leader" && event.entries[0]?.type === "config" ? memberChange(event, before) : undefined;
    case "transfer":
      return event.reason === "started" ? asEvent : undefined;
    // The next three can also happen without an action.
    case "snapshot": {
      const server = serverOf(before, event.server);
      const every = server?.options?.snapshotEvery ?? before.options.snapshotEvery;
      const isDue = server && every > 0 && event.lastIncludedIndex - baseOf(server) >= every && before.now === event.at;
      return isDue ? undefined : asEvent;
    }
    case "duplicated":
      return [after.network, ...after.links].some(({ duplicate }) => duplicate) ? undefined : asEvent;
    case "delayed":
      return before.messages.some(({ id, arrives }) => id === event.message && arrives) ? asEvent : undefined;
    case "wiped":
    case "forced":
    case "disk":
    case "drift":
    case "link":
    case "options":
    case "serverOptions":
    case "ruleSet":
    case "manual":
    case "workload":
    case "contact":
    case "waiting":
      return asEvent;
    default:
      return undefined;
  }
}

function networkChange(event: EventOf<"network">, before: State): Claim<Deed> {
  const { reason, groups = [], loss, from, to } = event;
  const [was, is] = [before, event].map(
    ({ links }) => links?.find((link) => link.from === from && link.to === to)?.loss,
  );
  if (to && is !== undefined && is !== was)
    return { kind: "linkLoss", server: from, servers: [to], have: Math.round(is * 1000) / 10 };
  if (reason === "healed") return { kind: "heal" };
  if (loss !== before.network.loss) return { kind: "loss", have: Math.round(loss * 1000) / 10 };
  const [few = [], rest = [], ...more] = [...groups].sort((a, b) => a.length - b.length);
  const isClean = more.length === 0 && rest.length > 0 && !few.some((name) => rest.includes(name));
  if (reason !== "partition" || !isClean || few.length + rest.length !== before.servers.length) return asEvent;
  const leader = workingLeader(before)?.server;
  const servers = [...few].sort();
  return leader && few.includes(leader) ? { kind: "splitLeader", leader, servers } : { kind: "split", servers };
}

function memberChange({ server, entries }: EventOf<"append">, before: State): Claim<Deed> | undefined {
  const leader = serverOf(before, server);
  const old = leader && inForce(leader, before);
  // Leaving a joint configuration finishes the same change.
  if (old === undefined || isJoint(old)) return undefined;
  const { voters = [], learners = [], learnersNext = [] } = entries[0]?.data ?? {};
  const members = [...voters, ...learners, ...learnersNext];
  const added = members.filter((name) => membership(old, name) === "outside");
  const removed = [...old.voters, ...(old.learners ?? [])].filter((name) => !members.includes(name));
  if (added.length > 0 === removed.length > 0) return { kind: "reconfigure", servers: voters };
  return added.length > 0 ? { kind: "add", servers: added } : { kind: "remove", servers: removed };
}
