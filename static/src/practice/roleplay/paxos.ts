// A Paxos message, and the state of the acceptor or proposer that it reaches.

import type { TemplateResult } from "lit-html";
import { html, nothing } from "lit-html";

import { ballot } from "../../words/i18n";
import type { Stage } from "./parts";
import { fact, facts, option, options, proposalText, seats } from "./parts";
import type { Message, Proposal } from "./scene";

export function paxosMessage(stage: Stage, { type, ballot: number = 0, proposal }: Message): TemplateResult {
  return html`<p class="be-facts">${fact("ballot", ballot(number), stage)}
    ${type === "Accept" ? fact("value", `x = ${proposal?.value}`, stage) : nothing}
    ${type === "Promise" ? fact("accepted", proposalText(proposal, stage.words), stage) : nothing}</p>`;
}

export function paxosState(stage: Stage): TemplateResult {
  const { scene, words } = stage;
  const { t } = words;
  const { promised = 0, wants, accepted, ballots = [] } = scene.state;
  switch (scene.ask) {
    case "propose": {
      const values = scene.values?.map((value) => option(stage, "value", value, `x = ${value}`));
      return html`<p class="be-facts">${fact("ballot", ballot(promised), stage)}${fact(t("ui.practice.be.wants"), `x = ${wants}`, stage)}</p>
        ${replies(stage, t("ui.practice.be.promises"), (reported) => report(stage, reported))}
        ${options(t("ui.practice.be.propose"), values)}`;
    }
    case "chosen":
      return html`<p class="be-facts">${fact("ballot", ballot(promised), stage)}${fact("value", `x = ${accepted?.value}`, stage)}</p>
        ${replies(stage, t("ui.practice.be.acceptances"), () => "")}`;
    case "ballot": {
      const own = scene.ballots?.map((number) => option(stage, "ballot", number, ballot(number)));
      return html`<p class="be-facts">${facts(stage, "promised", "accepted")}
        ${fact(t("ui.practice.be.used"), words.list(ballots.map(ballot)), stage)}</p>
        ${options("ballot", own)}`;
    }
    default:
      return html`<p class="be-facts">${facts(stage, "promised", "accepted")}</p>`;
  }
}

function report({ words: { t } }: Stage, reported: Proposal | undefined): TemplateResult {
  if (reported === undefined) return html`<span>${t("ui.practice.be.noValue")}</span>`;
  return html`<span>x = ${reported.value}</span> <small>${t("ui.practice.be.inBallot", reported)}</small>`;
}

/** The replies that count. The new one joins them when the turn is marked, if it counts too. */
function replies(stage: Stage, label: string, show: (reported: Proposal | undefined) => unknown): TemplateResult {
  const { state, message } = stage.scene;
  const all = [...(state.replies ?? [])];
  // A promise that completes the majority starts phase 2, which has replies of its own.
  const after = stage.detail?.after;
  const counted = after?.role !== state.role || after.replies?.some(({ server }) => server === message?.from);
  if (after !== undefined && message !== undefined && counted === true) {
    all.push({ server: message.from, ...(message.proposal && { accepted: message.proposal }) });
  }
  return seats(stage, label, (server) => {
    const reply = all.find((one) => one.server === server);
    return reply && show(reply.accepted);
  });
}
