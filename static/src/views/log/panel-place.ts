// The Logs panel's place in the playground. It grows with the logs, and then moves to a separate row. See logs-place.css.

import { narrow } from "../../browser/panels";
import type { Model } from "../model";
import { widestTable } from "./fit";
import { drawingOf, glide } from "./glide";

/** A long log widens the panel in steps of this many pixels. Its padding is as in playground.css. */
const growth = 120;
const padding = 32;

/** The least width that the panel can get for its table in a shared column, and with a laptop's window to itself. */
const ownPlace = { shared: 368, alone: 625 };

/** A shorter window has no room to stack the ring, the timeline and the logs. playground.css has the same breakpoint. */
const high = "(min-height: 900px)";

/** A trace's own log lines are below the ring, and need that height. See trace.css. */
const showsOutput = '[data-lines]:is([data-output="shown"], [data-output="wide"])';

export class PanelPlace {
  readonly #view: Element;
  readonly #narrow = matchMedia(narrow);
  readonly #high = matchMedia(high);
  /** What the place was last chosen for. */
  #last: { readonly model: Model; readonly needed: number } | undefined;

  constructor(view: Element) {
    this.#view = view;
    const again = (): void => this.#last && this.update(this.#last.model, this.#last.needed);
    for (const media of [this.#narrow, this.#high]) media.addEventListener("change", again);
    new MutationObserver(again).observe(document.body, { attributeFilter: ["data-lines", "data-output"] });
  }

  /** `needed` is the width that shows all entries, or 0 if the panel is closed. */
  update(model: Model, needed: number): void {
    const before = this.#last?.needed;
    if (before === undefined) document.documentElement.style.removeProperty("--ring-place");
    this.#last = { model, needed };
    const [bench, panel] = [this.#view.closest<HTMLElement>(".bench"), this.#view.parentElement];
    if (bench === null || panel === null) return;
    const { panels, room, motion } = model;
    const isAlone = panels.length === 1 && room === undefined && !this.#narrow.matches;
    const isLow = panels.includes("timeline") && !this.#high.matches;
    const hasRow = panels.length === 1 || !(isLow || document.body.matches(showsOutput));
    const isLong = hasRow && needed > ownPlace[isAlone ? "alone" : "shared"];
    const width = `${growth * Math.ceil(Math.min(needed, widestTable) / growth) + padding}px`;
    const moves = isLong !== bench.hasAttribute("data-long-logs");
    if (!moves && width === bench.style.getPropertyValue("--logs-width")) return;

    // The ring glides if the logs have changed. It follows the window and the panels' switches at once.
    const ring = motion && before && needed && before !== needed ? bench.querySelector("pg-ring") : null;
    const from = ring && drawingOf(ring);
    bench.style.setProperty("--logs-width", width);
    bench.toggleAttribute("data-long-logs", isLong);
    if (ring && from) glide(ring, panel, bench, from, isLong);
  }
}
