// The ending while trouble recurs: the visitor's actions, what became of them, the cause and a tally.

import type { Micros, Server, State } from "../../wire/protocol";
import { awaited } from "./ending-data";
import { type Ending, end, type Headline, isOverdue, type Remark, surprise } from "./ending-kinds";
import { type Claim, heirOf, type Line, lineOf, type Plot, told } from "./plot";
import { holdout, lapsed, prospects, stored, workload } from "./remarks";
import { newest } from "./requests";
import { actionsShown, roundTrip } from "./trouble";

/** The tally's time moves in steps of this length, so that the card isn't redrawn for every message. */
const tallyStep = 100_000;

/** Whether the working leader has outlasted four of the longest timeouts. */
function hasLasted({ won }: Plot, { now, electionTimeout }: State): boolean {
  return now - (won?.at ?? 0) >= 4 * electionTimeout[1];
}

export function recurring(plot: Plot, state: State, leader: Server | undefined): Ending | undefined {
  // A cut or a removal has its own explanation, whatever the settings add.
  const isAboutLinks = plot.unseated?.because === "deaf" || plot.unseated?.because === "removed";
  if (!plot.recurs || isAboutLinks || holdout(state)) return undefined;
  const headline = headlineOf(plot, state, leader);
  if (headline === undefined) return undefined;
  const actions = [...new Set([...plot.settings, ...plot.lines.filter(({ isDeed }) => isDeed)])]
    .sort((a, b) => a.event.seq - b.event.seq)
    .slice(-actionsShown);
  const results = resultsOf(plot);
  const fate = lapsed(plot, leader) ?? workload(plot) ?? fateOf(plot, state, actions[0]?.event.at ?? 0, results);
  const took = Math.max(1, Math.ceil((state.now - (plot.acted ?? 0)) / tallyStep)) * tallyStep;
  const request = stuck(plot);
  const cause = causeOf(plot, state, headline.kind, leader);
  // What keeps a leader in place doesn't explain why a request is stuck.
  const remarks = request && headline.leader ? [fate, cause] : [cause, fate];
  const ending = end(request ?? headline, ...remarks);
  return {
    ...surprise(ending, headline.leader === undefined),
    brief: { lines: [...actions, ...results], tally: { took, timeouts: plot.timeouts, wins: plot.wins } },
  };
}

/** A phone shows no lines, so the headline says that the visitor's request is stuck. */
function stuck(plot: Plot): Claim<Headline> | undefined {
  const request = awaited(plot);
  if (request === undefined || !told(plot, "write", "writeOld", "read").includes(request)) return undefined;
  if (request.op !== "read") return { kind: "uncommitted", requests: [request] };
  return { kind: request.outcome ? "unanswered" : "reading", requests: [request] };
}

/** Returns nothing while the run is still best told as a story. */
function headlineOf(plot: Plot, state: State, leader: Server | undefined): Claim<Headline> | undefined {
  const { causes, ousted, shielded } = plot.trouble;
  // A slower network unseats one leader when it begins, and may leave the next one alone.
  const churns = ousted.length > (causes.includes("heartbeat") || causes.includes("loss") ? 0 : 1);
  if (leader === undefined) {
    const defeats = Object.values(plot.defeats).reduce((sum, count) => sum + count, 0);
    if (defeats > 1 && (!churns || isOverdue(ousted.at(-1)?.at, state))) return { kind: "noWinner" };
    return churns ? { kind: "unstable" } : undefined;
  }
  if (churns && !hasLasted(plot, state)) return { kind: "unstable" };
  if (!churns && shielded !== leader.currentTerm) return undefined;
  return { kind: plot.ledBy === leader.server && plot.wins === 0 ? "stillLed" : "led", leader: leader.server };
}

function causeOf({ trouble }: Plot, state: State, headline: Headline, leader: Server | undefined): Claim<Remark> {
  const { causes, ousted, shielded } = trouble;
  const [least, most] = state.electionTimeout;
  const times = { least, most };
  const isLeaderless = headline === "noWinner";
  if (headline !== "unstable" && leader && shielded === leader.currentTerm) return { kind: "shielded" };
  if (causes.includes("heartbeat") && (!isLeaderless || causes.length === 1))
    return { kind: "heartbeat", took: state.heartbeat, ...times };
  if (causes.includes("roundTrip")) return { kind: "roundTrip", took: roundTrip(state), ...times };
  if (!causes.includes("loss") || (isLeaderless && causes.includes("narrow")))
    return least === most ? { kind: "sameTimeout" } : { kind: "narrow", took: most - least };
  if (isLeaderless) return { kind: "lostVotes" };
  return { kind: ousted.at(-1)?.reason === "noQuorum" ? "lostReplies" : "lostHeartbeats" };
}

/** The lines that say what became of the last action. */
function resultsOf(plot: Plot): readonly Line[] {
  const chosen = [heirOf(plot), ...(lineOf(plot, "timeout")?.servers ?? [])];
  const won = lineOf(plot, "won");
  const results = [
    won?.leader && chosen.includes(won.leader) ? won : undefined,
    lineOf(plot, "aborted", "passedOver", "members"),
    lineOf(plot, "committed", "committedJoint", "committedShort", "inherited", "retried", "mismatch", "expired"),
    lineOf(plot, "readConfirmed", "readLease", "readLocal", "gaveUp"),
    lineOf(plot, "stale"),
  ];
  return plot.lines.filter((line) => results.includes(line));
}

/** How the latest request stands, unless a line says so, or it ended before the actions on the card. */
function fateOf(plot: Plot, state: State, since: Micros, results: readonly Line[]): Claim<Remark> | undefined {
  const request = plot.requests.at(-1);
  if (request === undefined || (request.committed?.at ?? request.returned ?? Infinity) < since) return undefined;
  if (results.some(({ requests }) => requests?.some(({ id }) => id === request.id))) return undefined;
  if (request.committed) return request === newest(plot.requests) ? stored(plot, state) : undefined;
  return request.outcome ? undefined : prospects(plot, request, state);
}
