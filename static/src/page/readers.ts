// Which of the views that are read, rather than watched, draw in a frame while the cluster moves.

import type { Model } from "../views/model";
import type { View } from "../views/view";
import { readMs, Turns } from "./redraw-turns";

export class Readers<V extends Pick<View, "keepsUp" | "isOnPage">> {
  readonly #turns = new Turns<V>();
  #keptUpAt = -Infinity;

  /** A turn lasts a frame, so on a slow device, a log table that waited for the others would contradict the ring. */
  due(readers: readonly V[], model: Pick<Model, "panels">, wall: number): readonly V[] {
    const shown = readers.filter((view) => view.isOnPage(model));
    const isTime = wall - this.#keptUpAt >= readMs;
    if (isTime) this.#keptUpAt = wall;
    const urgent = isTime ? shown.filter(({ keepsUp }) => keepsUp) : [];
    const waiting = shown.filter(({ keepsUp }) => !keepsUp);
    const next = this.#turns.next(waiting, wall);
    return next ? [...urgent, next] : urgent;
  }
}
