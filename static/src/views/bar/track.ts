// pg-track: the slider of the playback bar. Its range input counts time, for the keyboard and screen readers. The input also
// takes the pointer until the run's summary, which loads with the panels, covers it: see summary-bar.ts.

import { html, nothing, type TemplateResult } from "lit-html";

import { latest } from "../../run/playhead";
import type { Micros } from "../../wire/protocol";
import type { Model } from "../model";
import { View } from "../view";

const step: Micros = 1000;

export class Track extends View {
  override readonly isRead = true;

  /** Whether a drag has begun and not ended. */
  #isPassing = false;

  override draw(model: Model): void {
    super.draw(model);
    const isSeeking = this.#isPassing || model.pending.some((command) => command.do === "seek");
    if (!isSeeking) document.documentElement.toggleAttribute("data-seeking", false);
  }

  /** Shows a moment, and takes the cluster there unless the pointer is only `passing`. */
  show(at: Micros, passing: boolean): void {
    const { model } = this;
    if (model === undefined) return;
    this.#isPassing = passing;
    // A notice that came and went with each drag would move the picture. One that is already there stays.
    if (!model.looking) document.documentElement.toggleAttribute("data-seeking", true);
    const { first, last } = reachable(model);
    const wanted = Math.max(first, Math.min(at, last));
    // The page keeps only a part of a long run, but the cluster can go to the rest.
    const isKept = model.past.first <= wanted && wanted <= latest(model.past, model.present);
    if (!isKept && !passing) {
      this.do({ do: "seek", at: Math.round(wanted) });
      return;
    }
    this.raise({ kind: "look", at: wanted, passing });
    if (!passing) this.raise({ kind: "go" });
  }

  protected override inputs(model: Model): readonly unknown[] {
    const { shown, words, playing, looking } = model;
    const { first, last } = reachable(model);
    return [shown, first, last, words, playing, looking];
  }

  protected override view(model: Model): TemplateResult {
    const { shown, words, playing, looking } = model;
    const { first, last } = reachable(model);
    const [min, max] = [step * Math.floor(first / step), step * Math.ceil(last / step)];
    // While time runs, screen readers get a constant value, or they would read a new one in every frame.
    const moves = playing && !looking;
    const look = ({ target, type }: Event): void =>
      this.show((target as HTMLInputElement).valueAsNumber, type === "input");
    return html`
      <pg-summary aria-hidden="true"></pg-summary>
      <input type="range" min=${min} max=${max} step=${step} .value=${String(shown)} aria-label=${words.t("ui.track")}
        aria-valuenow=${moves ? min : nothing} aria-valuetext=${moves ? words.t("ui.status.live") : words.ms(shown)}
        @input=${look} @change=${look} />
    `;
  }
}

/** A viewer can only look at what the page has. */
function reachable({ past, present, travel, control }: Model): { readonly first: Micros; readonly last: Micros } {
  const [first, last] = [past.first, latest(past, present)];
  if (!control || travel.branch === undefined) return { first, last };
  return { first: past.whole ? first : Math.min(first, travel.from ?? 0), last: Math.max(last, travel.end ?? 0) };
}
