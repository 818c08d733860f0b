// The tour of a new cluster, as a script. Each stop introduces one thing, and the clock waits there for the next move.
// The page finds its place from the run's actions, so the tour survives a reload or an undo.

import { lastIndex } from "../../run/logs";
import { leading } from "../../run/membership";
import { connected, oldLeader, workingLeader } from "../../run/reach";
import { byDeadline, isUntouched } from "../../run/situation";
import type { Deed } from "../../run/story/line-kinds";
import type { Command, Micros, Server, State } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import type { ToldStory } from "../../words/story";
import type { Context } from "../context";
import { whyNot } from "../obstacles";
import { request } from "../sequences";
import { setupOf } from "../setup";
import { cardMoves, type Kind, type Moves, sides } from "./next-steps";

export type Stop = {
  /** The kind of the move that leads here. */
  readonly kind: Kind;
  /** The label and the commands of that move, from the state at the stop before. */
  readonly label: (state: State, words: Translator) => string;
  readonly commands: (state: State) => readonly Command[];
  /** What the story calls these commands. */
  readonly deeds: readonly Deed[];
  readonly isReached: (state: State) => boolean;
};

const crashed = ({ servers }: State): readonly Server[] => servers.filter(({ status }) => status === "crashed");

/** The crashed servers that missed a write, and the crashed leader, which didn't. */
const byLog = (state: State): readonly string[] =>
  [...crashed(state)].sort((a, b) => lastIndex(a) - lastIndex(b)).map(({ server }) => server);

const each = (verb: "crash" | "restart" | "timeout", servers: readonly string[]): readonly Command[] =>
  servers.map((server) => ({ do: verb, server }));

/** Every server that the leader reaches has applied its whole log. */
function isSettled(state: State): boolean {
  const leader = workingLeader(state);
  const isCurrent = (one: Server): boolean => leader !== undefined && one.lastApplied === lastIndex(leader);
  return leader !== undefined && state.servers.every((one) => !connected(state, one, leader) || isCurrent(one));
}

/** Staggered election timers rule out a split vote. */
const spread: Command = { do: "spread" };

const write: Stop = {
  kind: "write",
  label: (state, { t }) => t("ui.next.write", request(state)),
  commands: (state) => [request(state)],
  deeds: ["write"],
  isReached: (state) => state.operations.at(-1)?.outcome !== undefined && isSettled(state),
};

export const script: readonly Stop[] = [
  // An election, and a term.
  {
    kind: "timeout",
    label: (_, { t }) => t("ui.next.start"),
    commands: (state) => each("timeout", [byDeadline(state)[0]?.server ?? ""]),
    deeds: ["campaign"],
    isReached: isSettled,
  },
  // The log and the value.
  write,
  // A majority is enough to go on.
  {
    kind: "crash",
    label: (_, { t }) => t("ui.next.crashTwo"),
    commands: ({ servers }) => {
      const followers = servers.filter(({ role }) => role !== "leader").map(({ server }) => server);
      return each("crash", followers.slice(-2));
    },
    deeds: ["crash", "crash"],
    isReached: () => true,
  },
  // It is also enough to commit. This write is the one at risk.
  write,
  // Less than a majority is not enough. The leader's last messages must be gone before the followers come back.
  {
    kind: "crash",
    label: (_, { t }) => t("ui.next.crashLeader"),
    commands: (state) => each("crash", [leading(state)?.server ?? ""]),
    deeds: ["crashLeader"],
    isReached: (state) => !state.messages.some(({ from }) => byLog(state).includes(from)),
  },
  // The two majorities. Spreading the timers before the restart too lets a server with the write time out first.
  {
    kind: "restart",
    label: (state, { t, list }) => t("ui.menu.restart", { server: list(byLog(state).slice(0, 2)) }),
    commands: (state) => [spread, ...each("restart", byLog(state).slice(0, 2)), spread],
    deeds: ["restart", "restart"],
    isReached: (state) => workingLeader(state) !== undefined,
  },
  // Catching up.
  {
    kind: "restart",
    label: (state, { t }) => t("ui.menu.restart", { server: byLog(state).at(-1) }),
    commands: (state) => each("restart", byLog(state)),
    deeds: ["restart"],
    isReached: isSettled,
  },
  // Two servers think that they lead.
  {
    kind: "split",
    label: (_, { t }) => t("ui.next.split"),
    commands: (state) => [{ do: "partition", groups: sides(leading(state), state) }, spread],
    deeds: ["split"],
    isReached: (state) => oldLeader(state) !== undefined && isSettled(state),
  },
  // The old leader can't commit. The card then shows what it knows, which takes no action.
  {
    kind: "write",
    label: (_, { t }) => t("ui.next.writeOld"),
    commands: (state) => [{ ...request(state), to: oldLeader(state)?.server ?? "", pinned: true }],
    deeds: ["writeOld"],
    isReached: (state) =>
      state.servers.filter(({ log }) => log.at(-1)?.data?.value === state.operations.at(-1)?.value).length > 1,
  },
  // The new leader can.
  write,
  // The old leader's write is overwritten.
  {
    kind: "heal",
    label: (_, { t }) => t("ui.next.heal"),
    commands: () => [{ do: "healAll" }],
    deeds: ["heal"],
    isReached: isSettled,
  },
];

