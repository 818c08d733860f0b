// A run of a trace, gone through once: what it comes to, and from where any part of it can be told again.

import { type Extent, mostEntries } from "../run/outline";
import type { Entry, Event, Landmark, Micros, ServerName } from "../wire/protocol";
import { culpritsOf } from "./judge/blame";
import { Judge } from "./judge/judge";
import type { Gap } from "./judge/finding";
import type { Diagnosis, Fall, Told } from "./judge/judge";
import { applies, appliesSnapshots, begins, bits, speaks } from "./parse/inference";
import type { Lines } from "./parse/lines";
import type { Order } from "./parse/order";
import { Telling } from "./convert/telling";
import { withdrawnIn } from "./convert/withdrawn";
import type { Test } from "./parse/tests";

/** So many lines are told between two moments that are kept. */
export const apart = 250;

/** What is found in a run, in the order of its events. */
export type Found = { readonly fall?: Fall; readonly diagnosis?: Diagnosis; readonly line: number; readonly at: Micros; readonly seq: number } & {
  /** Whether this is what failed the test. */
  readonly failedTest?: true;
};

/** So many of one kind say it all. */
const mostFound = 50;

const noFalls: readonly Fall[] = [];

export type RecordingOptions = {
  /** Whether findings stay out of the run's events, for a learner to discover. */
  readonly untold?: boolean;
  /** False if the run is only checked, and never shown. */
  readonly replays?: boolean;
  /** The test that ran this cluster. */
  readonly test?: Test | undefined;
};

export class Recording {
  readonly servers: readonly ServerName[];
  readonly found: Found[] = [];
  /** The instants of what can be jumped to. */
  readonly landmarks: Readonly<Record<Landmark, Micros[]>> = { election: [], commit: [], fault: [], violation: [] };
  /** When each leader began. */
  readonly leaders: Micros[] = [];
  /** The instant from which on servers only stopped: a test ends its cluster, and there is nothing to see any more. */
  #stopped: Micros | undefined;
  /** Whether the end of the run has been checked, too. */
  concluded = false;
  /** How many events no line tells. */
  inferred = 0;
  /** What its servers said of themselves in all that was known when it was made: only the rest is inferred. */
  readonly says: readonly number[];
  readonly #lines: Lines;
  readonly #telling: Telling;
  readonly #judge: Judge;
  /** Whether what is found stays out of the run's events. */
  readonly #untold: boolean;
  readonly #replays: boolean;
  readonly #traced: boolean;
  readonly #withdrawn: number;
  readonly #failure: string | undefined;
  readonly #falls = new Map<number, readonly Fall[]>();
  readonly #entries = new Map<string, Entry>();
  #lastIndex = 0;
  /** Every so many lines, what is known then. */
  readonly #moments: Telling[] = [];

