// What the visitor expects a client's crash to do to the money, and what it did.

import type { Moment, Run } from "./api";
import { same } from "./player";

export const outcomes = ["completes", "undone", "lost", "blocked"] as const;

export type Outcome = (typeof outcomes)[number];

/** `run` ends with the crash. */
export type Prediction = { readonly outcome: Outcome; readonly run: Run };

const byTitle: Readonly<Record<string, Outcome>> = {
  "title.outlived": "completes",
  "title.unchanged": "undone",
  "title.wrongTotal": "lost",
};

/** The outcome of the predicted crash, if `run` has that crash and the moment shows how it ended. */
export function outcomeOf({ run: asked }: Prediction, run: Run, { at, bank, card }: Moment): Outcome | undefined {
  const crash = asked.actions.at(-1);
  if (crash?.do !== "crashClient" || at < crash.at || !bank.shown || bank.transfer !== crash.transfer) return undefined;
  if (!same(asked, { ...run, actions: run.actions.slice(0, asked.actions.length) })) return undefined;
  return bank.reader?.does === "blocked" ? "blocked" : byTitle[card.title.says];
}
