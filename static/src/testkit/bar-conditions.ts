// For truth.test.ts: the condition under which each name on the playback bar is true. Its notes are the timeline's marks,
// whose conditions are in chart-conditions.ts.

import type { Micros } from "../wire/protocol";
import { type Label, wasLostAfterCommit } from "./chart-conditions";
import {
  cutsIn,
  lookOf,
  type Moment,
  type RunFacts,
  requestText,
  type ServerFacts,
  type Stretch,
  serverIn,
  type WriteFacts,
} from "./run-facts";

const list = String.raw`(S\d(?:, S\d)*)`;

function namesWith(then: Moment, look: string): readonly string[] {
  return then.servers.filter((one) => lookOf(one) === look).map(({ Name }) => Name);
}

/** The running leaders that share their term with another one, unless a working leader has a later term. */
function rivalsIn(then: Moment): readonly string[] {
  const termOf = (name: string | undefined): number => serverIn(then, name)?.Term ?? 0;
  const current = namesWith(then, "leader").filter((name) => termOf(name) >= termOf(then.leader));
  return current.filter((name) => current.some((other) => other !== name && termOf(other) === termOf(name)));
}

/** The middle row. A name must hold for the whole length of its bar. */
export function leaderLabels(facts: RunFacts, stretch: Stretch): Record<string, Label> {
  const always = (holds: (then: Moment) => boolean): boolean => facts.during(stretch).every(holds);
  const leading = (then: Moment): string => [...new Set([then.leader ?? [], rivalsIn(then)].flat())].sort().join(", ");
  const stranded = (then: Moment): readonly string[] =>
    namesWith(then, "leader").filter((name) => !leading(then).includes(name));
  const lasted = (seconds: string): boolean => {
    const length = (Math.min(stretch.end, facts.now.at) - stretch.start) / 1e6;
    return length >= 1 && Math.abs(length - Number(seconds)) <= (length < 10 ? 0.051 : 0.5);
  };
  const isStranded = (all: string): boolean => always((then) => stranded(then).join(", ") === all);
  const nobodyLeads = (): boolean => always((then) => namesWith(then, "leader").length === 0);
  return {
    leads: { pattern: /^(S\d) leads$/, holds: (name) => always((then) => leading(then) === name) },
    rivals: { pattern: new RegExp(`^${list} lead at once$`), holds: (all) => always((then) => leading(then) === all) },
    noMajority: { pattern: new RegExp(`^${list} without a majority$`), holds: isStranded },
    noMajorityFor: {
      pattern: new RegExp(`^${list} without a majority for (.+) s$`),
      holds: (all, seconds) => isStranded(all) && lasted(seconds),
    },
    nobodyLeads: { pattern: /^no leader$/, holds: nobodyLeads },
    nobodyLeadsFor: { pattern: /^no leader for (.+) s$/, holds: (seconds) => nobodyLeads() && lasted(seconds) },
  };
}

/** The top row. Its bar lists all the faults of its time, and each part of the list must hold throughout. */
export function faultLabels(facts: RunFacts, stretch: Stretch): Record<string, Label> {
  const always = (holds: (then: Moment) => boolean): boolean => facts.during(stretch).every(holds);
  const areCutOff = (all: string, then: Moment): boolean => {
    const minority = all.split(", ");
    const others = then.servers.map(({ Name }) => Name).filter((name) => !minority.includes(name));
    const isCut = (a: string, b: string): boolean => cutsIn(then).includes(`${a} ${b}`);
    const isApart = others.every((a) => minority.every((b) => isCut(a, b) && isCut(b, a)));
    const isWhole = !others.some((a) => others.some((b) => isCut(a, b)));
    const hasMajority = ({ Voters }: ServerFacts): boolean =>
      2 * (Voters ?? []).filter((name) => others.includes(name)).length > (Voters ?? []).length;
    // While a change is on its way, the servers disagree about who votes. A working leader's view is the one that counts.
    const leader = serverIn(then, then.leader);
    // Go reports no voters for a server that is down, so each server is taken as it was when it last ran.
    const earlier = facts.instants.filter(({ at }) => at <= then.at).flatMap(({ servers }) => servers);
    const lastUp = then.servers.flatMap(({ Name }) => earlier.filter((one) => one.Name === Name && one.Up).slice(-1));
    // A wiped server goes by the first configuration again.
    const first = facts.instants[0]?.servers ?? [];
    const wiped = first.filter(({ Name }) => facts.events("wiped", { server: Name }).some(({ at }) => at <= then.at));
    return isApart && isWhole && (leader ? hasMajority(leader) : [...lastUp, ...wiped].some(hasMajority));
  };
  return {
    down: {
      pattern: new RegExp(`^${list} (crashed|frozen)$`),
      holds: (all, look) => always((then) => namesWith(then, look).join(", ") === all),
    },
    cutOff: { pattern: new RegExp(`^${list} cut off$`), holds: (all) => always((then) => areCutOff(all, then)) },
    split: { pattern: /^partition$/, holds: () => always(isPartitioned) },
    linksCut: { pattern: /^links cut$/, holds: () => always((then) => cutsIn(then).length > 0) },
  };
}