  constructor(lines: Lines, order: Order, servers: readonly ServerName[], { untold = false, replays = true, test }: RecordingOptions = {}) {
    this.#replays = replays;
    this.servers = servers;
    this.#lines = lines;
    this.#untold = untold;
    this.says = servers.map((server) => lines.saysOf(server));
    this.#withdrawn = withdrawnIn(lines, order);
    this.#traced = Array.from({ length: Math.min(32, order.lines.length) }, (_, i) => order.lines[i] ?? 0).some((i) => lines.isStart(i) && lines.row(i)["traced"] === true);
    this.#telling = new Telling(lines, order, servers, this.#withdrawn);
    const without = (bit: number): readonly ServerName[] => servers.filter((_, i) => ((this.says[i] ?? 0) & bit) === 0);
    const says = lines.says & ~this.#withdrawn;
    // A test that passed was not stuck. Free text leaves out too much to tell what never happened.
    const mayBeStuck = test?.result !== "passed" && !lines.isFreeText;
    const trial = { says, failure: test?.result === "failed" ? test.messages.join("\n") : undefined, frame: test?.frame, goroutines: [...(test?.goroutines?.values() ?? [])], unexported: test?.unexported, duration: test?.duration ?? 0, firstLine: lines.numberOf(order.lines[0] ?? 0) };
    const coverage = { silent: without(speaks), restarting: without(begins), snapshotsLogged: (says & appliesSnapshots) !== 0, failure: trial.failure };
    const mayHaveAborted = test?.result !== "passed" && (says & applies) !== 0;
    const state = { says: lines.isFreeText ? 0 : this.says.reduce((all, own) => all & own, says), traced: this.#traced, snapshotOf: (server: ServerName) => this.#telling.snapshotOf(server) };
    this.#failure = trial.failure;
    this.#judge = new Judge(servers, { ...coverage, ...state, mayHaveAborted }, mayBeStuck ? trial : undefined);
  }

  /** The instant up to which the run is known. */
  get end(): Micros {
    return this.#telling.now;
  }

  /** The last instant at which the cluster was at work. */
  get rest(): Micros {
    return Math.max(0, this.#stopped ?? this.end);
  }

  /** The seq of the last event that is known. */
  get seq(): number {
    return this.#telling.seq;
  }

  /** What the servers have stored so far. */
  get extent(): Extent {
    return { servers: this.servers.length, base: 0, last: this.#lastIndex, entries: [...this.#entries.values()] };
  }

  /** What a message takes. */
  get latency(): Micros {
    return this.#lines.matches.latency;
  }

  get done(): boolean {
    return this.#telling.done;
  }

  /** Whether the run held anything that a property could be checked against. */
  get checked(): boolean {
    return this.#judge.checked;
  }

  /** The parts of a server's state that the trace never reveals. */
  get unknown(): readonly ("role" | "term")[] {
    return (["role", "term"] as const).filter((what) => !this.#judge.hasSeen(what) && this.says.every((says) => (says & bits[what]) === 0));
  }

  /** What the trace does not tell, though it could, and the judge would need. */
  get untold(): readonly Gap[] {
    const gaps = new Set(this.#judge.unjudged.map(({ why }) => why));
    // An election test logs its empty logs and commitIndex 0. Nothing is missing there: nothing has happened.
    const allSay = (bit: number): boolean => this.says.every((says) => (says & bit) !== 0);
    if (allSay(bits.log) && !this.#judge.hasSeen("append")) gaps.delete("noLogs");
    if (allSay(bits.commit) && !this.#judge.hasSeen("commit")) for (const gap of ["noCommits", "noApplies"] as const) gaps.delete(gap);
    const isUnread = (what: keyof typeof bits): boolean => (this.#withdrawn & bits[what]) !== 0 || (this.#traced && !allSay(bits[what]));
    const parts = (["term", "role", "votedFor", "log", "commit"] as const).filter(isUnread).map((what) => `${what}Unread` as const);
    const unread = parts.length === 0 ? [] : (["stateUnread", ...parts] as const);
    // The author of a traced lab prints nothing, so advice about what to print doesn't apply.
    if (this.#traced) {
      if (gaps.has("noApplies") && this.#judge.hasSeen("commit")) gaps.add("nothingApplied");
      return [...(["nothingApplied", "logsDisagree"] as const).filter((gap) => gaps.has(gap)), ...unread];
    }
    return [...(["noLogs", "noVotes", "noCommits", "noApplies", "noTerms", "noStarts", "noPrevTerm", "someArrivals", "noSnapshotApplies", "manyOperations", "logsDisagree"] as const).filter((gap) => gaps.has(gap)), ...unread];
  }

  /** How many lines have been gone through. */
  get told(): number {
    return this.#telling.told;
  }

  /** advance goes through more lines, about so many. */
  advance(count: number): void {
    for (let told = 0; told < count && !this.done; told += apart) {
      if (this.#replays && this.#telling.told >= this.#moments.length * apart) this.#moments.push(this.#telling.copy());
      const events = this.#telling.tell(apart - (this.#telling.told % apart), this.#watch);
      if (this.#replays) for (const one of events) this.#note(one);
    }
  }

  /** conclude is for the end of the trace: something may show by its absence. */
  conclude(): void {
    this.concluded = true;
    const { found } = this;
    let ending: Found | undefined;
    for (const { diagnosis } of this.#judge.end(this.end)) {
      if (diagnosis?.code === "unexplained") ending = foundOf(diagnosis);
      else if (diagnosis !== undefined) this.#add(foundOf(diagnosis));
    }
    if (this.#failure === undefined) return;
    const culprits = culpritsOf(found, this.#failure, this.end, this.#judge.court);
    for (const { fall, diagnosis } of culprits) {
      // The instance that failed the test replaces the server's first one.
      const i = found.findIndex((one) => one.fall === fall && one.diagnosis?.code === diagnosis?.code && one.diagnosis?.server === diagnosis?.server);
      found[i < 0 ? found.length : i] = { ...(diagnosis === undefined ? (found[i] as Found) : foundOf(diagnosis)), failedTest: true };
    }
    if (culprits.length === 0 && ending !== undefined && (found.length > 0 || this.#traced)) found.push(ending);
  }

  /** from is a telling that begins before an instant, by at least so many moments that are kept. */
  from(at: Micros, before: number): Telling {
    let [low, high] = [0, this.#moments.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#moments[middle]?.now ?? Infinity) < at) low = middle + 1;
      else high = middle;
    }
    return (this.#moments[Math.max(0, low - 1 - before)] ?? this.#telling).copy();
  }

  /** again gives what was found when the events were told for the first time. */
  readonly again = ({ event }: Told): readonly Fall[] => this.#falls.get(event.seq) ?? [];

  readonly #watch = (told: Told): readonly Fall[] => {
    const findings = this.#judge.take(told);
    if (findings.length === 0) return noFalls;
    const falls: Fall[] = [];
    const { seq, at } = told.event;
    for (const { violation, diagnosis } of findings) {
      if (violation !== undefined) falls.push(violation);
      // A mistake may be confirmed by a later event than the one that shows it.
      const place = diagnosis ?? { line: told.line, at, seq };
      this.#add({ line: place.line, at: place.at, seq: place.seq, ...(violation === undefined ? {} : { fall: violation }), ...(diagnosis === undefined ? {} : { diagnosis }) });
    }
    if (this.#untold) return [];
    if (falls.length > 0) this.#falls.set(seq, falls);
    return falls;
  };

  #add(found: Found): void {
    const alike = this.found.filter(({ fall, diagnosis }) => fall?.property === found.fall?.property && diagnosis?.code === found.diagnosis?.code);
    if (alike.length < mostFound) this.found.push(found);
  }

  #note({ event, inferred }: Told): void {
    if (inferred && event.kind !== "persisted") this.inferred++;
    if (event.kind === "crashed") this.#stopped ??= event.at - 1;
    else if (event.kind !== "lost" && event.kind !== "delivered" && event.kind !== "persisted") this.#stopped = undefined;
    const landmark = landmarkOf(event);
    if (landmark !== undefined) this.landmarks[landmark].push(event.at);
    if (event.kind === "role" && event.to === "leader") this.leaders.push(event.at);
    for (const entry of event.kind === "append" ? event.entries : []) {
      this.#lastIndex = Math.max(this.#lastIndex, entry.index);
      if (this.#entries.size < mostEntries) this.#entries.set(JSON.stringify(entry), entry);
    }
  }
}

function foundOf(diagnosis: Diagnosis): Found {
  return { diagnosis, line: diagnosis.line, at: diagnosis.at, seq: diagnosis.seq };
}

export function landmarkOf(event: Event): Landmark | undefined {
  switch (event.kind) {
    case "role":
      return event.to === "candidate" ? "election" : undefined;
    case "commit":
      return event.reason === "counted" ? "commit" : undefined;
    case "crashed":
    case "network":
      return "fault";
    case "violation":
      return "violation";
    default:
      return undefined;
  }
}
