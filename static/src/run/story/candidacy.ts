// The story of a server that the visitor timed out: it asks for votes, and then wins, or loses for a reason.

import type { Server, State } from "../../wire/protocol";
import { isCandidate } from "../condition";
import { reach, wayOut } from "../reach";
import { type Ending, end } from "./ending-kinds";
import { type Line, lineOf, type Plot, type Step, say, serverOf, tookOverFrom } from "./plot";

export function followCandidacy(plot: Plot, { event, after }: Step): Plot {
  if (event.kind !== "role" && (event.kind !== "timerFired" || event.timer !== "election")) return plot;
  const { server } = event;
  const others = plot.asking.filter((name) => name !== server);
  if (event.kind === "timerFired" && event.reason === "forced") return { ...plot, asking: [...others, server] };
  const one = serverOf(after, server);
  if (one === undefined || !plot.asking.includes(server)) return plot;
  if (event.kind === "timerFired" || !isCandidate(one)) return { ...plot, asking: others };
  return reach(after, one).reached ? plot : say(plot, { kind: "futile", servers: [server], event });
}

/** The line that says why a candidate isn't winning. */
export function setback({ lines }: Plot, server = ""): Line | undefined {
  return lines.find(
    ({ kind, servers }) => ["denied", "stillLed", "futile"].includes(kind) && servers?.includes(server),
  );
}

export function candidacy(plot: Plot, state: State, leader: Server | undefined): Ending | undefined {
  const timedOut = plot.lines.flatMap(({ kind, servers = [] }) => (kind === "timeout" ? servers : []));
  const [server] = timedOut;
  // What happens to the visitor's data, a split vote and a lost majority have other endings.
  if (!server || lineOf(plot, "crashLeader", "write", "writeOld", "read", "splitVote") || wayOut(state))
    return undefined;
  if (leader && timedOut.includes(leader.server)) {
    const old = plot.unseated?.leader;
    return tookOverFrom(plot, leader, old) ? end({ kind: "replaced", leader: leader.server, server: old }) : undefined;
  }
  const reason = timedOut.length === 1 && !plot.winners.includes(server) ? setback(plot, server) : undefined;
  const asking = state.servers.filter(
    (one) => plot.asking.includes(one.server) && isCandidate(one) && one.status === "up",
  );
  // With an outdated log, the election is over once no voter is left to ask.
  const isOpen = state.messages.some(({ from, type }) => from === server && type.endsWith("Vote"));
  if (reason && ((reason.kind === "denied" && !isOpen) || asking.length === 0))
    return end({ kind: "defeated", server });
  if (asking.length === 0 || plot.winners.length > 0) return undefined;
  return end({ kind: "campaign", servers: asking.map((one) => one.server) });
}
