// What kind of message a message is to the eye, and how that looks: a shape and a letter of its own. Requests are filled, replies
// hollow with a mark. Every picture of messages tells the same kinds apart.

import type { Message } from "../../wire/protocol";

/** The part of the algorithm that a message belongs to: its colour. */
export type Family = "vote" | "append" | "client";

type Look = { readonly family: Family; readonly letter: string };

const looks = {
  requestVote: { family: "vote", letter: "V" },
  voteGranted: { family: "vote", letter: "✓" },
  voteRefused: { family: "vote", letter: "✕" },
  preVote: { family: "vote", letter: "P" },
  preVoteGranted: { family: "vote", letter: "✓" },
  preVoteRefused: { family: "vote", letter: "✕" },
  heartbeat: { family: "append", letter: "H" },
  entries: { family: "append", letter: "A" },
  appendOk: { family: "append", letter: "✓" },
  appendRefused: { family: "append", letter: "✕" },
  snapshot: { family: "append", letter: "S" },
  snapshotOk: { family: "append", letter: "✓" },
  snapshotMore: { family: "append", letter: "…" },
  timeoutNow: { family: "vote", letter: "T" },
  readIndex: { family: "append", letter: "R" },
  readOk: { family: "append", letter: "✓" },
  readRefused: { family: "append", letter: "✕" },
  clientRequest: { family: "client", letter: "C" },
  clientOk: { family: "client", letter: "✓" },
  clientRefused: { family: "client", letter: "✕" },
  clientRedirect: { family: "client", letter: "→" },
  // Multi-Paxos. Where the two algorithms ask alike, they look alike.
  prepare: { family: "vote", letter: "P" },
  chosen: { family: "append", letter: "C" },
  ask: { family: "append", letter: "?" },
  other: { family: "append", letter: "" },
} as const satisfies Readonly<Record<string, Look>>;

export type Glyph = keyof typeof looks;

/** glyphOf tells how a message is drawn; one of a type that this page doesn't know is a plain dot. */
export function glyphOf(message: Message): Glyph {
  switch (message.type) {
    case "RequestVote":
      return "requestVote";
    case "RequestVoteReply":
      return message.voteGranted === true ? "voteGranted" : "voteRefused";
    case "PreVote":
      return "preVote";
    case "PreVoteReply":
      return message.voteGranted === true ? "preVoteGranted" : "preVoteRefused";
    case "AppendEntries":
      return entryCount(message) > 0 ? "entries" : "heartbeat";
    case "AppendEntriesReply":
      return message.success === true ? "appendOk" : "appendRefused";
    case "InstallSnapshot":
      return "snapshot";
    case "InstallSnapshotReply": // without success it holds a part, and waits for the next
      return message.success === true ? "snapshotOk" : "snapshotMore";
    case "TimeoutNow":
      return "timeoutNow";
    case "ReadIndex":
      return "readIndex";
    case "ReadIndexReply":
      return message.success === true ? "readOk" : "readRefused";
    case "Prepare":
      return "prepare";
    case "Promise":
      return message.granted === true ? "voteGranted" : "voteRefused";
    case "Accept":
      return "entries";
    case "Accepted":
      return message.granted === true ? "appendOk" : "appendRefused";
    case "Chosen":
      return entryCount(message) > 0 ? "chosen" : "heartbeat";
    case "Ask":
      return "ask";
    case "ClientRequest":
      return "clientRequest";
    case "ClientReply":
      if (message.outcome === "ok") return "clientOk";
      return message.outcome === "notLeader" ? "clientRedirect" : "clientRefused";
    default:
      return "other";
  }
}

export function entryCount(message: Message): number {
  return message.entries?.length ?? 0;
}

/** letterOf is what stands in a glyph; count is that of the entries carried. */
export function letterOf(glyph: Glyph, count: number): string {
  return glyph === "entries" ? `A${count}` : looks[glyph].letter;
}

/** isReply tells the glyphs that answer from those that ask. */
export function isReply(glyph: Glyph): boolean {
  return ["✓", "✕", "→", "…"].includes(looks[glyph].letter);
}

/** A redirect is a refusal too: the server didn't do what the client asked. */
export function kindOf(glyph: Glyph): "request" | "reply" | "refusal" {
  return ["✕", "→"].includes(looks[glyph].letter) ? "refusal" : isReply(glyph) ? "reply" : "request";
}

export function family(glyph: Glyph): Family {
  return looks[glyph].family;
}
