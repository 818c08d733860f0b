// pg-class-roster: who follows, how far each is, and whose run is to be shown. The projector shows it to everybody: so
// names stand nowhere else, and here only while it is open.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";

import { copy } from "../../browser/clipboard";
import { mostListed, reachedBy, rosterOf } from "../../class/roster";
import type { Reached } from "../../class/roster";
import { address, here, withKey } from "../../wire/address";
import type { Pupil, Teacher } from "../../wire/class";
import type { Key } from "../../words/i18n";
import { Dialog } from "../dialogs/dialog";
import type { Model } from "../model";
import { chip } from "../shared/button";
import { studentsLink } from "./bar";

export class RosterDialog extends Dialog {
  protected override readonly called = "ui.class.students";
  #sought = "";
  /** Whose run was shown when this was drawn last. */
  #shown = "teacher";
  #linkStatus: Key | undefined;

  protected override inputs(model: Model): readonly unknown[] {
    return [...super.inputs(model), model.room];
  }

  protected override prepare(): void {
    this.#sought = "";
    this.#linkStatus = undefined;
  }

  /** Once a student's run is on everybody's screen, the names leave it to that. */
  protected override drawn({ room }: Model): void {
    const shown = room?.role === "teacher" ? room.shown : "teacher";
    if (shown !== this.#shown && shown !== "teacher") this.close();
    this.#shown = shown;
  }

  protected override content(model: Model): TemplateResult {
    const { room, words } = model;
    const { t } = words;
    if (room?.role !== "teacher") return html``;
    const { listed, found } = rosterOf(room.students, this.#sought);
    return html`
      <p class="hint">${t("ui.class.students.seen")} ${model.lesson === undefined ? nothing : t("ui.class.students.goals")}</p>
      <label class="seeking"><span>${t("ui.class.seek")}</span><input type="search" autocomplete="off" spellcheck="false" @input=${(event: Event) => this.#seek(event)} /></label>
      <ul class="roster">${listed.map((pupil) => this.#row(pupil, room, model))}</ul>
      <p class="hint" role="status">
        ${t("ui.class.found", { n: found })} ${found > mostListed ? t("ui.class.more", { most: mostListed }) : nothing}
      </p>
      <p>${studentsLink(t)} ${chip({ label: t("ui.class.link"), look: "small", press: () => void this.#copyLink() })}</p>
      <p class="hint" role="status">${this.#linkStatus && t(this.#linkStatus)}</p>
      <input class="unseen private-link" readonly tabindex="-1" aria-label=${t("ui.class.link")} />
    `;
  }

  /** The link must never appear on the projector, so the field for browsers without a clipboard is invisible. */
  async #copyLink(): Promise<void> {
    const field = this.querySelector<HTMLInputElement>(".private-link");
    if (field === null) return;
    // Another device can't reach this computer as localhost.
    const base = this.model?.room?.role === "teacher" ? this.model.room.url : location.href;
    field.value = new URL(address(withKey(here())), base).href;
    this.#linkStatus = (await copy(field.value, field)) ? "ui.class.link.copied" : "ui.class.link.selected";
    this.again();
  }

  #row(pupil: Pupil, room: Teacher, { lesson, words: { t } }: Model): TemplateResult {
    const { id, name, trying } = pupil;
    const steps = reachedBy(pupil, lesson);
    return html`
      <li data-student=${id}>
        <bdi class="name">${name === "" ? t("ui.class.nameless") : name}</bdi>
        <span class="state">${t(!pupil.here ? "ui.class.gone" : trying ? "ui.class.trying" : "ui.class.following")}</span>
        ${steps.length === 0 ? nothing : html`<span class="per-step">${steps.map((step) => dots(step, t))}</span>`}
        ${this.#show(pupil, room, t)}
      </li>
    `;
  }

  #show({ id, trying, wanted, agreed }: Pupil, { shown }: Teacher, t: Model["words"]["t"]): TemplateResult {
    if (shown === id) return html`<button class="chip small" type="button" @click=${() => this.#put(undefined)}>${t("ui.class.mine")}</button>`;
    if (wanted && !agreed) return html`<button class="chip small" type="button" @click=${() => this.#put(undefined)}>${t("ui.class.asked.unask")}</button>`;
    const why = trying ? undefined : t("ui.class.noRun");
    return chip({ label: t(agreed ? "ui.class.show.agreed" : "ui.class.show"), why, press: () => why === undefined && this.#put(id) });
  }

  #put(student: string | undefined): void {
    this.raise({ kind: "class", command: student === undefined ? { do: "show" } : { do: "show", student } });
  }

  #seek(event: Event): void {
    if (!(event.target instanceof HTMLInputElement)) return;
    this.#sought = event.target.value;
    this.again();
  }
}

/** A sign for each goal of a step, and words for who doesn't see them. */
function dots({ title, goals, reached }: Reached, t: Model["words"]["t"]): TemplateResult {
  const told = t("ui.class.reached", { title, reached, goals });
  return html`<span class="step" role="img" aria-label=${told} title=${told}>${"●".repeat(reached)}${"○".repeat(goals - reached)}</span>`;
}
