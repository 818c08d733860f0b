// The card: what the latest action has led to and why, the tour's next move, and other moves.

import { html, nothing, type TemplateResult } from "lit-html";

import { button, type Card as Content, card, storyLines } from "../views/card";
import { progress } from "../views/story/progress";
import { address } from "../wire/address";
import type { Conditions } from "../wire/conditions";
import type { Key, Translator } from "../words/i18n";
import type { Line, Step } from "./api";
import { cardMoves } from "./moves";
import { type Player, same } from "./player";
import { type Outcome, outcomeOf, outcomes, type Prediction } from "./prediction";

/** Chooses the color of a line's dot by its message key. */
const looks: Readonly<Record<string, RegExp>> = {
  fault: /^(crash|cut|stopped|noRepair|guessed|blocked|late)/,
  recovery: /^(restart|heal|add|repair)/,
  leader: /^(stored|raced)/,
  client: /^(locked|unlocked|found|resolved|private|sent|logged)/,
};

export class Card {
  readonly #player: Player;
  readonly #tour: readonly Step[];
  readonly #words: Translator;
  /** The run that an experiment has opened, and what it set up. */
  readonly #experiment: { readonly link: string; readonly lines: readonly string[] } | undefined;
  /** The step of the tour that was shown last, or -1. */
  #lastStep: number;
  /** The crash that waits for the visitor's prediction. Another run or time withdraws the question. */
  #question: { readonly tape: Player["tape"]; readonly now: number; readonly crash: () => Promise<void> } | undefined;
  #prediction: Prediction | undefined;

  constructor(player: Player, tour: readonly Step[], words: Translator, conditions?: Conditions) {
    this.#experiment = conditions && { link: player.tape.link, lines: [conditions.point, ...conditions.lines] };
    this.#player = player;
    this.#tour = tour;
    this.#words = words;
    // After a reload, the run itself shows where the reader left the tour.
    const { run } = player.tape;
    this.#lastStep = tour
      .map((step) => same(step.run, { ...run, actions: run.actions.slice(0, step.run.actions.length) }))
      .lastIndexOf(true);
  }

  get isAsking(): boolean {
    return this.#question?.tape === this.#player.tape && this.#question.now === this.#player.now;
  }

