// What a scene says about a server besides its role: its voters, its tallies, and a violation that it is part of.

import { isCandidate } from "../../run/condition";
import { copiesAmong } from "../../run/entries";
import { inForce, isJoint, majority } from "../../run/membership";
import type { Configuration, Server, ServerName, State } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";

export type Line = { readonly text: string; readonly look: string };

/** Lists servers briefly. Three or more consecutive ones are a range, such as S1–S3. */
export function ranges(names: readonly ServerName[]): string {
  const has = (name: ServerName, offset: number): boolean => names.includes(`S${Number(name.slice(1)) + offset}`);
  const parts = [...names].sort().map((name) => (has(name, -1) && has(name, 1) ? "–" : name));
  return parts.join(" ").replace(/( –)+ /g, "–");
}

/** voterLines spells out a configuration. */
export function voterLines(config: Partial<Configuration>, { t }: Translator): readonly string[] {
  const { voters = [], votersOutgoing = [], learners = [] } = config;
  const of = (names: readonly ServerName[]): { servers: string } => ({ servers: ranges(names) });
  if (votersOutgoing.length > 0)
    return [t("ui.stage.oldVoters", of(votersOutgoing)), t("ui.stage.newVoters", of(voters))];
  return [t("ui.stage.voters", of(voters)), ...(learners.length > 0 ? [t("ui.stage.learners", of(learners))] : [])];
}

/** tallies counts both majorities of a joint configuration: a candidate's votes, or copies of a leader's last entry. */
export function tallies(server: Server, state: State, { t }: Translator): readonly Line[] {
  const config = inForce(server, state);
  const leads = server.role === "leader";
  if (!isJoint(config) || server.status !== "up" || !(leads || isCandidate(server))) return [];
  const halves = [
    [leads ? "ui.stage.oldCopies" : "ui.stage.oldVotes", config.votersOutgoing ?? []],
    [leads ? "ui.stage.newCopies" : "ui.stage.newVotes", config.voters],
  ] as const;
  return halves.map(([key, voters]) => {
    const have = leads ? copiesAmong(voters, server) : voters.filter((name) => server.votes.includes(name)).length;
    const enough = have >= majority(voters.length);
    return {
      text: `${t(key, { have, all: voters.length })} ${enough ? "✓" : "✕"}`,
      look: enough ? "leader" : "violation",
    };
  });
}

/** violationOf names the latest safety violation, and the servers that it's about. */
export function violationOf(
  { violations }: Pick<State, "violations">,
  { t }: Translator,
): { text: string; servers: readonly ServerName[] } | undefined {
  const latest = violations.at(-1);
  return latest && { text: t("ui.stage.violated", latest), servers: latest.servers ?? [] };
}
