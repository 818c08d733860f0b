// What the story says about violations, and about rules that are off.

import type { State } from "../../wire/protocol";
import { mainViolation } from "../main-violation";
import { inForce, leading } from "../membership";
import { workingLeader } from "../reach";
import type { Violation } from "../violation";
import { type Ending, end, type Remark, surprise } from "./ending-kinds";
import { type Claim, lineOf, type Plot, type Step, say, unsay } from "./plot";
import { holds, newest } from "./requests";

export function followSafety(plot: Plot, { event, after }: Step): Plot {
  if (event.kind === "wiped")
    return { ...plot, isUnsafe: true, wiped: [...new Set([...(plot.wiped ?? []), event.server])].sort() };
  if (event.kind === "forced" || event.kind === "ruleSet") return { ...plot, isUnsafe: true };
  if (event.kind !== "violation" || mainViolation(after.violations)?.seq !== event.seq) return plot;
  return say(unsay(plot, "violation"), { kind: "violation", event });
}

export function harm(plot: Plot, state: State): Ending | undefined {
  const violation = mainViolation(state.violations);
  const loss = lossOf(plot, state);
  const terms = state.servers.filter(({ role }) => role === "leader").map(({ currentTerm }) => currentTerm);
  const rivalry =
    new Set(terms).size < terms.length || violation?.property === "electionSafety"
      ? ({ kind: "sameTerm" } as const)
      : undefined;
  const requests = lineOf(plot, "appliedTwice")?.requests?.slice(-1);
  const repeat = requests && ({ kind: "appliedTwice", requests } as const);
  const headline = loss ?? rivalry ?? repeat ?? (violation && { kind: "violation", violation });
  if (headline === undefined) return undefined;
  if (violation === undefined)
    return end(headline, ...rulesOff(state), plot.abandoned.length > 0 ? undefined : wiped(plot));
  const earlier = lineOf(plot, "violation") ? undefined : ({ kind: "violated", violation } as const);
  return surprise(end(headline, groundOf(plot, violation), earlier));
}

function lossOf(plot: Plot, state: State): Ending["headline"] | undefined {
  if (!plot.isUnsafe) return undefined;
  const gone = plot.requests.filter((one) => !state.servers.some((server) => holds(server, one, state)));
  const lost = newest([...plot.abandoned, ...gone]);
  if (lost) return { kind: "lost", requests: [lost] };
  // A Multi-Paxos leader fills its log after it wins.
  const leader = state.algorithm ? undefined : workingLeader(state);
  const lacked = leader && newest(plot.requests.filter((one) => !holds(leader, one, state)));
  return lacked && { kind: "leaderLacks", leader: leader.server, requests: [lacked] };
}

/** What the run went without. Only the server's replay can confirm that it was the cause. */
function groundOf(plot: Plot, { grounds = [] }: Violation): Claim<Remark> | undefined {
  const ground = grounds.find(({ prevents }) => prevents) ?? grounds[0];
  if (ground?.what === "rule") return { kind: "wasOff", rule: ground.rule };
  return ground?.what === "wiped" ? wiped(plot) : undefined;
}

function wiped({ wiped: servers }: Plot): Claim<Remark> | undefined {
  return servers && { kind: "wiped", servers };
}

/** Without one of these rules, half of the voters, rounded down, count as a majority. */
const thresholds = ["commitMajority", "majorityWins", "majorityAccepts", "majorityPromises"];

/** Without one of these, the wrong replies are counted. */
const counts = ["voteCountsOnce", "countOnce", "onlyVotersCount", "jointNeedsBoth", "removedLeaderDoesNotCount"];

export function needsMajority({ broken }: State): boolean {
  return !broken.some((rule) => thresholds.includes(rule) || counts.includes(rule));
}

/** A mark above the ring lists all rules that are off, so the card explains only the first two. */
export function rulesOff(state: State): readonly Claim<Remark>[] {
  return state.broken.slice(0, 2).map((rule) => {
    const server = leading(state) ?? state.servers[0];
    if (!thresholds.includes(rule) || !server) return { kind: "ruleOff", rule };
    const all = inForce(server, state).voters.length;
    return { kind: "lowered", rule, have: Math.max(1, Math.floor(all / 2)), all };
  });
}

/** Why a second vote did no harm. */
export function unopposed(plot: Plot, { broken }: State): Claim<Remark> | undefined {
  const won = lineOf(plot, "won");
  if (!broken.includes("voteOncePerTerm") || won?.term === undefined) return undefined;
  const { leader, term } = won;
  const hadRival = Object.entries(plot.ran).some(([server, ran]) => server !== leader && ran >= term);
  return hadRival ? undefined : { kind: "unopposed", leader, term };
}
