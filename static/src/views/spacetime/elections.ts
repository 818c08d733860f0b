// Follows elections, so that the timeline can fold those that fail in a row. The first stays drawn. So does the second,
// unless a third follows, and so does one that wins.

import type { EventOf, Message, Micros, ServerName } from "../../wire/protocol";
import type { Folds } from "./folds";

/** A server's attempt, from its timeout on. A tentative one is drawn, but will be folded if another attempt follows. */
export type Election = {
  readonly server: ServerName;
  readonly start: Micros;
  /** A pre-vote has none. */
  term?: number | undefined;
  state: "drawn" | "tentative" | "folded";
};

/** The mark of an election timeout. */
type Timeout = { readonly start: Micros; readonly event: { readonly reason?: string }; isIdle?: boolean };

type Streak = {
  readonly firstTerm: number;
  readonly tries: Map<ServerName, number>;
  readonly tentative: Election[];
  isFolded: boolean;
};

export class Elections {
  readonly #folds: Folds;
  /** The election of each server that is a candidate. */
  readonly #running = new Map<ServerName, Election>();
  /** The election of the request that each link last delivered. A refusal's term doesn't tell which one it answers. */
  readonly #asked = new Map<string, Election | undefined>();
  /** The timeout of each server that hasn't campaigned since. */
  readonly #timeouts = new Map<ServerName, Timeout>();
  #streak: Streak | undefined;

  constructor(folds: Folds) {
    this.#folds = folds;
  }

  /** A timeout is idle until its server campaigns, which a learner or a removed server doesn't. One that is forced is news. */
  timeOut(server: ServerName, mark: Timeout): void {
    const isForced = mark.event.reason === "forced";
    mark.isIdle = !isForced;
    this.#timeouts.set(server, mark);
    if (isForced) this.#interruptAt(mark.start);
  }

  changedRole({ server, to, term, at }: EventOf<"role">): void {
    if (to !== "candidate" && to !== "preCandidate") {
      this.ended(server);
      return;
    }
    const timeout = this.#timeouts.get(server);
    this.#timeouts.delete(server);
    if (timeout) {
      timeout.isIdle = false;
      this.#begin(server, at, to === "candidate" ? term : term + 1);
    }
    const election = this.#running.get(server);
    if (election && to === "candidate") election.term = term;
    if (election?.state === "folded") this.#fail(election);
  }

  #interruptAt(at: Micros): void {
    this.#folds.busy(at);
    this.interrupt();
  }

  /** `term` is the one that the server runs for. */
  #begin(server: ServerName, at: Micros, term: number): void {
    if (this.#running.size === 0) this.#interruptAt(at);
    this.#streak ??= { firstTerm: term, tries: new Map(), tentative: [], isFolded: false };
    const streak = this.#streak;
    const tries = (streak.tries.get(server) ?? 0) + 1;
    streak.tries.set(server, tries);
    const round = Math.max(tries, term - streak.firstTerm + 1);
    if (round > 2 && !streak.isFolded) this.#fold(streak);
    const state = streak.isFolded ? "folded" : round === 2 ? "tentative" : "drawn";
    const election: Election = { server, start: at, state };
    this.#running.set(server, election);
    if (state === "tentative") streak.tentative.push(election);
    if (state !== "folded") this.#folds.busy(at, at, state === "tentative");
  }

  /** Returns the election that a message belongs to. */
  sent({ type, from, to }: Message): Election | undefined {
    if (type === "RequestVoteReply" || type === "PreVoteReply") return this.#asked.get(`${to} ${from}`);
    return type === "RequestVote" || type === "PreVote" ? this.#running.get(from) : undefined;
  }

  asked(from: string, to: string, election: Election | undefined): void {
    this.#asked.set(`${from} ${to}`, election);
  }

  won(server: ServerName, at: Micros): void {
    const election = this.#running.get(server);
    if (election?.state === "folded") {
      election.state = "drawn";
      this.#folds.unfold(election.start, at);
    }
  }

  /** The server is no longer a candidate. */
  ended(server: ServerName): void {
    this.#running.delete(server);
  }

  /** After a win or an action, the next election is news again. */
  interrupt(): void {
    for (const election of this.#streak?.tentative ?? []) if (election.state === "tentative") election.state = "drawn";
    this.#streak = undefined;
    this.#folds.settle();
  }

  #fold(streak: Streak): void {
    streak.isFolded = true;
    for (const election of streak.tentative) {
      election.state = "folded";
      this.#fail(election);
    }
    this.#folds.retract();
  }

  #fail({ server, start }: Election): void {
    this.#folds.fail(start, server);
  }
}
