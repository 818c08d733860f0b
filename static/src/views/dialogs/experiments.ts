// pg-experiments: on a phone all of the card's moves, six things to try next, and the ways to all other actions.

import { html, nothing, type TemplateResult } from "lit-html";
import type { Intent, Dialog as Name } from "../../commands/intent";
import { experiments } from "../../commands/menus/experiments";
import { type Action, offered } from "../../commands/menus/menus";
import { cardMoves } from "../../commands/menus/next-steps";
import type { Model } from "../model";
import { chip } from "../shared/button";
import { Dialog } from "./dialog";

export class ExperimentsDialog extends Dialog {
  protected override readonly called = "ui.next.more";

  protected override content(model: Model): TemplateResult {
    const { t } = model.words;
    const opens = (dialog: Name, label: string): Action => ({
      label,
      verb: dialog,
      why: undefined,
      intent: { kind: "dialog", dialog },
    });
    const others = offered(
      [
        opens("client", t("ui.client")),
        opens("partition", t("ui.partition")),
        { ...opens("repeat", t("ui.repeat")), what: t("ui.repeat.what") },
        opens("palette", t("ui.try.all")),
      ],
      model,
    );
    const { steps, suggestion } = cardMoves(model, model.story, model.viewpoint);
    const moves = suggestion && "intent" in suggestion ? [...steps, suggestion] : steps;
    return html`
      <div class="spare">
        ${moves.map(({ kind, label, why, intent }) => html`<button class="press" type="button" data-step=${kind} title=${why ?? nothing} aria-disabled=${why === undefined ? nothing : "true"} @click=${() => why === undefined && this.#take(intent)}>${label}</button>`)}
      </div>
      <div class="experiments">${experiments(model).map((action) => this.#card(action))}</div>
      <footer>
        ${others.map(({ label, what = "", intent }) => chip({ label, title: what, look: "", press: () => this.#take(intent) }))}
      </footer>
    `;
  }

  #card({ label, what, verb, why, intent }: Action): TemplateResult {
    return html`
      <button type="button" data-experiment=${verb} aria-disabled=${why === undefined ? nothing : "true"}
        @click=${() => why === undefined && this.#take(intent)}>
        <b>${label}</b><span class="hint">${why ?? what}</span>
      </button>
    `;
  }

  #take(intent: Intent): void {
    this.close();
    this.raise(intent);
  }
}