  /** What an experiment has set up, until the visitor changes its run. */
  get #conditions(): readonly string[] {
    return this.#experiment?.link === this.#player.tape.link ? this.#experiment.lines : [];
  }

  view(ringLink: string, more: () => void, setUp: () => void): TemplateResult {
    const { t } = this.#words;
    const { moment, tape } = this.#player;
    const step = this.#tour.findIndex(({ run }) => same(run, tape.run));
    if (step >= 0) this.#lastStep = step;
    const shared = {
      label: t("ui.region.card"),
      header: step >= 0 ? progress(step, this.#tour.length, this.#words, (index) => void this.#open(index)) : nothing,
    };
    if (this.isAsking) {
      return card({
        ...shared,
        kind: "question",
        title: t("ranges.predict"),
        body: html`<p class="point">${t("ranges.predict.point")}</p>`,
        footer: this.#footer(this.#answers()),
      });
    }
    const kind = this.#conditions.length > 0 ? "experiment" : "ranges";
    return card({
      ...shared,
      kind: moment.bank.shown ? "transfer" : kind,
      ...(this.#setup(step) ?? this.#story()),
      footer: this.#footer(this.#moves(step, setUp), this.#links(step, ringLink, more)),
    });
  }

  #footer(moves: readonly TemplateResult[], links?: TemplateResult): TemplateResult {
    const label = this.#words.t("ui.next");
    return html`<pg-next><div class="moves" role="group" aria-label=${label}>${moves}</div>${links ?? nothing}</pg-next>`;
  }

  #links(step: number, ringLink: string, more: () => void): TemplateResult {
    const { t } = this.#words;
    const { moment, tape } = this.#player;
    const ringLabel = t("ranges.ring", { range: tape.names[moment.card.focus] });
    const resume = {
      label: t(this.#lastStep < 0 ? "ranges.tour.start" : "ranges.resumeTour"),
      press: () => this.#open(Math.max(this.#lastStep, 0)),
    };
    const moreButton = html`<button class="press plain more" type="button" @click=${more}><span>${t("ui.next.more")}</span></button>`;
    return html`<a class="press plain ring-link" href=${ringLink} target="_blank" rel="nofollow">${ringLabel}</a>
      ${step < 0 ? button(resume, "plain to-tour") : nothing}${moreButton}`;
  }

  /** The card of a step that sets up a new database, until the step's last action has played. */
  #setup(index: number): Content | undefined {
    const { t } = this.#words;
    const step = this.#tour[index];
    if (!step?.setup || this.#player.taken.length === step.run.actions.length) return undefined;
    const point = t(`ranges.tour.${step.move}.point` as Key);
    return { title: t(`ranges.tour.${step.move}.title` as Key), body: html`<p class="point">${point}</p>` };
  }

  #story(): Content {
    const { t } = this.#words;
    const { moment, tape } = this.#player;
    const { title, lines } = moment.card;
    const who = (line: Line): string => t(line["by"] ? "ranges.client" : "ranges.reader", line);
    // The server leaves out zeros.
    const text = (line: Line): string =>
      t(`ranges.card.${line.says}` as Key, { have: 0, amount: 0, who: who(line), ...line });
    const look = ({ says }: Line): string => Object.keys(looks).find((name) => looks[name]?.test(says)) ?? "";
    const conditions = this.#conditions;
    // In an experiment's run, it wasn't the visitor who crashed the servers.
    const earlier = lines.slice(0, -1).filter(({ says }) => conditions.length === 0 || says !== "crash");
    return {
      title: text(title),
      tone: /[sS]topped|stuck|wrongTotal|noReply/.test(title.says) ? "bad" : undefined,
      body: html`${storyLines([...conditions.map((text) => ({ text })), ...earlier.map((line) => ({ text: text(line), look: look(line) }))])}
        <p class="point">${this.#verdict()} ${lines.slice(-1).map(text)}</p>
        ${tape.run.actions.length === 0 ? html`<p class="hint">${t("ranges.hint")}</p>` : nothing}`,
    };
  }

  #verdict(): TemplateResult | undefined {
    const { t } = this.#words;
    const prediction = this.#prediction;
    const outcome = prediction && outcomeOf(prediction, this.#player.tape.run, this.#player.moment);
    if (!prediction || !outcome) return undefined;
    const isRight = outcome === prediction.outcome;
    const choice = t(`ranges.predict.${prediction.outcome}`);
    return html`<b data-right=${isRight}>${t(isRight ? "ranges.predict.right" : "ranges.predict.wrong", { choice })}</b>`;
  }

  /** The buttons, with the main one first. `step` is the tour's current step, or -1 outside the tour. */
  #moves(step: number, setUp: () => void): TemplateResult[] {
    const { t } = this.#words;
    const { tape, taken, playing, loading } = this.#player;
    const next = step < 0 ? undefined : this.#tour[step + 1];
    const moves = this.#freeMoves(next);
    // The main button is highlighted only after the current move has played.
    const look = playing || loading ? "" : "main";
    const isPausedBeforeAction = !playing && taken.length < tape.run.actions.length;
    if (isPausedBeforeAction) {
      const label = t(this.#setup(step) ? (`ranges.tour.${this.#tour[step]?.move}` as Key) : "ranges.release");
      moves.unshift(button({ label, press: () => this.#player.toggle() }, look));
    } else if (next) {
      moves.unshift(this.#nextStepButton(step, next, look));
    } else if (step >= 0) {
      return this.#endOfTour(setUp, look);
    }
    return moves.slice(0, 4);
  }

  /** The moves that fit this moment, except the one that the tour's next step makes. */
  #freeMoves(next: Step | undefined): TemplateResult[] {
    const player = this.#player;
    const { moment, tape, taken } = player;
    const { at: _, ...planned } = next?.run.actions.at(-1) ?? {};
    const key = tape.names[moment.card.focus]?.[0] ?? "";
    const value = String(taken.filter((action) => action.do === "write").length + 1);
    return cardMoves(moment, key, value, this.#words)
      .filter(({ action }) => !same(action, planned) && !(action.do === "write" && next?.move === "write"))
      .map(({ label, action }) => {
        const act = (): Promise<void> => player.act(action);
        return button({ label, press: action.do === "crashClient" ? () => this.#ask(player.now, act) : act });
      });
  }

  #nextStepButton(step: number, next: Step, look: string): TemplateResult {
    const label = this.#words.t(`ranges.tour.${next.move}${next.setup ? ".setup" : ""}` as Key);
    const open = (): Promise<void> => this.#open(step + 1);
    const pause = this.#tour[step]?.pause ?? this.#player.now;
    const press = next.move === "crashClient" ? () => this.#ask(pause, open) : open;
    return button({ label, press }, look);
  }

  #endOfTour(setUp: () => void, look: string): TemplateResult[] {
    const { t } = this.#words;
    const href = address(`/experiments/stopped-ranges?lang=${document.documentElement.lang.slice(0, 2)}`);
    return [
      button({ label: t("ranges.own"), press: setUp }, look),
      html`<a class="press" href=${href} target="_blank">${t("ranges.experiment")}</a>`,
    ];
  }

  /** Asks for a prediction at time `now`. Answering it calls `crash`. */
  #ask(now: number, crash: () => Promise<void>): void {
    this.#question = { tape: this.#player.tape, now, crash };
    this.#player.seek(now);
  }

  #answers(): TemplateResult[] {
    const answer = async (outcome: Outcome): Promise<void> => {
      await this.#question?.crash();
      if (this.isAsking) return; // the server didn't reply
      this.#question = undefined;
      this.#prediction = { outcome, run: this.#player.tape.run };
    };
    return outcomes.map((outcome) =>
      button({ label: this.#words.t(`ranges.predict.${outcome}`), press: () => answer(outcome) }),
    );
  }

  async #open(index: number): Promise<void> {
    const step = this.#tour[index];
    if (step?.setup && index === this.#lastStep + 1) await this.#player.prepare(step.run, step.pause);
    else if (step) await this.#player.show(step.run, step.pause);
  }
}
