// pg-ask: the card's link to the details. Once offered, it stays until the next action.

import { html, nothing, type TemplateResult } from "lit-html";

import { fittingQuestion } from "../../commands/questions/fitting-question";
import type { Question } from "../../commands/questions/question";
import type { Micros } from "../../wire/protocol";
import type { Model } from "../model";
import { View } from "../view";

/** A question, and the moment whose story offered it. `chapter` identifies the action before that moment. */
type Offer = { readonly question: Question; readonly chapter: string; readonly at: Micros; readonly seq: number };

export class Ask extends View {
  #offer: Offer | undefined;

  protected override inputs({ story, words, travel }: Model): readonly unknown[] {
    return [story, words, travel.branch];
  }

  protected override view({ story, words, only, travel, state, seq }: Model): TemplateResult | typeof nothing {
    // Only the simulator can answer, so another program's run has no questions.
    if (story === undefined || only !== undefined) return nothing;
    const question = fittingQuestion(story.facts);
    const chapter = `${travel.branch} ${story.facts.acted}`;
    if (question) this.#offer = { question, chapter, at: state.now, seq };
    const offer = this.#offer;
    if (offer?.chapter !== chapter || offer.seq > seq) return nothing;
    const ask = (): void => {
      if (question === undefined) this.#visit(offer);
      this.raise({ kind: "dialog", dialog: "why", question: offer.question });
    };
    return html`<button class="press plain" type="button" data-ask=${offer.question.ask} @click=${ask}>${words.t("ui.whyNot")}</button>`;
  }

  /** An answer points into the picture, so the picture shows the question's moment until the answer is closed. */
  #visit({ at, seq }: Offer): void {
    const { playing, looking, shown, travel } = this.model ?? {};
    const comeBack = (): void => {
      // A link in the answer, Play or an action may have led elsewhere.
      const now = this.model;
      if (!now?.looking || now.shown !== at || now.travel.branch !== travel?.branch) return;
      this.raise(looking && shown !== undefined ? { kind: "look", at: shown } : { kind: "now" });
      if (playing) this.raise({ kind: "autoplay", do: "play" });
    };
    // The model of the next frame includes what the closing click did.
    const afterClose = (): void => void requestAnimationFrame(() => requestAnimationFrame(comeBack));
    document.querySelector("pg-why")?.addEventListener("close", afterClose, { capture: true, once: true });
    this.raise({ kind: "look", at, seq });
  }
}
