// The conditions under which a run goes on: which links are cut from when to when, and how the settings change.

import { reduce } from "../../run/reducer";
import { type Span, Spans } from "../../run/spans";
import type { Change } from "../../run/story/plot";
import type { Event, Micros, State } from "../../wire/protocol";

/** A time in which the same links are cut. */
export type Outage = Span & { end: Micros; readonly cuts: State["cuts"] };

export class Conditions {
  readonly outages = new Spans<Outage>();
  /** Only its cuts and settings are kept up to date. */
  #state: State;

  constructor(base: State) {
    this.#state = base;
    this.#cut(base.now);
  }

  /** Returns the settings of the whole cluster that the event changes. */
  add(event: Event): readonly Change[] {
    if (event.kind !== "link" && event.kind !== "network" && event.kind !== "options") return [];
    const before = this.#state;
    this.#state = reduce(before, event);
    if (String(before.cuts) !== String(this.#state.cuts)) this.#cut(event.at);
    const was = new Map(settingsOf(before));
    return settingsOf(this.#state).filter(([name, value]) => String(was.get(name) ?? false) !== String(value));
  }

  #cut(at: Micros): void {
    const [{ cuts }, { last }] = [this.#state, this.outages];
    if (last?.end === Infinity) {
      last.end = at;
      this.outages.ended(last);
    }
    if (cuts.length > 0) this.outages.push({ start: at, end: Infinity, cuts });
  }
}

/** As in Settings, which shows the latency and the jitter as one range. */
function settingsOf({ options, network, electionTimeout, heartbeat }: State): readonly Change[] {
  const { latency, jitter, ...shares } = network;
  return Object.entries({ latency: [latency, latency + jitter], ...shares, electionTimeout, heartbeat, ...options });
}
