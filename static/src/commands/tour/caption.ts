// The words on the tour's card.

import { leading } from "../../run/membership";
import type { State } from "../../wire/protocol";
import type { Translator } from "../../words/i18n";
import { castOf, isAtStop, movesMade, script } from "./script";

/** The visitor's prediction, and the old leader, which the state no longer shows once the network has healed. */
export type Prediction = { readonly choice: number; readonly old: string };

export type Caption = {
  readonly title: string;
  readonly verdict?: string;
  readonly text: string;
  /** The reason for the next move. */
  readonly lead?: string | undefined;
  /** One label, three for the prediction, or none at the end. */
  readonly buttons: readonly string[];
};

/** It is neither under the pointer nor in focus, so a habitual click doesn't earn it. */
const rightChoice = 2;

export function captionOf(
  state: State,
  prediction: Prediction | undefined,
  { t, first }: Translator,
  showsStop = isAtStop(state),
): Caption {
  const made = movesMade(state);
  const [last, next] = [script[made - 1]?.name, script[made]?.name];
  const holes = { ...castOf(state), term: leading(state)?.currentTerm, ...(next ? {} : prediction) };
  if (last && !showsStop)
    return { title: t(`ui.tour.during.${last}`), text: t(`ui.tour.watch.${last}`), buttons: [t("ui.tour.skip")] };
  const title = t(last ? `ui.tour.title.${last}` : "ui.front.title", holes);
  const text = t(last ? `ui.tour.text.${last}` : "ui.tour.welcome", holes);
  if (next === undefined)
    return {
      title,
      verdict: t(`ui.tour.${prediction?.choice === rightChoice ? "right" : "wrong"}`),
      text,
      buttons: [],
    };
  const buttons = next === "heal" ? ["x = 3", t("ui.tour.both"), "x = 4"] : [t(`ui.tour.button.${next}`, holes)];
  return { title, text, lead: first([`ui.tour.lead.${next}`], holes), buttons };
}
