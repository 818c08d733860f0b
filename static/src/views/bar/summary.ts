// A run in brief, for the playback bar: who led, what was broken, and what became of each request. It reads the timeline's
// chart, but outlives it, because the page keeps only the latest events of a long run. No pixels and no words here.

import type { Past, Recorded } from "../../run/past";
import type { Spans } from "../../run/spans";
import type { Branch, Micros, Travel } from "../../wire/protocol";
import { type Call, type Chart, chartOf, type Mark, type MarkKind, type Point } from "../spacetime/chart";
import { type Outcome, outcomeOf } from "../spacetime/writes";
import { newCommands, outcomeAt } from "./commands";
import { hasNews, isSamePhase, type Phase, phaseOf } from "./phase";
import type { Request } from "./request";
import { type Room, Ruler } from "./ruler";

/** It lasts until the next one. Without a phase, the page hasn't seen its events. */
export type Stretch = Point & { readonly phase: Phase | undefined };

export type Source = { readonly past: Past; readonly run?: string | undefined; readonly travel: Travel };

/** These can't change a phase. */
const routine: readonly MarkKind[] = ["timeout", "commit", "learned", "truncate", "snapshot", "caughtUp"];

export class Summary {
  readonly ruler = new Ruler();
  stretches: Stretch[] = [];
  /** The visitor's requests, without those of a workload. */
  requests: Request[] = [];
  /** The actions and violations that take no time. */
  notes: Mark[] = [];
  /** Changes whenever there is something else to draw. */
  version = 0;
  /** The last event that was read. */
  #read: Point = { at: 0, seq: -1 };
  #source: (Source & { readonly chart: Chart }) | undefined;
  /** The chart's call for each request. Undefined until a new chart is first read. */
  #calls: Map<Request, Call> | undefined;
  readonly #isBuild: boolean;

  constructor({ isBuild = false } = {}) {
    this.#isBuild = isBuild;
  }

  /** The instant of the last event. After a long way back, that is beyond what the page can look at. */
  get last(): Micros {
    return this.#read.at;
  }

