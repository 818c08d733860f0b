// The list of what happened: which events are in it, by kind and by server. It grows with the run and
// holds seqs only; a sentence is made when it is looked at.

import { isFault } from "../run/category";
import type { Past, Recorded } from "../run/past";
import type { Event, ServerName } from "../wire/protocol";
import { weight, worthTelling } from "./narration";

/** What an event is about, as one chooses it. */
export type Group = "elections" | "log" | "messages" | "faults" | "clients";
export const groups: readonly Group[] = ["elections", "log", "messages", "faults", "clients"];

export type Choice = {
  readonly groups: ReadonlySet<Group>;
  /** Only what one server did, or what passed between it and others. */
  readonly server?: ServerName;
};

/** Messages and timers are too many to be told unasked. */
export const initialChoice: Choice = { groups: new Set(["elections", "log", "faults", "clients"]) };

export class Listing {
  readonly #past: Past;
  readonly #choice: Choice;
  readonly #lineage: number;
  #seqs: number[] = [];
  #upTo: number;

  constructor(past: Past, choice: Choice) {
    this.#past = past;
    this.#choice = choice;
    this.#lineage = past.lineage;
    this.#upTo = past.firstSeq - 1;
  }

  /** shows tells whether this is the listing of a past and a choice; if not, make another. */
  shows(past: Past, choice: Choice): boolean {
    return past === this.#past && past.lineage === this.#lineage && choice === this.#choice;
  }

  /** The seqs listed, oldest first. */
  get seqs(): readonly number[] {
    return this.#seqs;
  }

  /** update takes up what has been added to the past since, and lets go of what it has dropped. */
  update(): void {
    for (let seq = Math.max(this.#upTo + 1, this.#past.firstSeq); seq <= this.#past.lastSeq; seq++) {
      const event = this.#past.event(seq);
      if (event !== undefined && listed(event, this.#choice)) this.#seqs.push(seq);
    }
    this.#upTo = this.#past.lastSeq;
    const gone = this.before(this.#past.firstSeq - 1);
    if (gone > 0) this.#seqs = this.#seqs.slice(gone);
  }

  /** before counts the listed events up to and including a seq. */
  before(seq: number): number {
    let [low, high] = [0, this.#seqs.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#seqs[middle] ?? Infinity) <= seq) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** listed tells whether an event is in the list of a choice. */
export function listed(event: Recorded, { groups: chosen, server }: Choice): boolean {
  if (event.kind === "unknown") return false;
  const group = groupOf(event);
  const isInGroup = chosen.has(group) && (group === "messages" || weight(event) >= worthTelling);
  // A message that somebody dropped or delayed is both a message and a fault.
  if (!isInGroup && !(chosen.has("faults") && isFault(event))) return false;
  return server === undefined || concerns(event, server);
}

/** The kinds of events by what they are about; all others are faults, or settings. */
const kinds: Readonly<Record<Exclude<Group, "faults">, readonly Event["kind"][]>> = {
  elections: ["term", "role", "follow", "vote", "tally", "ignored", "transfer", "promise"],
  messages: ["timerFired", "timerSet", "timerStopped", "sent", "delivered", "lost", "delayed", "duplicated", "queued"],
  log: ["refused", "append", "truncate", "progress", "persisted", "commit", "apply", "config", "snapshot", "installed", "loaded", "readProven", "propose", "accept", "chosen"],
  clients: ["waiting", "invoke", "retry", "return", "workload", "contact", "goal"],
};
const groupOfKind = new Map(groups.flatMap((group) => (group === "faults" ? [] : kinds[group].map((kind) => [kind, group] as const))));

export function groupOf(event: Event): Group {
  return event.kind === "timerFired" && event.timer === "election" ? "elections" : (groupOfKind.get(event.kind) ?? "faults");
}

function concerns(event: Event, server: ServerName): boolean {
  if (event.kind === "sent") return event.message.from === server || event.message.to === server;
  if (event.kind === "network" || event.kind === "options" || event.kind === "ruleSet" || event.kind === "manual") return true;
  const { server: who, peer, from, to, servers } = event as {
    readonly server?: unknown;
    readonly peer?: unknown;
    readonly from?: unknown;
    readonly to?: unknown;
    readonly servers?: readonly unknown[];
  };
  return who === server || (who === undefined && (peer === server || from === server || to === server || servers?.includes(server) === true));
}
