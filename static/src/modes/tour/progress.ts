// What the browser remembers of the tour.

import { recall, remember } from "../../browser/storage";
import { checked, flag, list, number, type Of, record, text } from "../../wire/json";
import type { Bookmark } from "./moves";

/** Version 1, which has no number, is that of a tour with other moves. */
export const version = 2;

export const beginning: Bookmark = { branch: 1, at: 0, actions: 0 };

const isBookmark = record({ branch: number, at: number, actions: number });

const isProgress = record(
  {},
  {
    /** It is set once this version's tour has been shown on the cluster. */
    version: number,
    /** The seed of the cluster on which the tour was last taken. */
    seed: number,
    /** The visitor has finished or left the tour. */
    isOver: flag,
    /** The visitor has finished the tour, and hasn't left its last card. */
    showsEnd: flag,
    /** The branch on which the tour was last shown. Each Back starts a new one. */
    branch: number,
    bookmark: isBookmark,
    /** The end of the first attack, where C1 is refused. */
    refused: isBookmark,
    /** The branch with the visitor's own run, while they are back on the tour. */
    kept: number,
    prediction: record({ old: text }, { choice: number }),
  },
);

export type Progress = Of<typeof isProgress>;

const maxEarlier = 5;

export function loadProgress(): Progress {
  return checked(recall("tour") ?? undefined, isProgress) ?? {};
}

export function saveProgress(progress: Progress): void {
  const latest = loadProgress();
  if (latest.seed !== undefined && latest.seed !== progress.seed) {
    const others = earlierTours().filter(({ seed }) => seed !== latest.seed && seed !== progress.seed);
    remember("pg-tours", JSON.stringify([latest, ...others].slice(0, maxEarlier)));
  }
  remember("tour", JSON.stringify(progress));
}

/** Each tab can have a cluster of its own, and the tour in one must not erase the place in another. */
export function progressOn(seed: number | undefined): Progress | undefined {
  return [loadProgress(), ...earlierTours()].find((one) => one.seed === seed);
}

/** An earlier version's run goes on as free play. Unless its tour was finished, Back to the tour starts this one. */
export function upgraded(progress: Progress, isUntouched: boolean): Progress {
  if (progress.version === version) return progress;
  const { seed = 0, branch = 1, isOver, bookmark } = progress;
  if (isUntouched && !isOver) return { seed };
  const isFinished = isOver === true && bookmark === undefined;
  return { seed, branch, isOver: true, ...(!isFinished && { bookmark: beginning }) };
}

function earlierTours(): readonly Progress[] {
  return checked(recall("pg-tours"), list(isProgress)) ?? [];
}
