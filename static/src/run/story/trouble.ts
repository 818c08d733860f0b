// Trouble that recurs because of a setting. The same events then repeat forever, so the card names their cause instead of
// narrating them.

import type { EventOf, Micros, Server, State } from "../../wire/protocol";
import { isCandidate } from "../condition";
import { connected, isOpen, reach, workingLeader } from "../reach";
import { type Cause, type Line, noTrouble, type Plot, type Step, serverOf, type Trouble } from "./plot";

/** Whether a setting has kept servers timing out since the visitor's last action. */
export function isRecurring(plot: Pick<Plot, "recurs"> | undefined): boolean {
  return plot?.recurs === true;
}

export function followTrouble(plot: Plot, { event, before }: Step): Plot {
  const { trouble } = plot;
  const note = (changes: Partial<Trouble>): Plot => ({ ...plot, trouble: { ...trouble, ...changes } });
  switch (event.kind) {
    case "lost": {
      if (event.reason !== "loss" || !isOpen(before, event.from, event.to)) return plot;
      const [from, to] = [serverOf(before, event.from), serverOf(before, event.to)];
      const victim = from && isCandidate(from) ? from : to && (isCandidate(to) || from?.role === "leader") && to;
      return victim ? note({ hit: { ...trouble.hit, [victim.server]: event.at } }) : plot;
    }
    case "timerFired":
      return event.timer === "election" ? timeOut(plot, event, before) : plot;
    case "vote":
      return event.reason === "led" ? note({ shielded: workingLeader(before)?.currentTerm }) : plot;
    case "role": {
      if (event.to === "leader") return { ...plot, wins: plot.wins + 1 };
      if (event.to === "candidate") return trouble.causes.length > 0 ? note({ isChallenged: true }) : plot;
      // An election that began before the settings changed says nothing about the new ones.
      const isOusted = event.reason === "noQuorum" || (trouble.isChallenged && event.reason?.startsWith("higher"));
      return event.from === "leader" && isOusted ? note({ ousted: [...trouble.ousted.slice(-1), event] }) : plot;
    }
    default:
      return plot;
  }
}

/** What is left of the trouble after an action. A request doesn't change it, and new settings must prove themselves. */
export function afterDeed({ trouble, settings }: Plot, deed: Line): Pick<Plot, "trouble" | "settings"> {
  if (deed.requests) return { trouble, settings };
  if (!deed.changes) return { trouble: noTrouble, settings };
  const isReplaced = ({ servers, changes = [] }: Line): boolean =>
    String(servers) === String(deed.servers) && changes.some(([name]) => deed.changes?.some(([one]) => one === name));
  return {
    trouble: { ...noTrouble, began: trouble.began },
    settings: [...settings.filter((line) => !isReplaced(line)), deed].slice(-actionsShown),
  };
}

export const actionsShown = 3;

function timeOut(plot: Plot, { server, reason, at }: EventOf<"timerFired">, state: State): Plot {
  const one = serverOf(state, server);
  if (reason !== "expired" || one === undefined) return { ...plot, unheard: { ...plot.unheard, [server]: undefined } };
  const leader = workingLeader(state);
  const hadChance = leader ? connected(state, one, leader) : isCandidate(one) && reach(state, one).reached;
  const cause = hadChance ? causeOf(plot.trouble, one, state) : undefined;
  const how = cause === "loss" && one.role === "follower" ? "lost" : "silent";
  const unheard: Plot["unheard"] = { ...plot.unheard, [server]: leader && { leader: leader.server, how } };
  const next = { ...plot, unheard, timeouts: plot.timeouts + 1 };
  if (cause === undefined) return next;
  // Timeouts that come together belong to one election.
  const { began = at, causes } = plot.trouble;
  const recurs = plot.recurs || at - began >= state.electionTimeout[0];
  return { ...next, recurs, trouble: { ...plot.trouble, began, causes: [...new Set([...causes, cause])] } };
}

/** The average time for a request and its reply. */
export function roundTrip({ network }: State): Micros {
  return 2 * network.latency + network.jitter;
}

/** The setting that explains a timeout. The cluster's times explain nothing if a server or a link has its own. */
function causeOf({ hit }: Trouble, one: Server, state: State): Cause | undefined {
  const { electionTimeout, heartbeat, network, servers, links } = state;
  const [least, most] = electionTimeout;
  const isUniform =
    !state.manual &&
    servers.every(({ options }) => !options?.electionTimeout && !options?.heartbeat) &&
    links.every(({ latency, jitter }) => latency === undefined && jitter === undefined);
  if (isUniform && heartbeat >= least && !isCandidate(one)) return "heartbeat";
  if (isUniform && roundTrip(state) > least) return "roundTrip";
  if ((hit[one.server] ?? -1) >= (one.timers["election"]?.set ?? Infinity)) return "loss";
  return isUniform && isCandidate(one) && most - least < network.latency + network.jitter ? "narrow" : undefined;
}
