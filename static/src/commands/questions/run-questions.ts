// What can be asked about the run: why a vote was refused, an entry is gone, a client waits.

import type { Operation, ServerName, Snapshot } from "../../wire/protocol";
import type { Key } from "../../words/i18n";
import type { Question } from "./question";

/** What can be asked about the run as a whole, at any time. */
export const runQuestions: readonly { readonly label: Key; readonly question: Question }[] = [
  { label: "ui.whyNot.leader", question: { ask: "leader" } },
  { label: "ui.whyNot.change", question: { ask: "change" } },
  { label: "ui.whyNot.changes", question: { ask: "changes" } },
  { label: "ui.whyNot.progress", question: { ask: "progress" } },
  { label: "ui.whyNot.slow", question: { ask: "slow" } },
];

/** askCompacted asks about the last entry that a snapshot stands for, by its term: an entry that was lost there before
 *  is another matter. */
export function askCompacted(server: ServerName, { lastIncludedIndex: index, lastIncludedTerm: term }: Pick<Snapshot, "lastIncludedIndex" | "lastIncludedTerm">): Question {
  return { ask: "gone", server, index, term };
}

/** askOperation asks what happened to a client's read or write. */
export function askOperation({ op, id }: Pick<Operation, "op" | "id">): Question {
  return { ask: askClient(op), operation: id };
}

export function askClient(op: string): string {
  return op === "read" ? "read" : "write";
}
