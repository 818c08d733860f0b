// A recorded run, in the form that Host plays.

import type { Recorded } from "../run/past";
import type { Playable, Teller } from "../trace/host";
import { landmarkOf } from "../trace/recording";
import type { Event, Landmark, Micros, State } from "../wire/protocol";

export type ExportedRun = {
  readonly state: State;
  /** The last event that `state` includes. */
  readonly seq: number;
  readonly end: Micros;
  readonly events: readonly Event[];
};

export function playback({ state, seq, end, events }: ExportedRun): Playable {
  const landmarks: Record<Landmark, Micros[]> = { election: [], commit: [], fault: [], violation: [] };
  for (const event of events) {
    const landmark = landmarkOf(event);
    if (landmark !== undefined) landmarks[landmark].push(event.at);
  }
  const from = (): Teller => {
    const teller = {
      seq,
      told: 0,
      state: () => state,
      tell(count: number): readonly { readonly event: Recorded }[] {
        const next = events.slice(teller.told, teller.told + count);
        teller.told += next.length;
        return next.map((event) => ({ event }));
      },
    };
    return teller;
  };
  return {
    simulatedFrom: state.now,
    end,
    seq: seq + events.length,
    told: events.length,
    latency: state.network.latency,
    landmarks,
    again: () => [],
    from,
  };
}
