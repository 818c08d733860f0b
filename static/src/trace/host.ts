// Answers the page as the server does for a cluster, from a trace: time can be moved through it as through any run. What would change the
// cluster is refused, since it has happened, or goes to the program that is running.

import { Past } from "../run/past";
import type { Recorded } from "../run/past";
import { reduce } from "../run/reducer";
import type { Command, Micros, State } from "../wire/protocol";
import { paceAt } from "./pace";
import { apart } from "./recording";
import type { Recording } from "./recording";
import type { Falls } from "./convert/emitter";
import type { Telling } from "./convert/telling";

/** A run of no more events than this is given to the page as a whole. */
export const mostWhole = 20_000;

/** Of a longer one the page gets what lies around a moment: so many of the moments that are kept to each side, and fewer while one drags through it. */
const [near, passing] = [8, 0];

/** While time flows the page is told this often. */
export const tickMs = 50;

const recorded = "the run has happened, and can't be changed";
const ended = "the trace ends here";

export type Answers = {
  /** What the page gets, as of one instant. */
  readonly send: (frames: readonly object[]) => void;
  /** A command for the program that is running; undefined if there is none. */
  readonly pass?: (id: number, command: Command) => void;
};

/** Yields the events of a run in order. */
export type Teller = Pick<Telling, "seq" | "told" | "state"> & {
  tell(count: number, falls: Falls): readonly { readonly event: Recorded }[];
};

/** What a host plays: a trace, or a run of a learner's code. */
export type Playable = Pick<Recording, "end" | "seq" | "told" | "latency" | "landmarks" | "again"> & {
  from(at: Micros, before: number): Teller;
  /** When a run of the simulator starts. Such a run knows its timers, and the page always gets all of it. */
  readonly simulatedFrom?: Micros;
};

export class Host {
  readonly #answers: Answers;
  #recording: Playable;
  #branch = 0;
  #epoch = 0;
  #past: Past;
  /** The state after the last event of the past. */
  #last: State;
  /** What tells the events that follow it. */
  #telling: Teller;
  #now: Micros = 0;
  /** The end of the run as the page was told last. */
  #end: Micros = 0;
  /** The last event that the page has. */
  #seq = 0;
  #playing = false;
  #speed = 0.05;
  #pace = true;
  #ticked = 0;

  constructor(answers: Answers, recording: Playable) {
    this.#answers = answers;
    this.#recording = recording;
    this.#telling = recording.from(0, 0);
    this.#last = this.#telling.state();
    this.#past = new Past(this.#last, this.#telling.seq);
  }

  get now(): Micros {
    return this.#now;
  }

