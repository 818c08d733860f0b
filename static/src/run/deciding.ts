// What a group of servers can decide by itself.

import type { ServerName, State } from "../wire/protocol";
import { majority, ofCluster } from "./membership";

/** How many of a configuration's voters a group has that can answer: neither crashed nor frozen. */
export type Voters = { readonly have: number; readonly all: number };

/** deciding counts the voters with which a group could elect a leader: of the configuration and, while that is joint, of the old one too. */
export function deciding(
  group: readonly ServerName[],
  state: State,
): { readonly now: Voters; readonly old: Voters | undefined; readonly can: boolean } {
  const { voters, votersOutgoing = [] } = ofCluster(state);
  const running = state.servers
    .filter(({ server, status }) => status === "up" && group.includes(server))
    .map(({ server }) => server);
  const among = (all: readonly ServerName[]): Voters => ({
    have: all.filter((name) => running.includes(name)).length,
    all: all.length,
  });
  const [now, old] = [among(voters), votersOutgoing.length === 0 ? undefined : among(votersOutgoing)];
  return { now, old, can: [now, old ?? now].every(({ have, all }) => have >= majority(all)) };
}
