// A message as a trace tells it, in the words of docs/reference/events.md.

import type { Entry, Message } from "../../wire/protocol";
import { contentOf, number } from "./row";
import type { Row } from "./row";

/** messageOf is a message as the socket tells it, with what the line says of it. Millions are made: what it does not say is undefined, and so is
 *  not told either. */
export function messageOf(said: Row, type: string, id: number, from: string, to: string, term = number(said["term"])): Message {
  return fieldsOf(said, type, id, from, to, term) as Message;
}

function fieldsOf(said: Row, type: string, id: number, from: string, to: string, term: number | undefined): Partial<Record<keyof Message, unknown>> {
  switch (type) {
    case "AppendEntries": {
      const prevLogIndex = number(said["prevLogIndex"]);
      const entries = carriedBy(said["entries"], (prevLogIndex ?? 0) + 1, term ?? 0);
      return { id, type, from, to, term, prevLogIndex, prevLogTerm: number(said["prevLogTerm"]), leaderCommit: number(said["leaderCommit"]), entries };
    }
    case "AppendEntriesReply":
      return { id, type, from, to, term, success: flag(said["success"]), matchIndex: number(said["matchIndex"]), prevLogIndex: number(said["prevLogIndex"]) };
    case "RequestVote":
      return { id, type, from, to, term, lastLogIndex: number(said["lastLogIndex"]), lastLogTerm: number(said["lastLogTerm"]) };
    case "RequestVoteReply":
      return { id, type, from, to, term, voteGranted: flag(said["voteGranted"]) };
    case "InstallSnapshot":
      return { id, type, from, to, term, lastIncludedIndex: number(said["lastIncludedIndex"]), lastIncludedTerm: number(said["lastIncludedTerm"]) };
    default:
      return { id, type, from, to, term, success: flag(said["success"]) };
  }
}

/** A reply that doesn't log its answer is neither a yes nor a no. */
function flag(value: unknown): boolean | undefined {
  return typeof value === "boolean" ? value : undefined;
}

/** Most AppendEntries carry nothing. */
const none: readonly Entry[] = [];

const counted = new WeakSet<readonly Entry[]>();

/** isCounted reports whether the trace gave only the number of these entries. Their terms are then placeholders. */
export function isCounted(entries: readonly Entry[]): boolean {
  return counted.has(entries);
}

function carriedBy(said: unknown, first: number, term: number): readonly Entry[] {
  const count = Array.isArray(said) ? said.length : Math.min(1000, number(said) ?? 0);
  if (count === 0) return none;
  const entries: Entry[] = [];
  let isKnown = true;
  for (let i = 0; i < count; i++) {
    const content = Array.isArray(said) ? contentOf(said[i]) : undefined;
    isKnown &&= content !== undefined;
    const index = first + i;
    entries.push(content?.data === undefined ? { index, term: content?.term ?? term, type: "entry" } : { index, term: content.term, type: content.type, data: content.data });
  }
  if (!isKnown) counted.add(entries);
  return entries;
}
