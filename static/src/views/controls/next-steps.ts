// pg-next: the front page's buttons, below the caption, and the way into the course. What has been tried is checked off.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";

import { recall, remember } from "../../browser/storage";
import { intentEvent } from "../../commands/intent";
import { enough, isUntouched, nextSteps, suggested } from "../../commands/next-steps";
import type { Kind, Step } from "../../commands/next-steps";
import { address, here } from "../../wire/address";
import type { Model } from "../model";
import { View } from "../view";

const place = "tried";

export class NextSteps extends View {
  #tried: readonly string[] = (recall(place) ?? "").split(" ").filter(Boolean);
  readonly #hasProgress = recall("pg-lessons") !== null;
  #logs = false;
  /** The page pauses at most once, and never after the visitor has acted. */
  #mayPause = true;

  connectedCallback(): void {
    document.addEventListener(intentEvent, () => (this.#mayPause = false), { once: true });
  }

  protected override inputs({ state, words, control, status, looking, travel, quiet }: Model): readonly unknown[] {
    return quiet ? [state.servers, state.cuts, state.operations, words, control, status, looking, travel.branch, this.#tried] : [quiet];
  }

  protected override view(model: Model): TemplateResult | typeof nothing {
    if (!model.quiet || !model.control) return nothing;
    const { t } = model.words;
    const steps = nextSteps(model);
    const practiced = this.#tried.length >= enough;
    const best = isUntouched(model.state) ? "timeout" : suggested(steps, this.#tried, model.state);
    return html`
      <div class="next" role="group" aria-label=${t("ui.next")}>
        <div class="deeds">${steps.map((step) => this.#step(step, step.kind === best, t("ui.next.done")))}</div>
        <button class="chip more" type="button" @click=${() => this.raise({ kind: "dialog", dialog: "experiments" })}>${t("ui.next.more")}</button>
        ${isFrontPage(model) ? this.#frontPage(practiced, model) : nothing}
      </div>
    `;
  }

  /** frontPage is the way into the course, and a switch for the logs that only short phones show. */
  #frontPage(practiced: boolean, { words: { t } }: Model): TemplateResult {
    const course = this.#hasProgress ? address("/lessons#continue") : this.dataset["lesson"];
    const toggle = (): void => {
      this.#logs = !this.#logs;
      this.again();
    };
    return html`
      <a class="chip offer ${practiced ? "primary" : ""}" href=${course}>${t(this.#hasProgress ? "ui.next.course.continue" : "ui.next.course.start")}</a>
      <button class="chip to-logs" type="button" aria-pressed=${String(this.#logs)} @click=${toggle}>${t("ui.logs")}</button>
    `;
  }

  protected override drawn(model: Model): void {
    if (isFrontPage(model)) document.documentElement.dataset["logs"] = String(this.#logs);
  }

  /** The server starts a new cluster as soon as someone looks. The front page pauses it again, so the visitor can read first. */
  override draw(model: Model): void {
    super.draw(model);
    if (!this.#mayPause || !model.playing || model.status !== "open") return;
    this.#mayPause = false;
    if (waitsForStart(model)) this.do({ do: "pause" });
  }

  #step(step: Step, best: boolean, done: string): TemplateResult {
    // What names a server or a value is another deed each time.
    const tried = !best && step.why === undefined && this.#tried.includes(step.kind) && !/\d/.test(step.label);
    return html`<button class="chip ${tried ? "tried" : best ? "best" : ""}" type="button" data-step=${step.kind} title=${step.why ?? nothing}
      aria-disabled=${step.why === undefined ? nothing : "true"} @click=${() => this.#take(step)}>${step.label}${tried ? html`<span class="unseen"> ${done}</span>` : nothing}</button>`;
  }

  #take(step: Step): void {
    const starts = step.why === undefined && this.model !== undefined && waitsForStart(this.model);
    if (step.why === undefined) this.#tick(step.kind);
    this.carryOut(step);
    if (starts) this.do({ do: "play" });
  }

  #tick(kind: Kind): void {
    if (this.#tried.includes(kind)) return;
    this.#tried = [...this.#tried, kind];
    remember(place, this.#tried.join(" "));
  }
}

/** isFrontPage reports whether this is a visitor's own playground, as opposed to an embed, a class, a trace or a lesson. */
function isFrontPage({ lesson }: Model): boolean {
  return lesson === undefined && here().startsWith("/s/");
}

/** Only a cluster that sets its own pace waits: one that a script created plays as the script says. */
function waitsForStart(model: Model): boolean {
  return model.quiet && model.pace && isFrontPage(model) && isUntouched(model.state);
}
