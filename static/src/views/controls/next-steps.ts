// pg-next: the card's moves, and the ways to the tour and the course.

import { html, nothing, type TemplateResult } from "lit-html";

import { intentEvent } from "../../commands/intent";
import { cardMoves, type Link, type Moves, type Step, thirdOnPhone } from "../../commands/menus/next-steps";
import { isUntouched } from "../../run/situation";
import { address, here } from "../../wire/address";
import { button } from "../card";
import type { Model } from "../model";
import { View } from "../view";

export class NextSteps extends View {
  /** The page pauses at most once, and never after the visitor has acted. */
  #mayPause = true;
  #hadFocus = false;

  connectedCallback(): void {
    document.addEventListener(intentEvent, () => {
      this.#mayPause = false;
    });
  }

  /** The server starts a new cluster as soon as someone looks. The page pauses it again, so the visitor can read first. */
  override draw(model: Model): void {
    super.draw(model);
    if (!this.#mayPause || !model.playing || model.status !== "open") return;
    this.#mayPause = false;
    if (waitsForStart(model)) this.raise({ kind: "autoplay", do: "stop" });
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
    this.#hadFocus = this.contains(document.activeElement);
    if (!model.control || model.tour === "on") return nothing;
    const { t } = model.words;
    const moves = movesOf(model);
    const buttons = [moves.suggestion, ...moves.steps].map((move) => move && this.#button(move, moves, model));
    const more = (): void => this.raise({ kind: "dialog", dialog: "experiments" });
    return html`
      <div class="moves" role="group" aria-label=${t("ui.next")}>${buttons}</div>
      <button class="press plain more" type="button" @click=${more}><span>${t("ui.next.more")}</span></button>
      ${model.tour ? button({ label: t("ui.tour.resume"), press: () => this.raise({ kind: "tour" }) }, "plain to-tour") : nothing}
    `;
  }

  protected override drawn(): void {
    this.parentElement?.toggleAttribute("data-suggests", this.querySelector(".suggestion") !== null);
    // A suggestion disappears once it has been taken.
    if (this.#hadFocus && !this.contains(document.activeElement)) this.querySelector<HTMLElement>(".press")?.focus();
  }

  #button(move: Step | Link, moves: Moves, { pending }: Model): TemplateResult {
    const { kind, label } = move;
    const look = `press ${kind === moves.best ? "main" : ""} ${move === moves.suggestion ? "suggestion" : ""}`;
    if ("path" in move) {
      // A new tab keeps the visitor's run.
      const [target, rel] = kind === "fail" ? ["_blank", "nofollow"] : [nothing, nothing];
      return html`<a class=${look} data-step=${kind} href=${address(move.path)} target=${target} rel=${rel}>${label}</a>`;
    }
    const { why, intent } = move;
    const isSpare = ![...moves.steps.slice(0, 2), thirdOnPhone(moves)].includes(move);
    const isSent = intent.kind === "command" && pending.some((command) => command.do === intent.command.do);
    return html`<button class=${look} type="button" data-step=${kind} ?data-spare=${isSpare} ?data-sent=${isSent} title=${why ?? nothing}
      aria-disabled=${why === undefined ? nothing : "true"} @click=${() => this.carryOut(move)}>${label}</button>`;
  }
}

/** The suggestions end with the course, except for a visitor who has just declined it at the end of the tour. */
function movesOf(model: Model): Moves {
  const { story, viewpoint, words, tour, tourBranch } = model;
  const moves = cardMoves(model, story, viewpoint);
  const hasFinishedTour = tourBranch !== undefined && tour === undefined;
  const isFinale = moves.best === "course" && isOwnPlayground(model) && story?.facts.lines[0]?.kind === "heal";
  if (!isFinale || hasFinishedTour) return moves;
  return { ...moves, suggestion: { kind: "course", label: words.t("ui.next.course.continue"), path: "/lessons#new" } };
}

/** isOwnPlayground is false for an embed, a class, a trace and a lesson. */
function isOwnPlayground({ lesson }: Model): boolean {
  return lesson === undefined && here().startsWith("/s/");
}

/** Only a cluster that sets its own pace waits: one that a script created plays as the script says. */
function waitsForStart(model: Model): boolean {
  return model.pace && isOwnPlayground(model) && isUntouched(model.state);
}
