// pg-narration: the card's headline and its story. A lesson, a trace and a moment that is studied in a panel have a caption
// about one event, with the rule that decided it. A screen reader hears the same: see announcements.ts.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";

import { raise } from "../../commands/intent";
import { isUntouched } from "../../run/situation";
import { address, here } from "../../wire/address";
import type { Translator } from "../../words/i18n";
import type { Sentence } from "../../words/narration";
import type { ToldLine } from "../../words/story";
import { cardTitle, storyLines } from "../card";
import type { Model } from "../model";
import { rove } from "../shared/roving-tabindex";
import type { Chapters } from "../story/chapters";
import { View } from "../view";

/** After this many ms of play, a lesson's caption says how things stand instead of what happened. */
const captionMs = 4_500;

/** Back and Next, on the pages that have them. Their script loads later. */
export const pager = (): Partial<Chapters> | null => document.querySelector<Chapters>("pg-chapters");

export class Narration extends View {
  /** A lesson's card has its own heading. */
  readonly #hasHeadline = this.closest(".card") !== null;

  protected override inputs(model: Model): readonly unknown[] {
    const caption = this.#caption(model);
    return [model.story, caption?.seq, caption?.text, this.#opening(model), model.marked, model.detailed, model.past.lineage];
  }

  #caption({ captioned, narration, toldFor, looking }: Model): Sentence | undefined {
    return captioned && (this.#hasHeadline || looking || toldFor < captionMs) ? narration : undefined;
  }

  /** The first screen can't wait for the story's script. */
  #opening({ state, story, words: { t } }: Model): string | undefined {
    if (!isUntouched(state) || story?.lines.length) return undefined;
    return t(this.#hasHeadline && state.servers.length > 1 ? "ui.story.first" : "ui.narration.start");
  }

  protected override view(model: Model): TemplateResult {
    const { state, story, words, sections, marked } = model;
    const { t } = words;
    const [caption, opening, lines] = [this.#caption(model), this.#opening(model), story?.lines ?? []];
    const title = story?.title ?? (opening ? t("ui.headline.untouched", { n: state.servers.length }) : "…");
    const sentence = caption?.text ?? opening ?? (this.#hasHeadline ? "" : title);
    // Only the latest text explains its terms, so that the story stays easy to read.
    const texts = [...lines.map(({ text }) => text), ...(sentence ? [sentence] : [])].map((text, i, all) => (i === all.length - 1 ? marked([text]) : text));
    const later = pager()?.laterLines?.(model) ?? [];
    const isOpen = this.hasAttribute("data-open");
    return html`
      ${this.#hasHeadline ? cardTitle(title) : nothing}
      <div class="narration" ?data-story=${lines.length > 0} ?data-detailed=${model.detailed && caption} @keydown=${rove}>
        ${lines.length === 0 ? nothing : storyLines(lines.map((line, i) => ({ look: line.look, text: this.#line(line, texts[i], words) })))}
        ${later.length === 0 ? nothing : storyLines(later.map((line) => ({ look: `${line.look} later`, text: this.#line(line, line.text, words) })))}
        ${sentence && html`<p class="sentence">${texts.at(-1)}</p>`}
        ${opening && pager() && here().startsWith("/s/") ? html`<a class="essay" href=${address("/intro")}>${t("ui.essay")}</a>` : nothing}
        ${lines.length + later.length < 2 ? nothing : html`<button class="words unfold" type="button" aria-expanded=${isOpen} @click=${() => this.#unfold()}>${t(isOpen ? "ui.story.fewer" : "ui.story.all", { n: lines.length + later.length })}</button>`}
        ${caption?.rule === undefined ? nothing : ruleText(caption.rule, t(model.detailed ? "ui.narration.rule" : "ui.narration.seeRule"), words, sections, caption.seq)}
      </div>
    `;
  }

  /** The whole line can be clicked, but only the arrow at its end is a button, because its terms are buttons too. */
  #line({ event }: ToldLine, text: unknown, words: Translator): TemplateResult {
    const press = ({ target }: Event): void => {
      if ((target as Element).closest(".explains")) return;
      if (this.querySelector("li")?.offsetHeight === 0) this.#unfold();
      else if (event && !pager()?.open?.(event.at)) this.raise({ kind: "look", at: event.at, seq: event.seq });
    };
    const at = Math.floor((event?.at ?? 0) / 1000) * 1000;
    return html`<span @click=${press}>${text}${event && html`<button class="when" type="button" aria-label=${words.t("ui.story.go", { at })}></button>`}</span>`;
  }

  #unfold(): void {
    this.toggleAttribute("data-open");
    this.again();
  }

  /** Shrinks a long text to fit the space reserved for it, so that nothing around it moves. A longer one scrolls. */
  protected override drawn(): void {
    const reserved = Number.parseFloat(getComputedStyle(this).minHeight);
    const text = this.lastElementChild as Element;
    for (const scale of [1, 0.9, 0.8]) {
      this.style.setProperty("--fit", String(scale));
      if (!((this.offsetHeight > reserved + 1 && !this.hasAttribute("data-open")) || text.scrollHeight > text.clientHeight)) break;
    }
    text.scrollTop = text.scrollHeight - text.clientHeight - (this.querySelector(".story + .story")?.clientHeight ?? 0);
  }
}

/** ruleText is a rule's name, and more to say of it if given, which opens all there is to know of the rule. */
export function ruleText(id: string, label: string, words: Translator, sections: Model["sections"], seq?: number, more = ""): TemplateResult | typeof nothing {
  const name = words.first([`rule.${id}.name`], {});
  if (name === undefined) return nothing;
  const section = sections[id];
  return html`<p class="rule"><button class="words" type="button" data-rule=${id} data-of=${seq ?? nothing} @click=${openRule}>${label}<span class="which"> ${name}${section === undefined ? "" : ` · ${section}`}${more === "" ? "" : ` · ${more}`}</span></button></p>`;
}

/** openRule opens the rule that what was clicked names, and the event, if it names one. */
export function openRule({ currentTarget }: Event): void {
  if (!(currentTarget instanceof HTMLElement)) return;
  const { rule = "", of } = currentTarget.dataset;
  raise(currentTarget, { kind: "dialog", dialog: "rule", rule, ...(of === undefined ? {} : { event: Number(of) }) });
}
