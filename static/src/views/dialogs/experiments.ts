// pg-experiments: six things to try next, and the way to all other actions.

import { html, nothing, type TemplateResult } from "lit-html";

import { experiments } from "../../commands/experiments";
import type { Intent } from "../../commands/intent";
import type { Action } from "../../commands/menus";
import type { Model } from "../model";
import { chip } from "../shared/button";
import { Dialog } from "./dialog";

export class ExperimentsDialog extends Dialog {
  protected override readonly called = "ui.try";

  protected override content(model: Model): TemplateResult {
    const all = (): void => this.#take({ kind: "dialog", dialog: "palette" });
    const repeat = (): void => this.#take({ kind: "dialog", dialog: "repeat" });
    return html`
      <div class="experiments">${experiments(model).map((action) => this.#card(action))}</div>
      <footer>
        ${chip({ label: model.words.t("ui.repeat"), look: "", press: repeat })}
        ${chip({ label: model.words.t("ui.try.all"), look: "", press: all })}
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
