// pg-track: the whole run as one line, with a mark for each election and each action. Dragging along it shows that moment.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";

import { latest } from "../../run/playhead";
import type { Deed, Micros } from "../../wire/protocol";
import type { Model } from "../model";
import { View } from "../view";
import { Marks, place } from "./marks";

/** The line of a run that has just begun stands for so much. */
const shortest: Micros = 1_000_000;

export class Track extends View {
  override readonly isRead = true;
  readonly #marks = new Marks();
  #actions: readonly Deed[] = [];
  #played = 0;

  /** mark adds a dot for each action. Some actions, such as aligning the timers, can't be recognized by their events. */
  mark(actions: readonly Deed[]): void {
    this.#actions = actions;
    this.again();
  }

  protected override inputs({ shown, present, past, words, status, control, playing, looking }: Model): readonly unknown[] {
    return [shown, present, past.lastSeq, past.lineage, words, status, control, playing, looking];
  }

  protected override view({ past, present, shown, words, only, playing, looking }: Model): TemplateResult {
    const first = past.dropped ? past.first : 0;
    // A recording fills the line. A live run leaves room to go on, so that one sees time pass.
    const length = latest(past, present) - first;
    const last = first + (only?.length === 0 || document.body.id === "build" ? Math.ceil((length + 1) / 1000) * 1000 : Math.max(shortest, 1.25 * length));
    const part = (at: Micros): number => (at - first) / (last - first);
    this.#played = part(shown);
    // While time runs, screen readers get a constant value, or they would read a new one in every frame.
    const moves = playing && !looking;
    return html`
      ${this.#marks.on(past, part, this.#actions)}
      <input type="range" min=${first} max=${last} step="1000" .value=${String(shown)} aria-label=${words.t("ui.track")}
        aria-valuenow=${moves ? first : nothing} aria-valuetext=${moves ? words.t("ui.status.live") : words.ms(shown)}
        @input=${(event: Event) => this.#look(event, true)} @change=${(event: Event) => this.#look(event, false)} />
      <span class="dots" aria-hidden="true">${(["leader", "fault", "client"] as const).map((tone) => html`<span class=${tone}>${words.t(`ui.track.${tone}`)}</span>`)}</span>
    `;
  }

  protected override drawn(): void {
    place(this);
    this.querySelector("input")?.style.setProperty("--played", `${100 * this.#played}%`);
  }

  #look({ target }: Event, passing: boolean): void {
    if (!(target instanceof HTMLInputElement)) return;
    const { past, present } = this.model ?? {};
    const end = past === undefined || present === undefined ? Infinity : latest(past, present);
    this.raise({ kind: "look", at: Math.min(target.valueAsNumber, end), passing });
    if (!passing) this.raise({ kind: "go" });
  }
}
