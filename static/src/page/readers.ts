// Which of the views that are read, rather than watched, draw in a frame while the cluster moves.

import type { Model } from "../views/model";
import type { View } from "../views/view";
import { readMs, Turns } from "./redraw-turns";

type Shown = Pick<Model, "panels"> & { readonly state: Pick<Model["state"], "workload"> };

export class Readers<V extends Pick<View, "keepsUp" | "isOnPage">> {
  readonly #turns = new Turns<V>();
  #keptUpAt = -Infinity;

  /**
   * A turn lasts a frame, so on a slow device, a log table that waited for the others would contradict the ring. Under a
   * workload it waits its turn: the logs change in every frame, too fast to compare, and drawing them would slow the ring.
   */
  due(readers: readonly V[], model: Shown, wall: number): readonly V[] {
    const shown = readers.filter((view) => view.isOnPage(model));
    const isTime = wall - this.#keptUpAt >= readMs;
    if (isTime) this.#keptUpAt = wall;
    const isUrgent = ({ keepsUp }: V): boolean => keepsUp && model.state.workload === undefined;
    const urgent = isTime ? shown.filter(isUrgent) : [];
    const waiting = shown.filter((view) => !isUrgent(view));
    const next = this.#turns.next(waiting, wall);
    return next ? [...urgent, next] : urgent;
  }
}
