// The puzzle "paxos-value": a row for each ballot, a column for each acceptor, and the new proposer's promises in the last row.

import { html } from "lit-html";

import { type Cell, entryBox, logTable } from "../../views/picture/log";
import { valueColor } from "../cluster";
import { serverName } from "../logs";
import type { View } from "../view";
import { highlightOf } from "./highlight";

type Proposal = { readonly ballot: string; readonly value: string };
type Acceptor = { readonly promised?: string; readonly accepted: readonly Proposal[] };
type Ballots = {
  readonly acceptors: readonly Acceptor[];
  readonly proposer: {
    readonly server: string;
    readonly ballot: string;
    readonly wants: string;
    readonly promises: readonly string[];
  };
};

export const paxosValue: View = (turn) => {
  const { t } = turn.words;
  const { acceptors, proposer } = turn.question.data as Ballots;
  const { ballots: pointed = [], servers = [] } = highlightOf(turn);
  const ballots = [...new Set(acceptors.flatMap(({ accepted }) => accepted.map(({ ballot }) => ballot)))];
  ballots.sort((a, b) => Number(a) - Number(b));
  const isAsked = (position: number): boolean => proposer.promises.includes(serverName(position));

  const look = (position: number): string => (isAsked(position) ? "picked" : "");

  const cell = (ballot: string, position: number): Cell | undefined => {
    const accepted = acceptors[position]?.accepted ?? [];
    const proposal = accepted.find((one) => one.ballot === ballot);
    if (proposal === undefined) return undefined;
    const marked = pointed.includes(ballot) && (servers.length === 0 || servers.includes(serverName(position)));
    const entry = { ...entryOf(proposal.value), marked };
    if (proposal === accepted[accepted.length - 1]) return entry;
    return { ...entry, look: "replaced", label: `${entry.label} ${t("ui.practice.paxos.earlier")}` };
  };
  const table = logTable({
    label: t("ui.practice.paxos"),
    corner: html`<span class="unseen">${t("ui.practice.be.label.ballot")}</span>`,
    columns: acceptors.map((_, i) => ({ index: i + 1, head: serverName(i), look: look(i) })),
    rows: ballots.map((ballot) => ({
      server: ballot,
      head: t("ui.practice.paxos.ballot", { ballot }),
      cell: (index) => cell(ballot, index - 1),
    })),
    foot: html`<tr class="promises"><th scope="row">${t("ui.practice.paxos.ballot", proposer)}</th>
      ${acceptors.map((_, i) => html`<td class=${look(i)}>${t(isAsked(i) ? "ui.practice.paxos.promise" : "ui.practice.paxos.noPromise")}</td>`)}
    </tr>`,
  });
  const figure = html`<div class="term-logs ballots" .style=${`--columns: ${acceptors.length}`}>
    <p class="figure-key">${t("ui.practice.paxos.key")}</p>
    ${table}
    <p class="proposer">${t("ui.practice.paxos.proposer", proposer)} ${entryBox(entryOf(proposer.wants))}</p>
  </div>`;
  return { figure };
};

function entryOf(value: string): Cell {
  return { term: valueColor(value), text: value, label: value, look: "latest" };
}
