// A Paxos message, and the state of the acceptor or proposer that it reaches.

import type { TemplateResult } from "lit-html";
import { html, nothing } from "lit-html";

import { logTable } from "../../views/picture/log";
import { ballot } from "../../words/i18n";
import { proposalCell } from "../cluster";
import { chip } from "../logs";
import type { Own, Stage } from "./parts";
import { fact, facts, option, options, proposalText, tally } from "./parts";
import type { Message, Reply } from "./scene";

export function paxosMessage(stage: Stage, { type, ballot: number = 0, proposal }: Message): TemplateResult {
  return html`<p class="be-facts">${fact("ballot", ballot(number), stage)}
    ${type === "Accept" ? fact("value", `x = ${proposal?.value}`, stage) : nothing}
    ${type === "Promise" ? fact("accepted", proposalText(proposal, stage.words), stage) : nothing}</p>`;
}

export function paxosState(stage: Stage): Own {
  const { scene, words } = stage;
  const { t } = words;
  const { promised = 0, wants, accepted, ballots = [] } = scene.state;
  const counted = replies(stage);
  const replyOf = (server: string): Reply | undefined => counted.find((one) => one.server === server);
  switch (scene.ask) {
    case "propose": {
      const values = scene.values?.map((value) => option(stage, "value", value, `x = ${value}`));
      return {
        beside: [fact("ballot", ballot(promised), stage), tally(stage, t("ui.practice.be.promises"), counted.length)],
        notes: (server) => replyOf(server) && `✓ ${t("ui.practice.be.label.promised")}`,
        below: html`<div class="be-reports">${reports(stage, counted)}
          <p class="be-facts">${fact(t("ui.practice.be.wants"), `x = ${wants}`, stage)}</p></div>${options(t("ui.practice.be.propose"), values)}`,
      };
    }
    case "chosen":
      return {
        beside: [
          fact("ballot", ballot(promised), stage),
          fact("value", `x = ${accepted?.value}`, stage),
          tally(stage, t("ui.practice.be.acceptances"), counted.length),
        ],
        notes: (server) => replyOf(server) && `✓ ${t("ui.practice.be.label.accepted")}`,
      };
    case "ballot": {
      const own = scene.ballots?.map((number) => option(stage, "ballot", number, ballot(number)));
      return {
        beside: facts(stage, "promised", "accepted"),
        below: html`<p class="be-facts">${fact(t("ui.practice.be.used"), words.list(ballots.map(ballot)), stage)}</p>${options(t("ui.practice.be.label.ballot"), own)}`,
      };
    }
    default:
      return { beside: facts(stage, "promised", "accepted") };
  }
}

/** What each server that has promised says it accepted before. */
function reports({ isLarge, words }: Stage, promises: readonly Reply[]): TemplateResult {
  const { t } = words;
  const none = t("ui.practice.be.noValue");
  return logTable({
    label: t("ui.practice.be.promises"),
    look: isLarge ? "fitted" : "fitted small",
    corner: html`<span class="unseen">${t("ui.practice.be.promises")}</span>`,
    columns: [{ index: 1, head: t("ui.practice.column.accepted") }],
    rows: promises.map(({ server, accepted }) => ({
      server,
      head: chip(server),
      cell: () =>
        accepted
          ? proposalCell(accepted.value, accepted.ballot, isLarge, words)
          : { term: 0, type: "gap", text: none, label: none },
    })),
  });
}

/** The replies that count. The new one joins them when the turn is marked, if it counts too. */
function replies({ scene: { state, message }, detail }: Stage): readonly Reply[] {
  const before = state.replies ?? [];
  if (detail === undefined || message === undefined || before.some(({ server }) => server === message.from))
    return before;
  // A promise that completes the majority starts phase 2, which has replies of its own.
  const counts =
    detail.after.role !== state.role || detail.after.replies?.some(({ server }) => server === message.from);
  return counts
    ? [...before, { server: message.from, ...(message.proposal && { accepted: message.proposal }) }]
    : before;
}
