// The tour's nine moves. The cluster's state says how many were made, so the card always matches the picture, also after
// a reload or while the slider is dragged.

import { lastIndex } from "../../run/logs";
import { leading } from "../../run/membership";
import type { Outline } from "../../run/outline";
import { connected, oldLeader, workingLeader } from "../../run/reach";
import { byDeadline, isUntouched } from "../../run/situation";
import type { Deed } from "../../run/story/line-kinds";
import type { Command, Server, State } from "../../wire/protocol";

/** The servers that the captions name. A part that nobody plays yet is empty. */
export type Cast = Readonly<Record<"leader" | "first" | "neighbor" | "old", string>>;

export type Move = {
  /** The move's texts are ui.tour.*.NAME. */
  readonly name: "elect" | "write" | "crash" | "majority" | "restart" | "split" | "minority" | "commit" | "heal";
  /** What the story calls the move. */
  readonly deed?: Deed;
  /** Whether making the move at this moment is sure to lead to its stop. By default, any moment will do. */
  readonly isSafe?: (state: State) => boolean;
  readonly actions: (cast: Cast) => readonly Command[];
  /** Whether the picture shows what the stop's caption says. Once true, it stays true until the next move. */
  readonly isReached: (state: State) => boolean;
};

const names = ["S1", "S2", "S3", "S4", "S5"];

export function castOf(state: State): Cast {
  const leader = leading(state)?.server ?? "";
  // The first leader is down during the second election, so it is the only server that doesn't vote in that term.
  const absent = state.servers.find(isCrashed) ?? state.servers.find(({ votedFor }) => votedFor === undefined);
  const neighbor = names[(names.indexOf(leader) + 1) % names.length] ?? "";
  return { leader, first: absent?.server ?? "", neighbor, old: oldLeader(state)?.server ?? "" };
}

const isCrashed = ({ status }: Server): boolean => status === "crashed";
const hasLeader = (state: State): boolean => workingLeader(state) !== undefined;
const isCommitted = (value: string) => (state: State) => workingLeader(state)?.machine["x"] === value;
const write = (value: string, to: string) => ({ do: "write", key: "x", value, to }) as const;

function copies(value: string, { servers }: State): number {
  return servers.filter(({ log }) => log.some(({ data }) => data?.value === value)).length;
}

/** Staggered timers rule out a split vote, unless a heartbeat is still in flight and resets one of them. */
const spread: Command = { do: "spread" };

function isSettled(state: State): boolean {
  const leader = workingLeader(state);
  if (leader === undefined || state.messages.some(({ from }) => from === leader.server)) return false;
  return state.servers.every(({ lastApplied }) => lastApplied === lastIndex(leader));
}

/**
 * Followers reject a write that overtakes a new leader's no-op, and a heartbeat that overtakes a write. Replies to the
 * no-op also look like replies to the write. No caption explains any of that.
 */
export function isClearForWrite(state: State): boolean {
  const leader = workingLeader(state);
  if (leader === undefined) return false;
  const { latency, jitter } = state.network;
  const heartbeat = leader.timers["heartbeat"]?.deadline ?? 0;
  // A state has the time of its last event, so the write may be sent at any time until the next event.
  const latest = Math.min(heartbeat, ...state.messages.flatMap(({ arrives }) => arrives ?? []));
  if (heartbeat - state.now >= latency && heartbeat - latest <= latency + 2 * jitter) return false;
  const followers = state.servers.filter((one) => one !== leader && connected(state, leader, one));
  return followers.every(({ server }) => leader.peers?.[server]?.matchIndex === lastIndex(leader));
}

export const script: readonly Move[] = [
  { name: "elect", actions: () => [], isReached: hasLeader },
  { name: "write", deed: "write", actions: ({ leader }) => [write("1", leader)], isReached: isCommitted("1") },
  {
    name: "crash",
    deed: "crashLeader",
    isSafe: isSettled,
    actions: ({ leader }) => [{ do: "crash", server: leader }, spread],
    isReached: hasLeader,
  },
  { name: "majority", deed: "write", actions: ({ leader }) => [write("2", leader)], isReached: isCommitted("2") },
  {
    name: "restart",
    deed: "restart",
    actions: ({ first }) => [{ do: "restart", server: first }],
    isReached: (state) => copies("2", state) === names.length,
  },
  {
    name: "split",
    deed: "split",
    // If the first leader won again, it would look as if old leaders take their role back.
    isSafe: (state) => {
      const { first, neighbor } = castOf(state);
      return isSettled(state) && byDeadline(state).find(({ server }) => server !== neighbor)?.server !== first;
    },
    actions: ({ leader, neighbor }) => {
      const few = [leader, neighbor];
      return [{ do: "partition", groups: [few, names.filter((name) => !few.includes(name))] }, spread];
    },
    isReached: (state) => oldLeader(state) !== undefined,
  },
  {
    name: "minority",
    deed: "writeOld",
    actions: ({ old }) => [{ ...write("3", old), pinned: true }],
    isReached: (state) => copies("3", state) === 2,
  },
  { name: "commit", deed: "write", actions: ({ leader }) => [write("4", leader)], isReached: isCommitted("4") },
  {
    name: "heal",
    deed: "heal",
    actions: () => [{ do: "healAll" }],
    isReached: (state) => copies("4", state) === names.length,
  },
];

/** How many moves were made in a run that follows the script. */
export function movesMade(state: State): number {
  if (isUntouched(state)) return 0;
  const [isDown, isSplit] = [state.servers.some(isCrashed), state.cuts.length > 0];
  const byWrites = [1, isDown ? 3 : 2, isDown ? 4 : isSplit ? 6 : 5, 7];
  return byWrites[state.operations.length] ?? (isSplit ? 8 : 9);
}

export function isAtStop(state: State): boolean {
  return script[movesMade(state) - 1]?.isReached(state) ?? true;
}

/** Whether a screen that fits only the ring or the table should show the table. */
export function isAboutLogs(state: State): boolean {
  const { name = "elect" } = script[movesMade(state) - 1] ?? {};
  return name === "write" ? isAtStop(state) : !["elect", "crash", "split"].includes(name);
}

const scriptedDeeds = script.flatMap(({ deed }) => deed ?? []);

export function followsScript(deeds: readonly Deed[], { operations }: State): boolean {
  return (
    deeds.every((deed, i) => deed === scriptedDeeds[i]) &&
    operations.every(({ key, value }, i) => key === "x" && value === String(i + 1))
  );
}

/** The table keeps one layout from the first write to the end. */
export const outline: Outline = {
  servers: names.length,
  base: 0,
  last: 6,
  entries: [
    ...[1, 2, 3].map((term) => ({ index: 2 * term - 1, term, type: "noop" })),
    ...[
      { index: 2, term: 1 },
      { index: 4, term: 2 },
      { index: 5, term: 2 },
      { index: 6, term: 3 },
    ].map((place, i) => ({ ...place, type: "write", data: { key: "x", value: String(i + 1) } })),
  ],
  hasTable: true,
  isMain: false,
  pointed: [],
  // The count of copies, and a heading for each side of the partition.
  lines: 3,
};
