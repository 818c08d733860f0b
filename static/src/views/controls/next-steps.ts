// pg-next: the card's moves, and the ways to the tour and the course.

import { html, nothing, type TemplateResult } from "lit-html";

import { type Intent, intentEvent } from "../../commands/intent";
import { cardMoves, isSpare, type Link, type Step } from "../../commands/menus/next-steps";
import { isUntouched } from "../../run/situation";
import { address, here } from "../../wire/address";
import { button } from "../card";
import type { Model } from "../model";
import { View } from "../view";

export class NextSteps extends View {
  /** The page pauses at most once, and never after the visitor has acted. */
  #mayPause = true;
  /** Whether the visitor stopped the clock, as opposed to an undo, a link or the page itself. */
  #isHeld = false;

  connectedCallback(): void {
    document.addEventListener(intentEvent, (event) => {
      this.#mayPause = false;
      const intent = (event as CustomEvent<Intent>).detail;
      if (event.target === this) return;
      if (intent.kind === "back") this.#isHeld = true;
      const commands = intent.kind === "command" ? [intent.command] : intent.kind === "sequence" ? intent.commands : [];
      for (const { do: verb } of commands) if (["pause", "step", "play"].includes(verb)) this.#isHeld = verb !== "play";
    });
  }

  /** The server starts a new cluster as soon as someone looks. The page pauses it again, so the visitor can read first. */
  override draw(model: Model): void {
    super.draw(model);
    if (!this.#mayPause || !model.playing || model.status !== "open") return;
    this.#mayPause = false;
    if (waitsForStart(model)) this.do({ do: "pause" });
  }

  protected override inputs({
    state,
    words,
    control,
    status,
    looking,
    travel,
    pending,
    story,
    viewpoint,
    tour,
  }: Model): readonly unknown[] {
    const { servers, cuts, operations } = state;
    return [servers, cuts, operations, words, control, status, looking, travel.branch, pending, story, viewpoint, tour];
  }

  protected override view(model: Model): TemplateResult | typeof nothing {
    if (!model.control || model.tour === "on") return nothing;
    const { t } = model.words;
    const moves = cardMoves(model, model.story, model.viewpoint);
    const isOwn = isOwnPlayground(model);
    const isFinale = moves.best === "course" && isOwn && model.story?.facts.lines[0]?.kind === "heal";
    // The suggestions end with the course, which takes the place of splitting the network again.
    const buttons = moves.steps.map((step, i) =>
      isFinale && step.kind === "split"
        ? this.#course(model)
        : this.#step(step, step.kind === moves.best, isFinale ? i > 0 : isSpare(i, moves), model),
    );
    const more = (): void => this.raise({ kind: "dialog", dialog: "experiments" });
    return html`
      <div class="moves" role="group" aria-label=${t("ui.next")}>${buttons}</div>
      <button class="press plain more" type="button" @click=${more}><span>${t("ui.next.more")}</span></button>
      ${model.tour ? button({ label: t("ui.tour.resume"), press: () => this.raise({ kind: "tour" }) }, "plain to-tour") : nothing}
    `;
  }

  #course({ words: { t } }: Model): TemplateResult {
    return html`<a class="press main" href=${address("/lessons#new")}>${t("ui.next.course.continue")}</a>`;
  }

  #step(step: Step | Link, isBest: boolean, spare: boolean, { pending }: Model): TemplateResult {
    // A new tab keeps the visitor's run.
    if (step.kind === "fail")
      return html`<a class="press main" data-step="fail" href=${address(step.path)} target="_blank" rel="nofollow">${step.label}</a>`;
    const { kind, label, why, intent } = step;
    const isSent = intent.kind === "command" && pending.some((command) => command.do === intent.command.do);
    return html`<button class="press ${isBest ? "main" : ""}" type="button" data-step=${kind} ?data-spare=${spare} ?data-sent=${isSent} title=${why ?? nothing}
      aria-disabled=${why === undefined ? nothing : "true"} @click=${() => this.#take(step)}>${label}</button>`;
  }

  #take(step: Step): void {
    const { model } = this;
    const isAction = step.why === undefined && step.kind !== "viewpoint" && step.kind !== "story";
    const resumes = isAction && model && this.#resumes(model);
    this.carryOut(step);
    if (resumes) this.do({ do: "play" });
  }

  /** Playing would close a class's open question. */
  #resumes(model: Model): boolean {
    return waitsForStart(model) || (!model.playing && !this.#isHeld && !model.room?.question?.open);
  }
}

/** isOwnPlayground is false for an embed, a class, a trace and a lesson. */
function isOwnPlayground({ lesson }: Model): boolean {
  return lesson === undefined && here().startsWith("/s/");
}

/** Only a cluster that sets its own pace waits: one that a script created plays as the script says. */
function waitsForStart(model: Model): boolean {
  return model.pace && isOwnPlayground(model) && isUntouched(model.state);
}
