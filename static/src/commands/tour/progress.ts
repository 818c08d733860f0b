// What the browser remembers of the tour.

import { recall, remember } from "../../browser/storage";
import { checked, flag, number, type Of, record, text } from "../../wire/json";

const isProgress = record(
  {},
  {
    /** The seed of the cluster on which the tour was last taken. */
    seed: number,
    /** The visitor has finished or left the tour. */
    isOver: flag,
    /** The branch on which the tour was last shown. Each Back starts a new one. */
    branch: number,
    bookmark: record({ branch: number, at: number, actions: number }),
    /** The branch with the visitor's own run, while they are back on the tour. */
    kept: number,
    prediction: record({ choice: number, old: text }),
  },
);

export type Progress = Of<typeof isProgress>;

export function loadProgress(): Progress {
  return checked(recall("tour") ?? undefined, isProgress) ?? {};
}

export function saveProgress(progress: Progress): void {
  remember("tour", JSON.stringify(progress));
}