/** The index of the stop at which the visitor looks through the old leader's eyes. */
const viewpointStop = script.findIndex(({ deeds }) => deeds.includes("writeOld"));

/** The index of the stop that these actions lead to: -1 before the first, and undefined off the script. */
export function placeOf(deeds: readonly Deed[], state: State): number | undefined {
  const { servers, algorithm, preset } = setupOf(state);
  const { preVote, checkQuorum } = state.options;
  if (servers !== 5 || algorithm !== "raft" || preset || preVote || checkQuorum || state.broken.length > 0)
    return undefined;
  for (let stops = 0; stops <= script.length; stops++) {
    if (String(script.slice(0, stops).flatMap((stop) => stop.deeds)) === String(deeds)) return stops - 1;
  }
  return undefined;
}

/** The way to a stop takes one election at most. */
const longestLeg: Micros = 600_000;

/** `stop` is where the highlighted move leads, unless that move only changes the viewpoint. */
export type TourMoves = Moves & { readonly place: number; readonly stop?: Stop; readonly isWaiting: boolean };

/** The card's moves while the run follows the script. The tour's next move is highlighted even before a stop is reached. */
export function tourMoves(
  now: Context,
  story: ToldStory | undefined,
  viewpoint: string | undefined,
  hasLooked: boolean,
): TourMoves | undefined {
  const { state, words } = now;
  // The first click can come before the story's script does.
  const place = story || isUntouched(state) ? placeOf(story?.facts.deeds ?? [], state) : undefined;
  if (place === undefined || (place < 0 && !isUntouched(state))) return undefined;
  const isWaiting = script[place]?.isReached(state) ?? true;
  // The visitor's own moves can be of the script's kinds, and lead elsewhere.
  if (!isWaiting && state.now - (story?.facts.acted ?? 0) > longestLeg) return undefined;
  const steps = [...cardMoves(now, story && { ...story, move: undefined }, viewpoint).steps];
  const stop = script[place + 1];
  if (stop === undefined) return { steps, best: "course", place, isWaiting };
  if (place === viewpointStop && !hasLooked && !viewpoint) return { steps, best: "viewpoint", place, isWaiting };
  const { kind } = stop;
  const [first = spread, ...rest] = stop.commands(state);
  const why = whyNot(isWaiting ? first : { do: "play" }, now);
  const intent = { kind: "sequence", commands: [first, ...rest] } as const;
  const at = steps.findIndex((step) => step.kind === kind);
  steps.splice(Math.max(at, 0), 1, { kind, label: stop.label(state, words), verb: kind, why, intent });
  return { steps, best: kind, place, stop, isWaiting };
}
