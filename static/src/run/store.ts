// Holds the run as shown: the state at the shown time, what led to it, and the events that are known but
// still ahead of it. Frames go in at one side, the shown time at the other.

import type { Events, Keyframe, Micros, Position, State } from "../wire/protocol";
import { Past } from "./past";
import type { Recorded } from "./past";
import { reduce } from "./reducer";

/** Of so many branches that were left the past is kept. */
const branchesKept = 12;

export type Listener = (applied: readonly Recorded[]) => void;

export class Store {
  #epoch: string;
  #run: string;
  #state: State;
  #seq: number;
  #happened: number;
  #branch: number | undefined;
  #ahead: Recorded[] = [];
  /** The pasts of branches that were left, by number, the last one left last. */
  readonly #left = new Map<number, Past>();
  #past: Past;
  readonly #listeners = new Set<Listener>();
  constructor(keyframe: Keyframe) {
    this.#epoch = keyframe.epoch;
    this.#run = runOf(keyframe);
    this.#state = keyframe.state;
    this.#seq = this.#happened = keyframe.seq;
    this.#branch = keyframe.branch;
    this.#past = new Past(keyframe.state, keyframe.seq);
  }

  /** All that is known of the branch up to the shown time; beyond it, if that was shown before. */
  get past(): Past {
    return this.#past;
  }

  /** Names the run, with all of its branches. */
  get run(): string {
    return this.#run;
  }

  /** The state at the shown time. */
  get state(): State {
    return this.#state;
  }

  /** The seq of the last event that state includes. */
  get seq(): number {
    return this.#seq;
  }

  /** The last event received that has happened, applied or not: what was foretold may be taken back while the line is lost. */
  get position(): Position {
    return { epoch: this.#epoch, seq: this.#happened };
  }

  /** subscribe calls listener after each change of state, with the events that made it: none for a
   *  keyframe. It returns what ends the subscription. */
  subscribe(listener: Listener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** replace goes on from a keyframe; what was ahead belongs to a past that no longer counts. It tells whether the keyframe is
   *  of the same run: of another one nothing is kept, even if both have begun alike. */
  replace(keyframe: Keyframe): boolean {
    const run = runOf(keyframe);
    const sameRun = run === this.#run;
    if (sameRun) {
      const sameWay = keyframe.branch !== undefined && this.#enter(keyframe.branch);
      this.#past.resume(keyframe.state, keyframe.seq, sameWay);
    } else {
      this.#left.clear();
      this.#past = new Past(keyframe.state, keyframe.seq);
    }
    this.#run = run;
    this.#branch = keyframe.branch;
    this.#epoch = keyframe.epoch;
    this.#state = keyframe.state;
    this.#seq = this.#happened = keyframe.seq;
    this.#ahead = [];
    this.#tell([]);
    return sameRun;
  }

  /** enter takes out the past of a branch, and puts that of the present one by; it tells whether the branch was known. */
  #enter(branch: number): boolean {
    if (branch === this.#branch) return true;
    if (this.#branch === undefined) return false;
    this.#left.set(this.#branch, this.#past);
    const own = this.#left.get(branch);
    this.#left.delete(branch);
    for (const oldest of this.#left.keys()) {
      if (this.#left.size <= branchesKept) break;
      this.#left.delete(oldest);
    }
    // They are the same up to where they part.
    this.#past = own ?? this.#past.copy();
    return own !== undefined;
  }

  /** add takes a batch of events in place of all that was told from its seq on. It returns false, and takes none, if some are
   *  missing before them, they are of another history, or others have been applied in their place: then only a keyframe helps. */
  add(batch: Events): boolean {
    const applied = Math.max(0, this.#seq + 1 - batch.seq);
    const kept = Math.max(0, batch.seq - this.#seq - 1);
    const again = batch.events.slice(0, applied);
    const before = again.map((_, i) => this.#past.event(batch.seq + i));
    if (batch.epoch !== this.#epoch || kept > this.#ahead.length || JSON.stringify(before) !== JSON.stringify(again)) return false;
    this.#ahead.splice(kept, Infinity, ...batch.events.slice(applied));
    const happened = this.#ahead.filter((event) => event.at <= batch.now).length;
    this.#happened = happened > 0 ? this.#seq + happened : Math.min(this.#seq, this.#past.reached(batch.now));
    return true;
  }

  /** advance applies the events up to and including the time shown. */
  advance(shown: Micros): void {
    const later = this.#ahead.findIndex((event) => event.at > shown);
    const due = this.#ahead.splice(0, later < 0 ? this.#ahead.length : later);
    if (due.length === 0) return;
    for (const event of due) {
      this.past.add(event, this.#state);
      this.#state = reduce(this.#state, event);
    }
    this.#seq += due.length;
    this.#tell(due);
  }

  #tell(applied: readonly Recorded[]): void {
    for (const listener of this.#listeners) listener(applied);
  }
}

/** runOf names the run of a keyframe; one that began again is another. */
function runOf({ run, again }: Keyframe): string {
  return `${run ?? ""} ${again ?? ""}`;
}
