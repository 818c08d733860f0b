// The puzzle "paxos-value": a row for each acceptor, a column for each ballot, and the new proposer's promises in the last column.

import { html } from "lit-html";

import { type Cell, logTable } from "../../views/picture/log";
import { valueColor } from "../cluster";
import { chip, serverName } from "../logs";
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

  const cell = (ballot: string | undefined, position: number): Cell | undefined => {
    const accepted = acceptors[position]?.accepted ?? [];
    const proposal = accepted.find((one) => one.ballot === ballot);
    if (proposal === undefined) return undefined;
    const { value } = proposal;
    const marked =
      pointed.includes(proposal.ballot) && (servers.length === 0 || servers.includes(serverName(position)));
    const entry = { term: valueColor(value), text: value, label: value, marked };
    if (proposal === accepted.at(-1)) return entry;
    return { ...entry, type: "gap", label: `${value} ${t("ui.practice.paxos.earlier")}` };
  };
  const table = logTable({
    label: t("ui.practice.paxos"),
    look: turn.isPrinted ? "fitted small" : "fitted",
    corner: t("ui.practice.be.label.ballot"),
    columns: ballots.map((ballot, i) => ({ index: i + 1, head: ballot })),
    extras: [{ head: proposer.ballot, look: "note" }],
    rows: acceptors.map((_, i) => ({
      server: serverName(i),
      head: chip(serverName(i)),
      look: isAsked(i) ? "picked" : "",
      cell: (index) => cell(ballots[index - 1], i),
      extras: [t(isAsked(i) ? "ui.practice.paxos.promise" : "ui.practice.paxos.noPromise")],
    })),
  });
  const figure = html`<div class="term-logs ballots" .style=${`--columns: ${ballots.length}`}>
    <p class="figure-key">${t("ui.practice.paxos.key")}</p>
    ${table}
    <p class="proposer">${t("ui.practice.paxos.proposer", proposer)} <b>${proposer.wants}</b></p>
  </div>`;
  return { figure };
};
