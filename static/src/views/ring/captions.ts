// The caption next to each server: its role, or how close it is to a majority.

import { type Condition, conditionOf, electorate, isCandidate, isElecting, votesOf } from "../../run/condition";
import { copiesAmong, holders } from "../../run/entries";
import { lastIndex } from "../../run/logs";
import { leading, majority, ofCluster } from "../../run/membership";
import type { Micros, Server, ServerName, State } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { candidacy, standingName } from "../../words/labels";
import type { Model } from "../model";
import { type Standing, staging } from "../stage/staging";
import { last, same } from "../view";
import type { Stage } from "./geometry";

/** Whether the servers wait for the next election, hold one, or have a leader. */
type Phase = "waits" | "elects" | "led";

export function phaseOf(state: State): Phase {
  if (leading(state) !== undefined) return "led";
  return isElecting(state) ? "elects" : "waits";
}

/** Standings returns the same object for a server as long as it looks the same, so the ring can skip drawing it. */
export class Standings {
  readonly #known = new Map<ServerName, { readonly inputs: readonly unknown[]; readonly standing: Standing }>();
  readonly #config = last((servers: State["servers"], founders: State["founders"], broken: State["broken"]) =>
    ofCluster({ servers, founders, broken }),
  );

  of(model: Model, on: Stage): readonly Standing[] {
    const { state, words } = model;
    const config = this.#config(state.servers, state.founders, state.broken);
    const [phase, latestTerm] = [phaseOf(state), leading(state)?.currentTerm ?? 0];
    // A lesson's cards tell what happened, or ask for it.
    const turns = on.fitted ? undefined : staging.turningPoints?.(model);
    return state.servers.map((server) => {
      const stale = server.role === "leader" && server.currentTerm < latestTerm;
      // A Multi-Paxos leader's caption counts the other servers' copies.
      const others = state.algorithm !== undefined && server.role === "leader" ? state.servers : undefined;
      const turn = turns?.get(server.server);
      const inputs = [on, server, config, words, state.diskWrite, state.broken, others, phase, stale, turn?.caption];
      const known = this.#known.get(server.server);
      if (known !== undefined && same(inputs, known.inputs)) return known.standing;
      const condition = conditionOf(server, config, state);
      const caption = turn?.caption ?? captionOf(server, condition, model, phase, stale);
      const made = { server, condition, stale, caption, turn, at: on.servers.get(server.server) ?? { x: 0, y: 0 } };
      const standing = known?.inputs[0] === on && same(looks(known.standing), looks(made)) ? known.standing : made;
      this.#known.set(server.server, { inputs, standing });
      return standing;
    });
  }
}

/** looks lists all that the ring shows of a server, except for its timer. */
function looks({ server, condition, caption, stale }: Standing): readonly unknown[] {
  const { role, status, currentTerm, votes, log, commitIndex, chosen } = server;
  const { membership, slow, rate, inbox, handsTo, unsaved } = condition;
  const badges = [membership, slow, rate, inbox, handsTo, unsaved.entries, unsaved.vote];
  return [caption, stale, role, status, currentTerm, votes, log, commitIndex, chosen, ...badges];
}

export function captionOf(
  server: Server,
  { membership }: Condition,
  model: Model,
  phase: Phase,
  stale: boolean,
): string {
  const { state, words } = model;
  if (server.status !== "up") return words.t(`ui.status.${server.status}`);
  const role = standingName(server.role, membership, words);
  if (membership === "outside" && (phase === "waits" || (server.role !== "leader" && !isCandidate(server))))
    return words.t("ui.member.outside");
  if (phase === "waits") return ""; // timeLeft takes its place
  // A candidate's own vote counts once it is on its disk.
  if (isCandidate(server)) return server.votes.length === 0 ? role : tally(server, state, words);
  if (server.role !== "leader") return phase === "led" ? role : "";
  // A lesson may ask which of two leaders is the old one.
  if (stale) return model.lesson === undefined ? words.t("ui.ring.oldLeader") : role;
  return copies(server, model) ?? role;
}

/** copies says how far a leader's pending write has come. */
function copies(leader: Server, { state, lesson, words: { t } }: Model): string | undefined {
  const { log, commitIndex } = leader;
  const { voters } = electorate(leader, state);
  if (state.algorithm !== undefined) {
    // A later slot may be chosen already, so the caption names the first open one.
    const open = log.find(({ index, type }) => index > commitIndex && type === "write");
    if (open === undefined) return undefined;
    const count = holders(open, state).length;
    const key = count < majority(voters.length) ? "ui.stage.slotOpen" : "ui.stage.slotWaits";
    return t(key, { index: open.index, copies: count, voters: voters.length });
  }
  if (log.at(-1)?.type !== "write" || commitIndex >= lastIndex(leader)) return undefined;
  // A lesson's card has already said who leads.
  return t(lesson === undefined ? "ui.ring.leaderCopies" : "ui.ring.copies", {
    copies: copiesAmong(voters, leader),
    voters: voters.length,
  });
}

/** The usual tally leaves out the role, because two long labels would run into the servers on a phone. */
function tally(server: Server, state: State, words: Translator): string {
  const count = votesOf(server, state);
  const isUsual = count.oldVoters === undefined && server.role === "candidate";
  return isUsual ? words.t("ui.ring.votesOf", count) : candidacy(server, state, words);
}

/** timeLeft counts down to a server's election timeout. */
export function timeLeft({ role, status, timers }: Server, shown: Micros, { t }: Translator): string {
  const election = timers["election"];
  if (status !== "up" || role === "learner" || election === undefined) return "";
  return t("ui.ring.left", { left: 1_000 * Math.max(0, Math.ceil((election.deadline - shown) / 1_000)) });
}
