// Which servers reach each other both ways, while links are cut, and what a group of them can decide by itself.

import type { ServerName, State } from "../wire/protocol";
import { majority, ofCluster } from "./membership";

/** groups gives the largest groups whose members all reach each other, both ways. A server that bridges two groups
 *  is in both. Where a few links are cut and the groups share more than that, no area could show it: there are none. */
export function groups(servers: readonly ServerName[], cuts: State["cuts"]): readonly (readonly ServerName[])[] {
  const apart = new Set(cuts.flatMap(([a, b]) => [`${a} ${b}`, `${b} ${a}`]));
  const all = cliques([], servers, [], (a, b) => a !== b && !apart.has(`${a} ${b}`));
  const shared = all.some((a, i) => all.slice(i + 1).some((b) => a.filter((name) => b.includes(name)).length > 1));
  return all.length < 2 || shared ? [] : all;
}

/** How many of a configuration's voters a group has that can answer: neither crashed nor frozen. */
export type Voters = { readonly have: number; readonly all: number };

/** deciding counts the voters with which a group could elect a leader: of the configuration and, while that is joint, of the old one too. */
export function deciding(group: readonly ServerName[], state: State): { readonly now: Voters; readonly old: Voters | undefined; readonly can: boolean } {
  const { voters, votersOutgoing = [] } = ofCluster(state);
  const running = state.servers.filter(({ server, status }) => status === "up" && group.includes(server)).map(({ server }) => server);
  const among = (all: readonly ServerName[]): Voters => ({ have: all.filter((name) => running.includes(name)).length, all: all.length });
  const [now, old] = [among(voters), votersOutgoing.length === 0 ? undefined : among(votersOutgoing)];
  return { now, old, can: [now, old ?? now].every(({ have, all }) => have >= majority(all)) };
}

/** The maximal cliques of a graph (Bron and Kerbosch); nine servers have few. */
function cliques(
  chosen: readonly ServerName[],
  open: readonly ServerName[],
  done: readonly ServerName[],
  linked: (a: ServerName, b: ServerName) => boolean,
): readonly (readonly ServerName[])[] {
  // If a server that has been tried could join every group from here on, none of them is maximal. Without this bound, a
  // connected cluster would take time for each of its subsets.
  if (done.some((tried) => open.every((name) => linked(tried, name)))) return [];
  if (open.length === 0) return [chosen];
  return open.flatMap((name, i) => {
    const near = (other: ServerName): boolean => linked(name, other);
    return cliques([...chosen, name], open.slice(i + 1).filter(near), [...done, ...open.slice(0, i)].filter(near), linked);
  });
}
