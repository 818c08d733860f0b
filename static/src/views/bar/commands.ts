// In Build's stages without clients, a leader is given its commands directly. No call stands for them, so the playback bar
// follows their entries instead. No two commands of a run are the same.

import type { Past } from "../../run/past";
import type { EventOf } from "../../wire/protocol";
import type { Outcome } from "../spacetime/writes";
import type { Request } from "./request";

/** The commands that reach a log for the first time. */
export function newCommands({ entries, at, seq }: EventOf<"append">, known: readonly Request[]): Request[] {
  return entries.flatMap(({ index, data }) => {
    const text = data?.value;
    if (text === undefined || known.some((one) => one.text === text)) return [];
    return { id: -seq, text, index, at, seq, outcome: undefined };
  });
}

/** The first commit of a command's index decides what becomes of it. */
export function outcomeAt(commit: EventOf<"commit">, command: Request, past: Past): Outcome | undefined {
  const { server, at, seq } = commit;
  if (command.outcome || command.index === undefined || command.index > commit.index) return undefined;
  const log = past.stateAfter(seq).servers.find((one) => one.server === server)?.log;
  const entry = log?.find(({ index }) => index === command.index);
  return entry && { at, seq, kind: entry.data?.value === command.text ? "done" : "overwritten" };
}
