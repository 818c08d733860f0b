// The card: what the latest action has led to, the tour's next move, and other moves.

import { html, nothing, type TemplateResult } from "lit-html";

import { button, card, storyLines } from "../views/card";
import { progress } from "../views/story/progress";
import { address } from "../wire/address";
import type { Key, Translator } from "../words/i18n";
import type { Line, Step } from "./api";
import { cardMoves } from "./moves";
import { type Player, same } from "./player";

const looks: Readonly<Record<string, RegExp>> = {
  fault: /^(crash|cut|minority|noRepair|guessed|blocked)/,
  recovery: /^(restart|heal|add|resumed|repair)/,
  leader: /^(stored|raced)/,
  client: /^(locked|unlocked|found|resolved|private|balance$)/,
};

export class Card {
  readonly #player: Player;
  readonly #tour: readonly Step[];
  readonly #words: Translator;
  /** The step of the tour that was shown last, or -1. */
  #reached: number;

  constructor(player: Player, tour: readonly Step[], words: Translator) {
    this.#player = player;
    this.#tour = tour;
    this.#words = words;
    // After a reload, the run itself shows where the reader left the tour.
    const { run } = player.tape;
    this.#reached = tour
      .map((step) => same(step.run, { ...run, actions: run.actions.slice(0, step.run.actions.length) }))
      .lastIndexOf(true);
  }

  view(ringLink: string, more: () => void, setUp: () => void): TemplateResult {
    const { t } = this.#words;
    const { moment, tape } = this.#player;
    const { title, lines = [], focus } = moment.card;
    const step = this.#tour.findIndex(({ run }) => same(run, tape.run));
    if (step >= 0) this.#reached = step;
    const who = (line: Line): string => t(line["by"] ? "ranges.client" : "ranges.reader", line);
    // The server leaves out zeros.
    const text = (line: Line): string =>
      t(`ranges.card.${line.says}` as Key, { have: 0, amount: 0, who: who(line), ...line });
    const look = ({ says }: Line): string => Object.keys(looks).find((name) => looks[name]?.test(says)) ?? "";
    const resume = {
      label: t(this.#reached < 0 ? "ranges.tour.start" : "ranges.resumeTour"),
      press: () => this.#open(Math.max(this.#reached, 0)),
    };
    return card({
      label: t("ui.region.card"),
      title: text(title),
      tone: /stopped|stuck|wrongTotal|noReply/.test(title.says) ? "bad" : undefined,
      header: step >= 0 ? progress(step, this.#tour.length, this.#words, (index) => this.#open(index)) : nothing,
      body: html`<div class="lines" tabindex="0"><div>${storyLines(lines.map((line) => ({ text: text(line), look: look(line) })))}
        ${tape.run.actions.length === 0 ? html`<p class="hint">${t("ranges.hint")}</p>` : nothing}</div></div>`,
      footer: html`<pg-ask><a class="press plain" href=${ringLink} target="_blank" rel="nofollow">${t("ranges.ring", { range: tape.names[focus] })}</a></pg-ask>
        <pg-next>
          <div class="moves" role="group" aria-label=${t("ui.next")}>${this.#moves(step, setUp)}</div>
          ${button({ label: t("ui.next.more"), press: more }, "plain")}${step < 0 ? button(resume, "plain") : nothing}
        </pg-next>`,
    });
  }

  #moves(step: number, setUp: () => void): TemplateResult[] {
    const { t } = this.#words;
    const player = this.#player;
    const { moment, tape, taken } = player;
    const next = step < 0 ? undefined : this.#tour[step + 1];
    const label = next && t(`ranges.tour.${next.move}` as Key);
    const { at: _, ...planned } = next?.run.actions[tape.run.actions.length] ?? {};
    const value = String(taken.filter((action) => action.do === "write").length + 1);
    const moves = cardMoves(moment, tape.names[moment.card.focus]?.[0] ?? "", value, this.#words)
      .filter(({ action }) => !same(action, planned))
      .map(({ label, action }) => button({ label, press: () => player.act(action) }));
    // The next move lights up once this one has played.
    const look = player.playing || player.loading ? "" : "main";
    if (label) moves.unshift(button({ label, press: () => this.#open(step + 1) }, look));
    else if (step >= 0) {
      const href = address(`/experiments/stopped-ranges?lang=${document.documentElement.lang.slice(0, 2)}`);
      return [
        button({ label: t("ranges.own"), press: setUp }, look),
        html`<a class="press" href=${href} target="_blank">${t("ranges.experiment")}</a>`,
      ];
    }
    return moves.slice(0, 4);
  }

  #open(index: number): void {
    const step = this.#tour[index];
    if (step) void this.#player.show(step.run, step.pause);
  }
}
