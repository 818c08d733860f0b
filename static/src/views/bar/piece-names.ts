// What the playback bar calls things, and how they look. Each list of names starts with the whole one.

import type { ServerName } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { type Sides, sidesOf } from "../ring/sides";
import type { Mark } from "../spacetime/chart";
import { markWordings, outcomeTexts } from "../spacetime/wordings";
import type { Outcome } from "../spacetime/writes";
import type { Phase } from "./phase";

/** The classes of track.css. Unlike a `note`, a `setting` or an `alarm` keeps its mark without a name. */
type Look =
  | ("leads" | "rivals" | "stranded" | "old" | "gap" | "skipped")
  | ("broken" | "note" | "setting" | "alarm")
  | ("asked" | "done" | "overwritten");

export type Named = { readonly look: Look; readonly names: readonly string[] };

export function leadershipName(phase: Phase | undefined, { t }: Translator): Named {
  if (phase === undefined) return { look: "skipped", names: [t("ui.track.skipped")] };
  const [leaders, stranded] = [listed(phase.leaders), listed(phase.stranded)];
  if (phase.leaders.length > 1) return { look: "rivals", names: [t("ui.track.rivals", { servers: leaders }), leaders] };
  if (leaders) return { look: "leads", names: [t("ui.track.leads", { server: leaders }), leaders] };
  if (stranded) return { look: "stranded", names: [t("ui.track.noMajority", { servers: stranded }), stranded] };
  return { look: "gap", names: [t("ui.track.noLeader")] };
}

/** A leader without a majority goes on under its successor. */
export function oldLeaderName(phase: Phase | undefined, { t }: Translator): Named | undefined {
  if (phase === undefined || phase.stranded.length === 0) return undefined;
  return { look: "old", names: [t("ui.track.noMajority", { servers: listed(phase.stranded) })] };
}

/** Faults that overlap share a bar. If their names don't all fit, the one that has just been added comes first. */
export function faultName(phase: Phase | undefined, before: Phase | undefined, words: Translator): Named | undefined {
  const faults = faultsIn(phase, words);
  if (faults.length === 0) return undefined;
  const earlier = faultsIn(before, words).map(({ name }) => name);
  const added = faults.filter(({ name }) => !earlier.includes(name));
  const sentence = (some: readonly Fault[], form: "name" | "short"): string => some.map((one) => one[form]).join(" · ");
  const names = [sentence(faults, "name"), sentence(faults, "short")];
  if (added.length > 0 && added.length < faults.length) {
    names.push(`+ ${sentence(added, "name")}`, `+ ${sentence(added, "short")}`);
  }
  const affected = phase?.servers.filter((one) => faults.some(({ servers }) => servers.includes(one))) ?? [];
  if (affected.length > 0) names.push(listed(affected));
  return { look: "broken", names };
}

type Fault = { readonly name: string; readonly short: string; readonly servers: readonly ServerName[] };

function faultsIn(phase: Phase | undefined, { t }: Translator): readonly Fault[] {
  if (phase === undefined) return [];
  const down = (kind: "crashed" | "frozen"): readonly Fault[] => {
    const servers = phase[kind];
    if (servers.length === 0) return [];
    const name = t(`ui.track.${kind}`, { servers: listed(servers) });
    const counted = t(`ui.track.${kind}`, { servers: t("ui.track.count", { n: servers.length }) });
    return [{ name, short: servers.length > 1 ? counted : name, servers }];
  };
  const faults = [...down("crashed"), ...down("frozen")];
  if (phase.cuts.length === 0) return faults;
  const sides = sidesOf(phase.servers, phase.cuts);
  if (sides.length === 0) return [...faults, { name: t("ui.track.cut"), short: t("ui.track.cut"), servers: [] }];
  const servers = minorityOf(phase.servers, sides);
  const name = servers.length > 0 ? t("ui.track.cutOff", { servers: listed(servers) }) : t("ui.spacetime.partition");
  return [...faults, { name, short: t("ui.track.split"), servers }];
}

/** The servers that a majority can't reach, if that describes all the cuts. */
function minorityOf(servers: readonly ServerName[], sides: Sides): readonly ServerName[] {
  const main = sides.find((side) => 2 * side.length > servers.length);
  return main ? servers.filter((one) => !main.includes(one)) : [];
}

export function noteName(mark: Mark, words: Translator): Named {
  const { kind, event, transfer } = mark;
  if (event.kind === "timerFired") return { look: "note", names: [words.t("ui.track.timeout", event)] };
  const { texts, color } = markWordings(mark, words);
  if (transfer || event.kind === "restarted") return { look: "note", names: texts };
  const isAlarm = kind === "violation" || kind === "wipe" || (event.kind === "ruleSet" && color === "danger");
  return { look: isAlarm ? "alarm" : "setting", names: texts };
}

const requestLooks: Readonly<Record<Outcome["kind"], Look>> = {
  done: "done",
  noEffect: "asked",
  unknown: "asked",
  overwritten: "overwritten",
  lost: "overwritten",
};

export function requestName(text: string, outcome: Outcome | undefined, words: Translator): Named {
  return { look: outcome ? requestLooks[outcome.kind] : "asked", names: outcomeTexts(text, outcome?.kind, words) };
}

function listed(names: readonly ServerName[]): string {
  return names.join(", ");
}
