// The picture of a cluster before any handler has run.

import { newcomer } from "../../run/reducer";
import { restOf } from "../../trace/convert/emitter";
import type { Micros, State } from "../../wire/protocol";

/** How long a message takes, and a scripted step. */
export const latency: Micros = 10_000;

export function serverNames(size: number): string[] {
  return Array.from({ length: size }, (_, i) => `S${i + 1}`);
}

export function initialState(size: number): State {
  const state = restOf(serverNames(size));
  const servers = state.founders.map((name) => ({ ...newcomer(name, 0), role: "follower" }) as const);
  return { ...state, servers, network: { ...state.network, latency } };
}
