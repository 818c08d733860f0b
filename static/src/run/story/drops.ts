// The line about messages that the visitor dropped.

import type { EventOf, Message, State } from "../../wire/protocol";
import type { Claim, Line, Plot } from "./plot";

/** What the card calls a message. One without a plain name goes by its type. */
export function nameOf({ type, voteGranted, success, entries = [] }: Message): string {
  if (type === "RequestVoteReply") return voteGranted ? "vote" : "refusal";
  if (type === "AppendEntriesReply") return success ? "acknowledgment" : "refusal";
  return type === "AppendEntries" && entries.length === 0 ? "heartbeat" : type;
}

/** The clock runs between two drops, so the count goes on until something comes of them or a heartbeat interval has passed. */
export function dropOf({ lines, acted = 0 }: Plot, event: EventOf<"lost">, before: State): Claim<"drop"> {
  const message = before.messages.find(({ id }) => id === event.message);
  const drop = { kind: "drop", result: message ? nameOf(message) : event.type } as const;
  const goesOn = event.at === acted || (event.at - acted <= before.heartbeat && lines.every(({ isDeed }) => isDeed));
  const { times = 0, servers = [] } = (goesOn && lines.find((line) => isSameDrop(line, drop))) || {};
  return { ...drop, times: times + 1, servers: [...new Set([...servers, event.to])].sort() };
}

export function isSameDrop(line: Line, { kind, result }: Claim): boolean {
  return kind === "drop" && line.kind === kind && line.result === result;
}
