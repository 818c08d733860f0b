// Which picture goes with which kind of exercise.

import { html } from "lit-html";

import { paxosValue } from "./puzzles/ballots";
import { safeChange } from "./puzzles/change";
import { linearizable } from "./puzzles/history";
import { possibleLogs, safeEntries, whoCanWin } from "./puzzles/logs";
import { beTheServer } from "./roleplay";
import type { View } from "./view";

const views: Readonly<Record<string, View>> = {
  "who-can-win": whoCanWin,
  "safe-entries": safeEntries,
  "possible-logs": possibleLogs,
  linearizable,
  "safe-change": safeChange,
  "paxos-value": paxosValue,
};

/** A page that stayed open through an update may meet a new kind. Its text and fields still work. */
export function viewOf(kind: string): View {
  if (kind.startsWith("be-")) return beTheServer;
  return views[kind] ?? (() => ({ figure: html`` }));
}
