// pg-next: the card's moves, the clock's waits during the tour, and the way into the course.

import { html, nothing, type TemplateResult } from "lit-html";

import { type Intent, intentEvent } from "../../commands/intent";
import { cardMoves, isSpare, type Link, type Step } from "../../commands/menus/next-steps";
import { type TourMoves, tourMoves } from "../../commands/menus/tour";
import { isTravel } from "../../commands/obstacles";
import { isUntouched } from "../../run/situation";
import { address, here } from "../../wire/address";
import type { Command } from "../../wire/protocol";
import type { Model } from "../model";
import { View } from "../view";

export class NextSteps extends View {
  /** The page pauses at most once, and never after the visitor has acted. */
  #mayPause = true;
  /** Whether the visitor stopped the clock, as opposed to an undo, a link or the page itself. */
  #isHeld = false;
  /** Whether the visitor has made a move that the tour didn't suggest. */
  #hasLeftTour = false;
  /** What has happened at the stop that the tour is at, or on its way to. */
  #here: { place?: number | undefined; hasWaited?: boolean; hasLooked?: boolean; goesOn?: boolean } = {};

  connectedCallback(): void {
    document.addEventListener(intentEvent, (event) => {
      this.#mayPause = false;
      const intent = (event as CustomEvent<Intent>).detail;
      if (event.target === this) return;
      if (intent.kind === "back") this.#isHeld = true;
      const commands = intent.kind === "command" ? [intent.command] : intent.kind === "sequence" ? intent.commands : [];
      for (const { do: verb } of commands) if (["pause", "step", "play"].includes(verb)) this.#isHeld = verb !== "play";
      for (const command of commands) this.#notice(command);
    });
  }

  /** Follows a command that didn't come from the card. */
  #notice(command: Command): void {
    const isAtStop = this.model !== undefined && this.#tour(this.model)?.isWaiting === true;
    if (command.do === "undo") this.#hasLeftTour = false;
    if (command.do === "play" && isAtStop) this.#here.hasWaited = true;
    if (isTravel(command) || ["play", "pause", "step", "speed", "pace"].includes(command.do)) return;
    this.#hasLeftTour = true;
    // Without the tour, the clock would be running.
    if (isAtStop && this.#here.hasWaited && !this.#isHeld) queueMicrotask(() => this.do({ do: "play" }));
  }

  #tour(model: Model): TourMoves | undefined {
    const isOffered = !this.#hasLeftTour && model.control && isOwnPlayground(model);
    // A cluster that a script created has no tour. One that is on it keeps it at any speed.
    if (!isOffered || !(model.pace || this.#here.place !== undefined)) return undefined;
    return tourMoves(model, model.story, model.viewpoint, this.#here.hasLooked === true);
  }

  /** Pauses once at each stop, unless the visitor has already asked for the next move. */
  #followTour(model: Model): void {
    const tour = model.looking ? undefined : this.#tour(model);
    if (tour === undefined) return;
    if (tour.place !== this.#here.place) this.#here = { place: tour.place };
    this.#here.hasLooked ||= model.viewpoint !== undefined;
    if (!tour.isWaiting || tour.place < 0 || !model.playing || this.#here.hasWaited) return;
    this.#here.hasWaited = true;
    if (this.#here.goesOn) this.#goOn(tour, model);
    else this.do({ do: "pause" });
  }

  /** A move that is asked for early waits for its stop, because the script depends on the state there. */
  #goOn({ stop, isWaiting }: TourMoves, model: Model): void {
    this.#isHeld = false;
    this.#here.goesOn = !isWaiting;
    if (isWaiting && model.viewpoint) this.raise({ kind: "viewpoint", server: undefined });
    const commands = isWaiting ? (stop?.commands(model.state) ?? []) : [];
    if (commands.length > 0) this.raise({ kind: "sequence", commands: [{ do: "pause" }, ...commands, { do: "play" }] });
    else if (!model.playing) this.do({ do: "play" });
    this.again();
  }

  /** The server starts a new cluster as soon as someone looks. The page pauses it again, so the visitor can read first. */
  override draw(model: Model): void {
    this.#followTour(model);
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
  }: Model): readonly unknown[] {
    const { servers, cuts, operations } = state;
    return [servers, cuts, operations, words, control, status, looking, travel.branch, pending, story, viewpoint];
  }

  protected override view(model: Model): TemplateResult | typeof nothing {
    if (!model.control) return nothing;
    const { t } = model.words;
    const moves = this.#tour(model) ?? cardMoves(model, model.story, model.viewpoint);
    const isOwn = isOwnPlayground(model);
    const isFinale = moves.best === "course" && isOwn && model.story?.facts.lines[0]?.kind === "heal";
    // The tour ends with the course, which takes the place of splitting the network again.
    const buttons = moves.steps.map((step, i) =>
      isFinale && step.kind === "split"
        ? this.#course(model)
        : this.#step(step, step.kind === moves.best, isFinale ? i > 0 : isSpare(i, moves), model),
    );
    const more = (): void => this.raise({ kind: "dialog", dialog: "experiments" });
    return html`
      <div class="moves" role="group" aria-label=${t("ui.next")}>${buttons}</div>
      <button class="press plain more" type="button" @click=${more}><span>${t("ui.next.more")}</span></button>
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
    const isSent =
      (isBest && this.#here.goesOn) ||
      (intent.kind === "command" && pending.some((command) => command.do === intent.command.do));
    return html`<button class="press ${isBest ? "main" : ""}" type="button" data-step=${kind} ?data-spare=${spare} ?data-sent=${isSent} title=${why ?? nothing}
      aria-disabled=${why === undefined ? nothing : "true"} @click=${(click: MouseEvent) => this.#take(step, click)}>${label}</button>`;
  }

  #take(step: Step, { detail: clicks }: MouseEvent): void {
    const { model } = this;
    const tour = model && this.#tour(model);
    if (model && tour?.stop?.kind === step.kind && step.why === undefined) {
      // The second half of a double click would skip a stop.
      if (clicks < 2 && model.pending.every((command) => command.do === "pause")) this.#goOn(tour, model);
      return;
    }
    const isAction = step.why === undefined && step.kind !== "viewpoint" && step.kind !== "story";
    this.#hasLeftTour ||= isAction;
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
