// Shows a card's figure as its picture. The code that fetches and displays it loads with the first such card.

import { fetchDrawings } from "../../lesson/figures";
import type { Pointer } from "../../lesson/scene";
import type { Model } from "../model";
import type { FigureStage } from "./figure-element";

let loaded: Promise<FigureStage | undefined> | undefined;

/** Shows a figure of the current step in place of the cluster. Without a name, or if the script fails to load, it shows the cluster. */
export function showFigure(
  name: string | undefined,
  pointers: readonly Pointer[],
  model: Model,
  onFailure: () => void,
): void {
  if (name !== undefined) {
    loaded ??= import("./figure-element").then(
      (module) => new module.FigureStage(fetchDrawings),
      () => void onFailure(),
    );
  }
  // The cluster makes room only when the figure's code has arrived, so that a slow connection doesn't leave an empty stage.
  void loaded?.then((stage) => {
    if (stage === undefined) return;
    document.body.toggleAttribute("data-figure", name !== undefined);
    stage.choose(name, pointers, model);
  });
}

/** Keeps the figure at the moment that the page shows. */
export function followFigure(model: Model): void {
  void loaded?.then((stage) => stage?.follow(model));
}
