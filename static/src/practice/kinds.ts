// Which picture goes with which kind of exercise.

import { html } from "lit-html";

import { address } from "../wire/address";
import { type ExerciseID, familyOf } from "./api";
import { paxosValue } from "./puzzles/ballots";
import { breakIt } from "./puzzles/break-it";
import { safeChange } from "./puzzles/change";
import { linearizable } from "./puzzles/history";
import { possibleLogs, safeEntries, whoCanWin } from "./puzzles/logs";
import { possibleReads } from "./puzzles/reads";
import { beTheServer } from "./roleplay";
import type { View } from "./view";

/** A question from a lesson, with the cluster as it was when the question was asked. */
const lessonQuestion: View = ({ question, words }) => {
  const { picture } = question.data as { readonly picture: string };
  const alt = words.t("ui.practice.slides.picture");
  return { figure: picture === "" ? html`` : html`<img class="lesson-picture" src=${address(picture)} alt=${alt} />` };
};

const views: Readonly<Record<string, View>> = {
  "who-can-win": whoCanWin,
  "safe-entries": safeEntries,
  "possible-logs": possibleLogs,
  linearizable,
  "safe-change": safeChange,
  "paxos-value": paxosValue,
  "break-it": breakIt,
  "possible-reads": possibleReads,
  lesson: lessonQuestion,
};

/** Whether the kind's own picture gives hints and plays the solution. */
export function teachesItself(id: ExerciseID): boolean {
  return viewOf(id) === breakIt;
}

/** A page that stayed open through an update may meet a new kind. Its text and fields still work. */
export function viewOf({ kind, rung }: ExerciseID): View {
  if (rung === "decide") return safeChange;
  if (kind.startsWith("be-")) return beTheServer;
  return views[familyOf(kind)] ?? (() => ({ figure: html`` }));
}