/** Whether some servers can't reach some others, even by way of a third. */
function isPartitioned(then: Moment): boolean {
  const names = then.servers.map(({ Name }) => Name);
  const cuts = cutsIn(then);
  const reached = new Set(names.slice(0, 1));
  for (const from of reached) {
    for (const to of names) if (!cuts.includes(`${from} ${to}`) || !cuts.includes(`${to} ${from}`)) reached.add(to);
  }
  return reached.size < names.length;
}

/** The words that the top row must have at a moment. */
export function faultsIn(then: Moment): readonly RegExp[] {
  const looks = ["crashed", "frozen"].filter((look) => namesWith(then, look).length > 0);
  return [...looks.map((look) => new RegExp(look)), ...(cutsIn(then).length > 0 ? [/cut|partition/] : [])];
}

/** The bottom row. `at` is when a request ended, or when it began if it is still waiting. */
export function requestLabels(facts: RunFacts, at: Micros): Record<string, Label> {
  const isMismatch = (one: WriteFacts): boolean => facts.applied(one)?.reason === "mismatch";
  const losses = (one: WriteFacts): readonly Micros[] =>
    facts.now.sound ? [] : facts.instants.map((then) => then.at).filter((then) => wasLostAfterCommit(facts, one, then));
  const effectOf = (one: WriteFacts): Micros | undefined => {
    if (one.op !== "read") return facts.applied(one)?.at;
    return one.outcome === "ok" ? one.returned : undefined;
  };
  const nameOf = (one: WriteFacts): string => {
    if (one.op !== "read") return requestText(one);
    return `read ${one.outcome === "ok" ? one.result || "∅" : one.key}`;
  };
  const isStale = (read: WriteFacts): boolean => {
    const acknowledged = (facts.now.writes ?? []).filter(
      ({ op, key, outcome, returned = Infinity }) =>
        op !== "read" && key === read.key && outcome === "ok" && returned <= read.invoked,
    );
    const [newest] = acknowledged.sort((a, b) => (b.index ?? 0) - (a.index ?? 0));
    const isOlder = (newest?.index ?? 0) > (read.index ?? 0);
    return read.op === "read" && isOlder && newest?.value !== (read.result ?? "");
  };
  const label = (ending: string, holds: (one: WriteFacts) => boolean, when: (one: WriteFacts) => boolean): Label => ({
    pattern: new RegExp(String.raw`^(\w+=\S+?|read \S+?)${ending}$`),
    holds: (text) =>
      (facts.now.writes ?? []).some((one) => nameOf(one) === text && !one.workload && when(one) && holds(one)),
  });
  const tookEffectHere = (one: WriteFacts): boolean => effectOf(one) === at;
  const wasOverwrittenHere = ({ id }: WriteFacts): boolean => facts.after(at).writes?.[id - 1]?.WasOverwritten === true;
  const isHere =
    (end: "invoked" | "returned") =>
    (one: WriteFacts): boolean =>
      one[end] === at;
  return {
    asked: label(" …", (one) => !hasEnded(facts, one), isHere("invoked")),
    done: label(
      " ✓",
      (one) => effectOf(one) !== undefined && !isMismatch(one) && !isStale(one) && losses(one).length === 0,
      tookEffectHere,
    ),
    stale: label(String.raw` \(stale\)`, isStale, tookEffectHere),
    noEffect: label(" didn't match", isMismatch, tookEffectHere),
    neverCommitted: label(" overwritten", ({ Fate }) => Fate === "overwritten", wasOverwrittenHere),
    lost: label(
      " lost after its commit",
      (one) => losses(one).length > 0,
      (one) => losses(one).includes(at),
    ),
    unknown: label(
      ": result unknown",
      (one) => /unknown|expired/.test(one.outcome ?? "") && effectOf(one) === undefined,
      isHere("returned"),
    ),
  };
}

/** Whether the bar has something to say about how a request ended. */
export function hasEnded(facts: RunFacts, request: WriteFacts): boolean {
  return Boolean(request.returned) || request.Fate === "overwritten" || facts.applied(request) !== undefined;
}
