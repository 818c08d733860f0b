// What the tour's buttons do to the cluster.

import { workingLeader } from "../../run/reach";
import { byDeadline } from "../../run/situation";
import type { Command, Micros, State } from "../../wire/protocol";
import { castOf, isAtStop, isClearForWrite, movesMade, script } from "./script";

export type Session = {
  /** Resolves to the state after the command, and rejects if the command is refused or the connection is lost. */
  readonly send: (command: Command) => Promise<State>;
};

/** A moment of the tour, as `rewind` takes it. */
export type Bookmark = { readonly branch: number; readonly at: Micros; readonly actions: number };

/** The way to a stop takes one election at most. */
const longestMove: Micros = 250_000;

/** Each try has a chance of two in three or better, so only a run that has left the script uses them all. */
const mostTries = 20;

/** Makes the next move, or skips to the stop if the visitor, who saw the state `seen`, isn't there yet. */
export async function goForward(seen: State, { send }: Session, isRewound = false): Promise<void> {
  const made = movesMade(seen);
  const move = isAtStop(seen) ? script[made] : undefined;
  const isEarly = (state: State): boolean => move?.deed === "write" && !isClearForWrite(state);
  // Most moves work at any moment, so they take one round trip. Their pause makes the picture catch up.
  if (made > 0 && move && !move.isSafe && !isEarly(seen) && !isRewound) {
    await Promise.all([{ do: "pause" } as const, ...move.actions(castOf(seen)), { do: "play" } as const].map(send));
    return;
  }
  // The picture is a little behind a playing cluster. Pausing reveals the exact state.
  let state = await send({ do: "pause" });
  const isReady = (): boolean => made > 0 && isAtStop(state) && !isEarly(state) && (move?.isSafe?.(state) ?? true);
  for (let tries = 0; movesMade(state) === made && !isReady() && tries < mostTries; tries++)
    state = await send({ do: "seek", at: move ? nextChance(state) : state.now + longestMove });
  // After a rewind with the slider, the recorded move may have come first.
  const actions = move && movesMade(state) === made ? move.actions(castOf(state)) : [];
  await Promise.all([...actions, { do: "play" } as const].map(send));
}

/** The moment just before the next heartbeat, when no message is in flight. Without a leader, the first timeout. */
function nextChance(state: State): Micros {
  const heartbeat = workingLeader(state)?.timers["heartbeat"]?.deadline;
  if (heartbeat === undefined) return byDeadline(state)[0]?.timers["election"]?.deadline ?? state.now;
  return heartbeat - 1 + (heartbeat - 1 > state.now ? 0 : state.heartbeat);
}

/** Returns to the stop before the last move. */
export async function goBack(session: Session): Promise<void> {
  const state = await session.send({ do: "pause" });
  const count = script[movesMade(state) - 1]?.actions(castOf(state)).length;
  await travel(count ? { do: "undo", count } : toStart, session);
}

export function bookmarkOf(state: State, branch: number): Bookmark {
  const actions = script.slice(0, movesMade(state)).flatMap((move) => move.actions(castOf(state)));
  return { branch, at: state.now, actions: actions.length };
}

/** A run that was restored from a backup has lost its other branches, so then the tour starts over. */
export async function returnTo(bookmark: Bookmark, session: Session): Promise<void> {
  await travel({ do: "rewind", ...bookmark }, session).catch(() => travel(toStart, session));
}

const toStart: Command = { do: "rewind", at: 0, actions: 0 };

async function travel(command: Command, { send }: Session): Promise<void> {
  if (movesMade(await send(command)) > 0) await send({ do: "play" });
}
