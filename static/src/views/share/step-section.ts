// The part of the Share dialog that saves a time range as a lesson step. The server replays the range to find possible goals,
// so it is asked only when the user wants them.

import type { TemplateResult } from "lit-html";
import { html } from "lit-html";

import type { Of } from "../../wire/json";
import { checked, list, number, record, text } from "../../wire/json";
import type { Read } from "../../wire/request";
import type { Translator } from "../../words/i18n";
import type { Stretch } from "./stretch";

const offer = record({ goals: list(record({ event: number, at: number, label: text })) }, { reason: text });

export type StepHost = {
  readonly words: Translator;
  readonly base: string;
  readonly lang: string;
  readonly range: Stretch;
  readonly read: Read;
  readonly download: (click: MouseEvent) => void;
  readonly redraw: () => void;
};

export class StepSection {
  /** The query that the offer is for. */
  #query = "";
  #offer: Of<typeof offer> | "loading" | "failed" = "loading";
  #chosen = 0;

  reset(): void {
    this.#query = "";
  }

  view(host: StepHost): TemplateResult {
    const { t } = host.words;
    const query = `lang=${host.lang}&from=${host.range.from}&to=${host.range.to}`;
    const current = query === this.#query ? this.#offer : undefined;
    const goals = typeof current === "object" ? current.goals : [];
    const problem =
      current === "failed" ? t("ui.lessonStep.failed") : typeof current === "object" ? current.reason : "";
    const load = ({ currentTarget }: Event): void => void this.#load(query, host, currentTarget);
    const ask = html`<p class="row"><button class="chip small" type="button" data-act="goals"
      aria-busy=${current === "loading"} @click=${load}>${t("ui.lessonStep.choose")}</button></p>`;
    return html`
      <section class="lesson-step">
        <h3>${t("ui.lessonStep")}</h3>
        <p class="hint">${t("ui.lessonStep.use")}</p>
        ${goals.length === 0 ? ask : this.#form(goals, query, host)}
        <p class="done" role="status">${problem}</p>
      </section>
    `;
  }

  #form(goals: Of<typeof offer>["goals"], query: string, host: StepHost): TemplateResult {
    const { t, ms } = host.words;
    const choose = ({ target }: Event): void => {
      if (target instanceof HTMLSelectElement) this.#chosen = target.selectedIndex;
      host.redraw();
    };
    return html`
      <label><span>${t("ui.lessonStep.goal")}</span>
        <select name="goal" @change=${choose}>${goals.map(({ at, label }) => html`<option>${label} · ${ms(at)}</option>`)}</select></label>
      <p class="row"><a class="chip small" href="${host.base}/lesson.zip?download=1&${query}&goal=${goals[this.#chosen]?.event}"
        download @click=${host.download}>${t("ui.lessonStep.download")}</a></p>
      <p class="hint">${t("ui.lessonStep.next")} <code>playground serve -lessons my-lesson</code></p>
    `;
  }

  async #load(query: string, { read, redraw }: StepHost, button: EventTarget | null): Promise<void> {
    const section = button instanceof Element ? button.closest("section") : null;
    this.#query = query;
    this.#offer = "loading";
    redraw();
    const answer = checked(await read(`lesson-goals?${query}`), offer);
    if (query !== this.#query) return;
    this.#offer = answer ?? "failed";
    this.#chosen = 0;
    redraw();
    section?.querySelector("select")?.focus();
  }
}
