// Which instant of cluster time to show. The server plays the run against its own clock and says now
// and then how far it is; this clock follows a little behind, so that an event is known before its
// time is shown and a message glides instead of jumping.

import type { Micros } from "../wire/protocol";

/** How far behind the server the picture runs, in milliseconds of wall time. */
export const lagMs = 100;

/** While playing, the server sends a frame at least once a second, unless it has sent a forecast. After this long, stop. */
const trustMs = 1500;

/** Farther behind than this, catch up with a jump: gliding would take too long. */
const jumpMs = 1000;

/** A difference from the wanted lag is made up over about this time, by running faster or slower. */
const easeMs = 400;

/** From `now` on the server plays at this speed. It came there after so many milliseconds of playing. */
type Stretch = { readonly now: Micros; readonly ms: number; readonly speed: number };

export class ShownClock {
  /** How the server went on from what is shown, so that the picture changes its speed at the same moments of the run. */
  #way: readonly [Stretch, ...Stretch[]] = [{ now: 0, ms: 0, speed: 1 }];
  #known: Micros = 0;
  /** The end of the last forecast. The events up to it are known, so the clock can run there without another frame. */
  #until: Micros = 0;
  #heardAt = 0;
  #playing = false;
  #shown: Micros = 0;
  #tickedAt = 0;

  /** The cluster time to show, as of the last tick or jump. */
  get shown(): Micros {
    return this.#shown;
  }

  get playing(): boolean {
    return this.#playing;
  }

  /** Cluster seconds per wall second. */
  get speed(): number {
    return this.#at(this.#known).speed;
  }

  /** hear takes a `now` of the server's, received at wall (in ms, of any steady clock), and the speeds that it foretells. */
  hear(now: Micros, wall: number, speeds: readonly (readonly [Micros, number])[] = [], until = now): void {
    this.#known = now;
    this.#until = until;
    this.#heardAt = wall;
    if (!this.#playing) this.#shown = now;
    this.#way = [this.#way[0], ...this.#way.slice(1).filter((s) => s.now <= now)];
    for (const [from, speed] of speeds) this.#way = [...this.#way, { now: from, ms: this.#msAt(from), speed }];
  }

  /** set takes what a clock frame or a keyframe says. Pausing shows the server's own instant at once. */
  set(playing: boolean, speed: number, now: Micros, wall: number): void {
    if (playing && !this.#playing) this.#tickedAt = wall;
    if (!playing || !this.#playing || now < this.#shown) {
      this.#way = [{ now, ms: 0, speed }];
    } else if (speed !== this.#at(now).speed) {
      const ahead = this.#way.filter((s) => s.now > this.#shown && s.now <= now);
      this.#way = [this.#at(this.#shown), ...ahead, { now, ms: this.#msAt(now), speed }];
    }
    this.#playing = playing;
    this.hear(now, wall);
  }

  /** jump shows now at once, without gliding there. */
  jump(now: Micros, wall: number): void {
    this.#known = this.#until = now;
    this.#heardAt = wall;
    this.#shown = now;
    this.#tickedAt = wall;
  }

  /** tick moves on to the wall time given and returns the cluster time to show. It never goes back. If it `waits`, it catches up later. */
  tick(wall: number, waits?: boolean): Micros {
    const passed = Math.max(0, wall - this.#tickedAt);
    this.#tickedAt = wall;
    if (this.#playing && !waits) this.#shown = this.#follow(passed, wall);
    return this.#shown;
  }

  /** moves reports whether the picture can still change without another frame from the server. */
  moves(wall: number): boolean {
    return this.#playing && wall - this.#heardAt < this.#trustedMs + easeMs + lagMs;
  }

  /** How long the clock may run after the last frame. */
  get #trustedMs(): number {
    return Math.max(trustMs, this.#msAt(this.#until) - this.#msAt(this.#known));
  }

  #follow(passed: number, wall: number): Micros {
    const reachedMs = this.#msAt(this.#known) + Math.min(wall - this.#heardAt, this.#trustedMs);
    const shownMs = this.#msAt(this.#shown);
    const behindMs = reachedMs - shownMs - lagMs;
    if (behindMs > jumpMs) return this.#nowAt(reachedMs - lagMs);
    const rate = 1 + Math.max(-1, Math.min(1, (behindMs - passed) / easeMs));
    return Math.max(this.#shown, this.#nowAt(Math.min(shownMs + passed * rate, reachedMs)));
  }

  /** How long the server had played when it came to an instant. */
  #msAt(now: Micros): number {
    const { now: from, ms, speed } = this.#at(now);
    return ms + (now - from) / (1000 * speed);
  }

  #nowAt(passed: number): Micros {
    const { now: from, ms, speed } = this.#stretch((s) => s.ms <= passed);
    return from + (passed - ms) * 1000 * speed;
  }

  #at(now: Micros): Stretch {
    return this.#stretch((s) => s.now <= now);
  }

  #stretch(hasBegun: (s: Stretch) => boolean): Stretch {
    return this.#way.filter(hasBegun).pop() ?? this.#way[0];
  }
}
