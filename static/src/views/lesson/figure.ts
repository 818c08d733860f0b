// Shows a card's figure as the main picture. The code that fetches and displays it loads with the first such card.

import type { Deck } from "../../lesson/deck";
import { allCards } from "../../lesson/deck";
import { fetchDrawings, figureOf } from "../../lesson/figures";
import { plotOf } from "../../lesson/plots";
import type { Spot } from "../../lesson/spot";
import type { Model } from "../model";
import type { FigureStage } from "./figure-element";

let loaded: Promise<FigureStage> | undefined;

/** While the clock runs, the figure is that of the card to come, so the learner sees it fill in. */
export function showFigure(player: HTMLElement, deck: Deck | undefined, spot: Spot, model: Model): void {
  const card = deck && (spot.kind === "card" || spot.kind === "running") ? allCards(deck)[spot.n] : undefined;
  const upcoming = card?.kind === "verdict" ? deck?.results[card.goal ?? ""]?.join("") : card?.html;
  // A verdict repeats the question, but not the question's figure.
  const marker = [...player.querySelectorAll("[data-figure]")].find((link) => link.closest(".asked") === null);
  const html = spot.kind === "running" ? upcoming : marker?.outerHTML;
  const isFree = spot.kind === "exploring" || spot.kind === "summary" || plotOf(card) !== undefined;
  const choice = isFree ? undefined : figureOf(deck, html ?? "");
  if (choice !== undefined)
    loaded ??= import("./figure-element").then((module) => new module.FigureStage(fetchDrawings));
  // A task's moves are made on the cluster, so a phone starts there.
  const prefersCluster = card?.kind === "task" && choice?.alone === false;
  // The cluster makes room only when the figure's code has arrived, so that a slow connection doesn't leave an empty stage.
  void loaded?.then((stage) => {
    if (choice === undefined) delete document.body.dataset["figure"];
    else document.body.dataset["figure"] = choice.alone ? "alone" : "main";
    stage.choose(choice?.name, prefersCluster, model);
  });
}

/** Keeps the figure at the moment that the page shows. */
export function followFigure(model: Model): void {
  void loaded?.then((stage) => stage.follow(model));
}
