// The puzzle "safe-change": the rule next to its changed form, above the cluster that it is about.

import { html } from "lit-html";

import { logGrid } from "../logs";
import type { View } from "../view";
import { rowsOf } from "./logs";

export const safeChange: View = (turn) => {
  const { logs } = turn.question.data as { logs?: unknown };
  return { figure: logs === undefined ? html`` : logGrid(rowsOf(turn), turn.words) };
};
