// What the tour's buttons do to the cluster.

import { workingLeader } from "../../run/reach";
import type { Command, Micros, State } from "../../wire/protocol";
import {
  castOf,
  firstAttack,
  holdsAt,
  isAtStop,
  lastMove,
  type Move,
  movesIn,
  movesMade,
  nextMove,
  secondAttack,
} from "./script";

export type Session = {
  /** Resolves to the state after the command, and rejects if the command is refused or the connection is lost. */
  readonly send: (command: Command) => Promise<State>;
};

/** A moment of the tour, as `rewind` takes it. */
export type Bookmark = { readonly branch: number; readonly at: Micros; readonly actions: number };

export type Press = {
  /** The server that the visitor clicked to start the first election. */
  readonly server?: string | undefined;
  /** Whether the picture showed the past. */
  readonly isRewound?: boolean;
};

/** The way to a stop takes one election at most. */
const longestMove: Micros = 250_000;

/** Each try has a chance of two in three or better, so only a run that has left the script uses them all. */
const mostTries = 20;

const pause: Command = { do: "pause" };
const play: Command = { do: "play" };

/** Makes the next move, or skips to the stop if the visitor, who saw the state `seen`, isn't there yet. */
export async function goForward(seen: State, session: Session, { server, isRewound }: Press = {}): Promise<void> {
  const move = isAtStop(seen) ? nextMove(seen) : undefined;
  if (move === undefined) return skipToStop(seen, session);
  if (move === secondAttack) return attackAgain(seen, session);
  const actionsIn = (state: State): readonly Command[] =>
    move.actions({ ...castOf(state), ...(server && { due: server }) });
  const isReady = (state: State): boolean => isAtStop(state) && (move.isSafe?.(state) ?? true);
  // Most moves take one round trip. Their pause makes the picture catch up.
  if (isReady(seen) && !move.isDelicate && !isRewound) return make(move, [pause, ...actionsIn(seen)], session);
  const state = await seekUntil(isReady, nextChance, seen, session);
  // After a rewind with the slider, the recorded move may have come first.
  if (movesMade(state) !== movesMade(seen)) return carryOn(state, session);
  return make(move, actionsIn(state), session);
}

/** Elects a leader at once, for a visitor who skips the tour. */
export async function electAtOnce(seen: State, { send }: Session): Promise<void> {
  const actions = nextMove(seen)?.actions(castOf(seen)) ?? [];
  await Promise.all([pause, ...actions, { do: "seek", at: seen.now + longestMove } as const, play].map(send));
}

async function make(move: Move, commands: readonly Command[], session: Session): Promise<void> {
  if (move.runsFor === undefined) {
    await Promise.all([...commands, play].map(session.send));
    return;
  }
  // Only the cluster knows the exact time of the move, which its end depends on.
  const state = (await Promise.all(commands.map(session.send))).at(-1);
  if (state) await carryOn(state, session);
}

async function skipToStop(seen: State, session: Session): Promise<void> {
  // A lost connection may have cut the second attack short. Its first action is no request, and the popcorn is one.
  const missing =
    lastMove(seen) === secondAttack ? secondAttack.actions(castOf(seen)).slice(seen.operations.length) : [];
  await Promise.all(missing.map(session.send));
  const endOf = (state: State): Micros => Math.max(state.now, holdsAt(state) ?? state.now + longestMove);
  await carryOn(await seekUntil(isAtStop, endOf, seen, session), session);
}

/** Goes back to the moment before C1 asked for the seat, and repeats both requests without the rule. */
async function attackAgain(seen: State, session: Session): Promise<void> {
  const state = await session.send({ do: "undo", count: countActions(firstAttack, seen) });
  await make(secondAttack, secondAttack.actions(castOf(state)), session);
}

/** Pauses, which reveals the exact state, and skips ahead from there. It doesn't go beyond the move that was `seen`. */
async function seekUntil(
  isDone: (state: State) => boolean,
  nextTry: (state: State) => Micros,
  seen: State,
  { send }: Session,
): Promise<State> {
  let state = await send(pause);
  for (let tries = 0; tries < mostTries && movesMade(state) === movesMade(seen) && !isDone(state); tries++)
    state = await send({ do: "seek", at: nextTry(state) });
  return state;
}

/** The moment just before the next heartbeat, when no message is in flight. */
function nextChance(state: State): Micros {
  const heartbeat = workingLeader(state)?.timers["heartbeat"]?.deadline;
  if (heartbeat === undefined) return state.now + longestMove;
  return heartbeat - 1 + (heartbeat - 1 > state.now ? 0 : state.heartbeat);
}

/** Lets the clock run for as long as the last move allows. `state` must be that of a paused cluster. */
export async function carryOn(state: State, { send }: Session): Promise<void> {
  if (lastMove(state) === undefined) return;
  const until = holdsAt(state);
  if (until === undefined) await send(play);
  else if (until > state.now) await send({ do: "run", until, toGoal: false });
}

/** Returns to the stop before the last move. `refused` is the end of the first attack, which is on another branch. */
export async function goBack(session: Session, refused?: Bookmark): Promise<void> {
  const state = await session.send(pause);
  const move = lastMove(state);
  if (move === secondAttack && refused) return returnTo(refused, session);
  await travel(move ? { do: "undo", count: countActions([move], state) } : toStart, session);
}

function countActions(moves: readonly Move[], state: State): number {
  return moves.flatMap((move) => move.actions(castOf(state))).length;
}

export function bookmarkOf(state: State, branch: number): Bookmark {
  return { branch, at: state.now, actions: countActions(movesIn(state), state) };
}

/** A run that was restored from a backup has lost its other branches, so then the tour starts over. */
export async function returnTo(bookmark: Bookmark, session: Session): Promise<void> {
  await travel({ do: "rewind", ...bookmark }, session).catch(() => travel(toStart, session));
}

const toStart: Command = { do: "rewind", at: 0, actions: 0 };

async function travel(command: Command, session: Session): Promise<void> {
  await carryOn(await session.send(command), session);
}
