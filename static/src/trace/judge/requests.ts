// The requests that a server has taken in, for the time when it answers: a reply doesn't say which one it answers.

import type { Message, ServerName } from "../../wire/protocol";
import type { Log } from "./log";

/** Request is a message that was taken in, and how it stood then to the server that took it. */
export type Request = {
  readonly message: Message;
  /** The event with which it arrived. */
  readonly seq: number;
  /** The server's term then. */
  readonly ownTerm: number;
  /** Whether the server's log surely lacked the entry that the request builds on. */
  readonly unfounded: boolean;
  /** The server's log then, if it was known. */
  readonly log: Log | undefined;
};

/** As many as can wait for an answer from one server to another; a trace may not tell of answers. */
const most = 8;

/** Where it is not sure which requests are open, or they are too many, none is said to be answered. */
type Open = { readonly requests: Request[]; count: number; answers: number; isSure: boolean };

export class Requests {
  private readonly open = new Map<ServerName, Open>();

  taken(message: Message, seq: number, ownTerm: number, log: Log | undefined, isSure: boolean): void {
    let open = this.open.get(message.from);
    if (open === undefined) this.open.set(message.from, (open = { requests: [], count: 0, answers: 0, isSure: true }));
    open.isSure &&= isSure && open.count < most;
    open.count++;
    if (open.isSure) open.requests.push({ message, seq, ownTerm, log, unfounded: log !== undefined && lacks(log, message) });
  }

  /** Those that an answer to a server can belong to. What is said of a request must be true of all of them. */
  answeredBy(to: ServerName): readonly Request[] {
    const open = this.open.get(to);
    return open?.isSure === true ? open.requests : none;
  }

  /** Whether one that waits for its answer has to be refused: it is of an older term, or builds on an entry that isn't there. */
  get mustRefuse(): boolean {
    for (const { isSure, requests } of this.open.values()) {
      if (isSure && requests.some(({ message, ownTerm, unfounded }) => unfounded || (message.term ?? Infinity) < ownTerm)) return true;
    }
    return false;
  }

  /** find gives the open request for a message. */
  find(request: Message): Request | undefined {
    return this.answeredBy(request.from).find(({ message }) => message.id === request.id);
  }

  get isEmpty(): boolean {
    for (const { count } of this.open.values()) if (count > 0) return false;
    return true;
  }

  /** Whether any has come from a server that is not answered yet. */
  awaits(to: ServerName): boolean {
    return (this.open.get(to)?.count ?? 0) > 0;
  }

  /** An answer has left. When there are as many as there were requests, none is open any more. */
  answered(to: ServerName): void {
    const open = this.open.get(to);
    if (open === undefined || ++open.answers < open.count) return;
    open.requests.length = 0;
    open.count = open.answers = 0;
    open.isSure = true;
  }

  clear(): void {
    this.open.clear();
  }
}

const none: readonly Request[] = [];

function lacks(log: Log, { prevLogIndex = 0, prevLogTerm = 0 }: Message): boolean {
  return prevLogIndex > 0 && prevLogTerm > 0 && !log.holds(prevLogIndex, prevLogTerm);
}
