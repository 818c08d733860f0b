// What a trace leaves out, and messages tell: who sends RequestVote is a candidate, who answers with a vote has given it. Only what a server
// never says itself is taken from them.

import type { Message } from "../../wire/protocol";
import { isCounted } from "./message";
import { isRow, nameOf, number, partOf, typeOf } from "./row";
import type { Row } from "./row";

/** What a server can say of itself, a bit each. */
export const bits = { role: 1, term: 2, votedFor: 4, log: 8, commit: 16 } as const;

/** Whether any line is a server's own, and whether it says when its process begins: nothing else can tell that. */
export const speaks = 32;
export const begins = 64;

/** Whether the trace logs each applied entry, and each snapshot that is handed to the service. */
export const applies = 128;
export const appliesSnapshots = 256;

/** Whether a line says that some of the logged state can't be trusted. */
export const withdraws = 512;

/** Whoever says all of them leaves nothing to infer. */
export const all = Object.values(bits).reduce<number>((sum, bit) => sum | bit, 0);

/** saysOf are the aspects that a line tells. */
export function saysOf(row: Row): number {
  let says = 0;
  if (row["role"] !== undefined) says |= bits.role;
  if (row["term"] !== undefined) says |= bits.term;
  if (row["votedFor"] !== undefined) says |= bits.votedFor;
  if (row["log"] !== undefined) says |= bits.log;
  if (row["commit"] !== undefined) says |= bits.commit;
  if (row["unknown"] !== undefined) says |= withdraws;
  const apply = row["apply"] !== undefined ? partOf(row["apply"]) : undefined;
  if (apply !== undefined) says |= "snapshot" in apply || "snapshotValid" in apply ? applies | appliesSnapshots : applies;
  return says;
}

/** unsaid is what of a line its server never says itself; undefined if nothing is left. */
export function unsaid(row: Row | undefined, says: number): Row | undefined {
  if (row === undefined) return undefined;
  let left: Record<string, unknown> | undefined;
  for (const aspect in row) {
    const bit = bits[aspect as keyof typeof bits] as number | undefined;
    if (bit !== undefined && (says & bit) === 0 && row[aspect] !== undefined) (left ??= { first: row["first"] })[aspect] = row[aspect];
  }
  return left;
}

/** sending is what a server must be to send a message; heard is the AppendEntries that it answers. */
export function sending(message: Row, server: string, heard: Message | undefined): Row | undefined {
  const term = number(message["term"]);
  switch (typeOf(message["type"])) {
    case "RequestVote":
      return { role: "candidate", term, votedFor: server };
    case "RequestVoteReply":
      return message["voteGranted"] === true ? { term, votedFor: nameOf(message["to"]) } : { term };
    case "AppendEntries": {
      const { first, log } = carried(message);
      return { role: "leader", term, first, log, commit: number(message["leaderCommit"]) };
    }
    case "InstallSnapshot":
      return { role: "leader", term };
    case "AppendEntriesReply": {
      if (message["success"] !== true || heard === undefined) return { term };
      const { entries = [], prevLogIndex = 0, leaderCommit = 0 } = heard;
      const last = prevLogIndex + entries.length;
      const commit = Math.min(last, leaderCommit);
      if (entries.length === 0) return { term, commit };
      // A count says how far the log reaches, but not what is in it.
      return isCounted(entries) ? { term, commit, first: last + 1, log: [] } : { term, commit, first: prevLogIndex + 1, log: entries };
    }
    default:
      return undefined;
  }
}

/** receiving is what a message makes of a server that is in a term. */
export function receiving({ type, term = 0 }: Message, own: number, role: string): Row | undefined {
  if (type.startsWith("PreVote")) return undefined; // it asks about a term that nobody is in yet
  if (term > own) return { term, role: "follower" };
  return term === own && role === "candidate" && type === "AppendEntries" ? { role: "follower" } : undefined;
}

/** carried are the entries of an AppendEntries as a part of a log. */
function carried({ entries, prevLogIndex }: Row): { readonly first?: number; readonly log?: readonly unknown[] } {
  if (!Array.isArray(entries) || entries.length === 0 || entries.every((entry) => !isRow(entry) && typeof entry !== "number")) return {};
  return { first: (number(prevLogIndex) ?? 0) + 1, log: entries as readonly unknown[] };
}
