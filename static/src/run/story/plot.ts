// A plot is what the story remembers of a run: the lines since the visitor's last action, and what is still at stake.
// It is immutable, so the plot of every moment can be kept.

import type { Entry, Event, Micros, Operation, Server, ServerName, State } from "../../wire/protocol";
import type { Deed, LeadershipLine, ReplicaLine, RequestLine } from "./line-kinds";

/** A statement as data, so that tests can check it. words/story.ts turns it into a sentence. */
export type Claim<Kind extends string = string> = {
  readonly kind: Kind;
  readonly server?: ServerName | undefined;
  readonly servers?: readonly ServerName[];
  readonly leader?: ServerName | undefined;
  readonly requests?: readonly Request[];
  readonly have?: number | undefined;
  readonly all?: number | undefined;
  readonly term?: number;
  readonly result?: string | undefined;
  /** How often it has happened since the last action. */
  readonly times?: number;
};

export type LineKind = Deed | LeadershipLine | RequestLine | ReplicaLine;
export type Line = Claim<LineKind> & { readonly event: Event; readonly isDeed?: boolean };

export type Position = Pick<Entry, "index" | "term">;

/** One of the visitor's reads or writes. `fate` is Go's clusterfacts.Fate. */
export type Request = Operation & {
  readonly fate: "pending" | "overwritten" | "committed" | "retried";
  /** The entries that leaders created for it. */
  readonly attempts: readonly Position[];
  readonly committed?: Position & { readonly at: Micros };
  /** The visitor has just made it, and the next event says where it goes. */
  readonly isNew?: boolean;
  /** How many servers had it just before the first one overwrote it. */
  readonly copiesWhenOverwritten?: number;
};

export type Plot = {
  readonly lines: readonly Line[];
  /** When the visitor last acted. */
  readonly acted?: Micros;
  /** The working leader just before that. */
  readonly ledBy?: ServerName | undefined;
  /** Every kind of line that the run has had. */
  readonly seen: readonly LineKind[];
  readonly requests: readonly Request[];
  /** The servers that a fault has left behind, each with the index that it must reach. */
  readonly lagging: readonly { readonly server: ServerName; readonly index: number }[];
  /** The server whose election timer has just run out. */
  readonly timedOut?: ServerName | undefined;
};

export const noPlot: Plot = { lines: [], seen: [], requests: [], lagging: [] };

/** An event, with the states on both sides of it. */
export type Step = { readonly event: Event; readonly before: State; readonly after: State };

export function serverOf({ servers }: State, name: ServerName | undefined): Server | undefined {
  return servers.find(({ server }) => server === name);
}

export function names(servers: readonly Server[]): readonly ServerName[] {
  return servers.map(({ server }) => server);
}

/** The latest line of one of these kinds. */
export function lineOf({ lines }: Pick<Plot, "lines">, ...kinds: readonly LineKind[]): Line | undefined {
  return lines.filter(({ kind }) => kinds.includes(kind)).at(-1);
}

/** Only a flood of actions or writes gets this far. The first line and the latest ones stay. */
const maxLines = 12;

/** Adds a line. If an earlier one says the same about other servers or other writes, that line is extended instead. */
export function say(plot: Plot, line: Line): Plot {
  const earlier = (line.isDeed ? plot.lines.slice(-1) : plot.lines).find((one) => canMerge(one, line));
  if (earlier === undefined) {
    const lines = [...plot.lines, line];
    if (lines.length > maxLines) lines.splice(1, 1);
    return { ...plot, lines, seen: [...new Set([...plot.seen, line.kind])] };
  }
  const servers = [...new Set([...(earlier.servers ?? []), ...(line.servers ?? [])])].sort();
  const known = earlier.requests ?? [];
  const requests = [...known, ...(line.requests ?? []).filter(({ id }) => !known.some((one) => one.id === id))];
  if (servers.length === (earlier.servers?.length ?? 0) && requests.length === known.length) return plot;
  return { ...plot, lines: plot.lines.map((one) => (one === earlier ? { ...one, servers, requests } : one)) };
}

function canMerge(a: Line, b: Line): boolean {
  const ids = ({ requests = [] }: Line): string => requests.map(({ id }) => id).join();
  return (
    !["event", "split", "splitLeader", "members"].includes(a.kind) &&
    (["kind", "server", "leader", "have", "all", "term", "result"] as const).every((field) => a[field] === b[field]) &&
    (ids(a) === ids(b) || String(a.servers ?? []) === String(b.servers ?? []))
  );
}

/** Adds a line about something that can repeat forever. It replaces the previous one, and counts them. */
export function sayAgain(plot: Plot, line: Line): Plot {
  const earlier = plot.lines.find(({ kind, server }) => kind === line.kind && server === line.server);
  const lines = plot.lines.filter((one) => one !== earlier);
  return say({ ...plot, lines }, { ...line, times: (earlier?.times ?? 0) + 1 });
}
