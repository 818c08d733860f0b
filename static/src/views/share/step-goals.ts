// The goals of a time range that is saved as a lesson step. The server replays the range to find them.

import { html } from "lit-html";

import { checked, list, number, type Of, record, text } from "../../wire/json";
import { pageLanguage } from "../../wire/story";
import type { Host } from "./frame";
import { Latest } from "./preview";
import type { Stretch } from "./stretch";

const offer = record({ goals: list(record({ event: number, at: number, label: text })) }, { reason: text });

export class StepGoals {
  readonly #offer = new Latest<Of<typeof offer>>();
  #chosen: number | undefined;

  /** The field, and once there is a goal, its moment and the path of its lesson. */
  view({ model, read, pick, say }: Host, { from, to }: Stretch): { field: unknown; at?: number; path?: string } {
    const { t, ms } = model.words;
    const query = `lang=${pageLanguage()}&from=${from}&to=${to}`;
    const failure = { goals: [], reason: t("ui.lessonStep.failed") };
    const load = async (): Promise<Of<typeof offer>> => checked(await read(`lesson-goals?${query}`), offer) ?? failure;
    this.#offer.want(query, load, () => say(""));
    const { goals = [], reason } = (this.#offer.isStale ? undefined : this.#offer.value) ?? {};
    const goal = goals.find(({ event }) => event === this.#chosen) ?? goals[0];
    if (goal === undefined) return { field: html`<p role="status">${reason}</p>` };
    const labels = new Map(goals.map(({ event, label, at }) => [event, `${label} · ${ms(at)}`]));
    const choose = (event: number): void => {
      this.#chosen = event;
    };
    const field = html`
      <div class="fields">${pick("goal", t("ui.lessonStep.goal"), [...labels.keys()], goal.event, (one) => labels.get(one) ?? "", choose)}</div>
      <p class="hint">${t("ui.lessonStep.next")} <code>playground serve -lessons my-lesson</code></p>`;
    return { field, at: goal.at, path: `lesson.zip?download=1&${query}&goal=${goal.event}` };
  }
}
