// Pairs a reply with the request that it answers. A reply line often has little more than an id and a yes or no.

import type { Message } from "../../wire/protocol";
import type { Row } from "../parse/row";
import type { Replica } from "./replica";

/** A trace may not log replies at all, so only this many requests are remembered for each server. */
const maxOpen = 16;

/** opened remembers a message that has arrived, if it is a request. */
export function opened(server: Replica, message: Message, id: unknown): void {
  const { type } = message;
  if (type !== "AppendEntries" && type !== "RequestVote" && type !== "InstallSnapshot") return;
  const requests = server.requests.slice(1 - maxOpen);
  requests.push({ id, message });
  server.requests = requests;
}

/** answer returns the request that a reply answers, if that is certain, and forgets it. */
export function answer(server: Replica, type: string, to: string, id: unknown): Message | undefined {
  const { requests } = server;
  const only = requests.length === 1 ? requests[0]?.message : undefined;
  if (only?.from === to && type.startsWith(only.type)) {
    server.requests = [];
    return only;
  }
  const open = requests.filter(({ message }) => message.from === to && type.startsWith(message.type));
  const same = open.find((request) => id !== undefined && request.id === id);
  const answered = same === undefined ? open : [same];
  server.requests = requests.filter((request) => !answered.includes(request));
  return answered.length === 1 ? answered[0]?.message : undefined;
}

/** termOfReply is the term of a reply that doesn't log one. A server says yes only in the term of the request. */
export function termOfReply(server: Replica, reply: Row, to: string, request: Message | undefined): number | undefined {
  if (reply["voteGranted"] !== true && reply["success"] !== true) return undefined;
  if (request?.term !== undefined) return request.term;
  return reply["voteGranted"] === true && server.votedFor === to ? server.term : undefined;
}