  get #start(): Micros {
    return this.#recording.simulatedFrom ?? 0;
  }

  /** Whether the program still runs: its run goes on by itself, for whoever is at its end and has not stopped there. */
  get #live(): boolean {
    return this.#answers.pass !== undefined;
  }

  /** open shows another run, at an instant. */
  open(recording: Playable, at: Micros): void {
    this.#recording = recording;
    this.#branch++;
    this.#playing = this.#live;
    if (this.#live) [this.#speed, this.#pace] = [1, false];
    this.#load(at, near);
  }

  /** drag shows a moment of the run while a hand passes it, or when it has come to rest there. */
  drag(at: Micros, rests: boolean): void {
    this.#playing = false;
    this.#load(Math.max(0, Math.min(at, this.#recording.end)), rests ? near : passing);
  }

  /** grown is for a run of which more is known than before. */
  grown(): void {
    const follows = this.#live && this.#playing && this.#now >= this.#end;
    this.#end = this.#recording.end;
    if (follows) this.#go(this.#end);
    this.#send([this.#clock()]);
  }

  /** hear takes a command as the page sends it. */
  hear(text: string): void {
    const { id, ...command } = JSON.parse(text) as Command & { readonly id: number };
    const refused = this.#do(command as Command, id);
    if (refused === "passed") return;
    const why = refused === recorded ? { cause: "recorded" } : refused === ended ? { cause: "ended" } : {};
    this.#send([refused === undefined ? { kind: "ack", id, seq: this.#seq } : { kind: "refused", id, code: "impossible", reason: refused, ...why }]);
  }

  /** tick lets time pass while the run is played; wall is any steady clock in ms. */
  tick(wall: number): void {
    const passed = Math.min(this.#pace ? 2 * tickMs : 1000, wall - this.#ticked); // it brakes in time
    this.#ticked = wall;
    if (!this.#playing || this.#now >= this.#end) return;
    const before = this.#speed;
    if (this.#pace) this.#speed = paceAt(this.#past, this.#now, this.#recording.latency);
    this.#go(this.#now + passed * 1000 * this.#speed);
    if (before !== this.#speed || !this.#playing) this.#send([this.#clock()]);
  }

  #do(command: Command, id: number): string | undefined {
    switch (command.do) {
      case "play":
        if (this.#now >= this.#recording.end && !this.#live) this.#seek(0); // from the beginning once more
        this.#playing = true;
        break;
      case "pause":
        this.#playing = false;
        break;
      case "speed":
        [this.#speed, this.#pace] = [command.x, false];
        break;
      case "pace":
        this.#pace = true;
        break;
      case "step":
        this.#playing = false;
        return this.#step();
      case "stepBack":
        this.#playing = false;
        this.#seek(this.#past.event(this.#past.reached(this.#now - 1))?.at ?? 0);
        return undefined;
      case "seek":
        this.#seek(command.at);
        return undefined;
      case "jump": {
        const at = this.#landmark(command);
        if (at === undefined) return "there is none";
        this.#seek(at);
        return undefined;
      }
      default:
        if (this.#answers.pass === undefined) return recorded;
        this.#answers.pass(id, command);
        return "passed";
    }
    this.#send([this.#clock()]);
    return undefined;
  }

  #landmark({ to, back }: Extract<Command, { do: "jump" }>): Micros | undefined {
    const all = this.#recording.landmarks[to];
    return back === true ? all.filter((at) => at < this.#now).at(-1) : all.find((at) => at > this.#now);
  }

  // Time.

  #step(): string | undefined {
    this.#reach(this.#now + 1);
    const next = this.#past.event(this.#past.reached(this.#now) + 1);
    if (next === undefined) return ended;
    this.#go(next.at);
    this.#send([this.#clock()]);
    return undefined;
  }

  /** go lets time pass up to an instant, or to where a safety property falls. */
  #go(until: Micros): void {
    const end = Math.min(until, this.#recording.end);
    this.#reach(end);
    const events: unknown[] = [];
    const first = this.#seq + 1;
    let now = end;
    for (let event = this.#past.event(first); event !== undefined && event.at <= now; event = this.#past.event(++this.#seq + 1)) {
      events.push(event);
      if (event.kind !== "violation" || !this.#playing) continue;
      now = event.at;
      this.#playing = false;
    }
    this.#now = Math.max(this.#now, now);
    if (this.#now >= this.#recording.end && !this.#live) this.#playing = false;
    this.#send([{ kind: "events", epoch: this.#name, seq: first, now: this.#now, events }]);
  }

  /** reach tells on until an instant is behind. */
  #reach(at: Micros): void {
    while (this.#past.last <= at && this.#telling.told < this.#recording.told) this.#tell(apart);
  }

  #tell(lines: number): void {
    const known = this.#recording.told - this.#telling.told;
    for (const told of this.#telling.tell(Math.min(lines, known), this.#recording.again)) {
      // That a timer was set is for the judge: until when it would run, no trace says.
      const isGuess = told.event.kind === "timerSet" && this.#recording.simulatedFrom === undefined;
      const event: Recorded = isGuess ? { seq: told.event.seq, at: told.event.at, kind: "unknown" } : told.event;
      this.#past.add(event, this.#last);
      this.#last = reduce(this.#last, event);
    }
  }

  #seek(at: Micros): void {
    const to = Math.max(this.#start, Math.min(at, this.#recording.end));
    if (to >= this.#past.first && to <= this.#past.last) this.#move(to, []);
    else this.#load(to, near);
  }

  /** load takes the page to an instant together with what lies around it. */
  #load(at: Micros, around: number): void {
    const isWhole = this.#recording.seq <= mostWhole || this.#recording.simulatedFrom !== undefined;
    this.#telling = this.#recording.from(isWhole ? 0 : at, around);
    this.#last = around === passing ? brief(this.#telling.state()) : this.#telling.state();
    this.#past = new Past(this.#last, this.#telling.seq);
    this.#seq = this.#telling.seq;
    const begins = this.#keyframe(this.#last);
    this.#reach(isWhole ? Infinity : at);
    if (!isWhole) this.#tell((around + 1) * apart);
    const events: Recorded[] = [];
    for (let seq = this.#seq + 1; seq <= this.#past.lastSeq; seq++) events.push(this.#past.event(seq) as Recorded);
    this.#move(at, [begins, { kind: "events", epoch: this.#name, seq: this.#seq + 1, now: this.#past.last, events }]);
  }

  /** move shows an instant of what the page knows, after what it has to learn first. */
  #move(at: Micros, before: readonly object[]): void {
    this.#now = at;
    this.#seq = this.#past.reached(at);
    this.#send([...before, this.#keyframe({ ...this.#past.stateAt(at), now: at }), this.#clock()]);
  }

  // Frames.

  get #name(): string {
    return `trace-${this.#epoch}`;
  }

  #keyframe(state: State): object {
    this.#epoch++;
    return { kind: "keyframe", epoch: this.#name, seq: this.#seq, state, ...this.#standing() };
  }

  #clock(): object {
    return { kind: "clock", now: this.#now, ...this.#standing() };
  }

  #standing(): object {
    const end = (this.#end = this.#recording.end);
    const branch = { id: this.#branch, at: 0, end };
    return { playing: this.#playing, speed: this.#speed, ...(this.#pace ? { pace: true } : {}), branch: this.#branch, from: this.#start, end, branches: [branch] };
  }

  #send(frames: readonly object[]): void {
    this.#answers.send(frames);
  }
}

/** While a hand passes, only the end of a long log can be seen: there is no time to tell more of it in each frame. */
const mostEntries = 200;

/** brief is a state in which the beginnings of long logs are drawn as unknown. */
function brief(state: State): State {
  const servers = state.servers.map((server) => {
    const last = server.log.at(-1 - mostEntries);
    if (last === undefined) return server;
    return { ...server, log: server.log.slice(-mostEntries), snapshot: { lastIncludedIndex: last.index, lastIncludedTerm: 0, config: { voters: state.founders } } };
  });
  return { ...state, servers };
}