  /** Takes what the page has learned since the last call. */
  follow(source: Source): void {
    const { past, run, travel } = source;
    const chart = chartOf(past);
    if (chart !== this.#source?.chart || travel.branch !== this.#source.travel.branch) {
      this.#resume(source);
      this.#source = { past, run, travel, chart };
      this.#calls = undefined;
    }
    if (chart.seq <= this.#read.seq && this.#calls) return;
    if (chart.seq >= this.#read.seq) this.#readNews(chart, past);
  }

  /** Keeps what is still true and can't be read again, and goes on from the start of the page's past. */
  #resume({ past, run, travel }: Source): void {
    const before = this.#source;
    const shared = before && before.run === run ? sharedUntil(before.travel.branch, travel) : -Infinity;
    const hasGoneBack = past.lastSeq < this.#read.seq && this.#read.at <= (travel.end ?? 0);
    if (shared === Infinity && hasGoneBack) return;

    const base = { at: past.first, seq: past.firstSeq - 1 };
    const isKept = ({ at, seq }: Point): boolean => !past.whole && at < shared && seq <= base.seq;
    this.#keep(isKept);
    const phase = phaseOf(past.base);
    const previous = this.stretches.at(-1)?.phase;
    const hasGap = !past.whole && (this.#read.seq < base.seq || shared <= base.at);
    // A fast run skips events all the time. A leader that still has its term has led throughout.
    const isUnchanged = phase.term !== undefined && isSamePhase(phase, previous);
    if (hasGap && !isUnchanged) {
      const at = this.stretches.length === 0 ? 0 : Math.min(this.#read.at, shared, base.at);
      this.#begin({ at, seq: Math.min(this.#read.seq, base.seq), phase: undefined }, "unknown");
    }
    this.#enter(phase, base);
    this.#read = base;
    this.version++;
  }

  #keep(isKept: (point: Point) => boolean): void {
    this.ruler.keep(isKept);
    this.stretches = this.stretches.filter(isKept);
    this.notes = this.notes.filter(({ start, seq }) => isKept({ at: start, seq }));
    this.requests = this.requests.filter(isKept);
    for (const request of this.requests) {
      if (request.outcome && !isKept(request.outcome)) request.outcome = undefined;
    }
  }

  #readNews(chart: Chart, past: Past): void {
    this.#calls ??= this.#findCalls(chart);
    const steps: (Point & { readonly take: () => void })[] = [];
    for (const mark of this.#newIn(chart.marks)) {
      steps.push({ at: mark.start, seq: mark.seq, take: () => this.#mark(mark, past) });
    }
    const hasCommands = this.#isBuild && chart.clients.length === 0;
    for (let seq = Math.max(this.#read.seq + 1, past.firstSeq); seq <= chart.seq; seq++) {
      const event = past.event(seq);
      if (event?.kind === "term") steps.push({ at: event.at, seq, take: () => this.#raiseTerm(event, past) });
      else if (event && hasCommands) steps.push({ at: event.at, seq, take: () => this.#followCommands(event, past) });
    }
    for (const call of this.#newIn(chart.calls).filter(({ isWorkload }) => !isWorkload)) {
      const { id, text, start, seq } = call;
      const request: Request = { id, text, at: start, seq, outcome: undefined, isLate: false };
      this.#calls.set(request, call);
      steps.push({ at: start, seq, take: () => this.#ask(request) });
    }
    for (const [request, call] of this.#calls) {
      const outcome = outcomeOf(call);
      if (outcome && isNews(outcome, request)) steps.push({ ...outcome, take: () => this.#end(request, outcome) });
    }
    for (const { take } of steps.sort((a, b) => a.seq - b.seq)) take();
    this.#read = { at: past.last, seq: chart.seq };
  }

  #findCalls(chart: Chart): Map<Request, Call> {
    const byId = new Map(this.requests.map((one) => [one.id, one]));
    const calls = new Map<Request, Call>();
    chart.calls.visit(-Infinity, this.#read.at, (call) => {
      const request = byId.get(call.id);
      if (request) calls.set(request, call);
    });
    return calls;
  }

  #newIn<T extends Mark | Call>(spans: Spans<T>): T[] {
    const found: T[] = [];
    spans.visit(this.#read.at, Infinity, (one) => {
      if (one.seq > this.#read.seq) found.push(one);
    });
    return found;
  }

  #mark(mark: Mark, past: Past): void {
    const point = { at: mark.start, seq: mark.seq };
    if (isNote(mark, past)) {
      this.notes.push(mark);
      this.#pin(point, "name");
    }
    if (!routine.includes(mark.kind)) this.#enter(phaseOf(past.stateAt(mark.start)), point);
  }

  /** A leader can lose its majority to a higher term before it hears of that term. */
  #raiseTerm({ at, seq }: Point, past: Past): void {
    if (this.stretches.at(-1)?.phase?.term !== undefined) this.#enter(phaseOf(past.stateAt(at)), { at, seq });
  }

  #followCommands(event: Recorded, past: Past): void {
    if (event.kind === "append") {
      for (const command of newCommands(event, this.requests)) this.#ask(command);
    }
    if (event.kind !== "commit") return;
    for (const command of this.requests) {
      const outcome = outcomeAt(event, command, past);
      if (outcome) this.#end(command, outcome);
    }
  }

  #enter(phase: Phase, point: Point): void {
    const last = this.stretches.at(-1);
    if (last && isSamePhase(phase, last.phase)) return;
    // A fault that causes an outage gets no room for its name, or the outage would look longer.
    const room = phase.leaders.length === 0 ? "outage" : hasNews(phase, last?.phase) ? "name" : "change";
    this.#begin({ ...point, phase }, room);
  }

  #begin(stretch: Stretch, room: Room): void {
    if (this.stretches.at(-1)?.at === stretch.at) this.stretches.pop();
    this.stretches.push(stretch);
    this.#pin(stretch, room);
  }

  #ask(request: Request): void {
    this.requests.push(request);
    this.#pin(request, "name");
  }

  #end(request: Request, outcome: Outcome): void {
    const stretch = this.stretches.at(-1);
    request.outcome = outcome;
    request.isLate = outcome.kind !== "unknown" && stretch !== undefined && stretch.seq > request.seq;
    if (request.isLate) this.#pin(outcome, "name");
    this.version++;
  }

  #pin(point: Point, room: Room): void {
    this.ruler.pin(point, room);
    this.version++;
  }
}

/** The summary of all that a past holds. */
export function summarize(past: Past): Summary {
  const summary = new Summary();
  summary.follow({ past, travel: {} });
  return summary;
}

/** A chart that begins later than a request may know less about it. */
function isNews({ kind, seq }: Outcome, { outcome }: Request): boolean {
  return outcome === undefined || (seq > outcome.seq && kind !== outcome.kind && kind !== "unknown");
}

function isNote({ kind, event, start, members, transfer, changes = [] }: Mark, past: Past): boolean {
  if (members || transfer || changes.length > 0 || kind === "wipe" || kind === "violation") return true;
  switch (event.kind) {
    case "timerFired":
      return event.reason === "forced";
    case "network":
      return event.from !== undefined;
    case "restarted":
      // A server that was down for no time has no bar.
      return past.stateAt(start - 1).servers.some(({ server, status }) => server === event.server && status === "up");
    default:
      return ["ruleSet", "serverOptions", "disk", "drift"].includes(event.kind);
  }
}

/** The instant at which the present branch and another one part. Without branches, nothing is known to be shared. */
function sharedUntil(other: number | undefined, { branch, branches = [] }: Travel): Micros {
  if (other === undefined || branch === undefined) return -Infinity;
  const ancestry = (id: number | undefined): readonly Branch[] => {
    const found = branches.find((one) => one.id === id);
    return found ? [found, ...(found.parent === id ? [] : ancestry(found.parent))] : [];
  };
  if (other === branch) return Infinity;
  const [own, others] = [ancestry(branch), ancestry(other)];
  if (!own.some((one) => others.includes(one))) return -Infinity;
  const apart = [...own, ...others].filter((one) => own.includes(one) !== others.includes(one));
  return Math.min(...apart.map(({ at }) => at));
}
