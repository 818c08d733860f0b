// pg-rules: the rules that can be broken, each with its switch.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";
import { live } from "lit-html/directives/live.js";

import { whyNot } from "../../commands/obstacles";
import type { Command } from "../../wire/protocol";
import { type Rule, rulesOf } from "../../words/rule-search";
import { hasSwitch } from "../../words/rules";
import { Dialog } from "../dialogs/dialog";
import type { Model } from "../model";
import { openRule } from "../notices/narration";
import { rove } from "../shared/roving-tabindex";
import { last } from "../view";

export class RulesDialog extends Dialog {
  protected override readonly called = "ui.rules.title";
  #sought = "";
  /** Broken when the list was last made: a rule does not jump away under who switches it. */
  #onTop: readonly string[] = [];
  /** The terms in what the rules say; found anew only when other rules are listed, since the list is drawn whenever something happens. */
  readonly #marks = last((marked: Model["marked"], ...texts: readonly string[]) => marked(texts));

  protected override prepare(): void {
    this.#seek("");
  }

  protected override content(model: Model): TemplateResult {
    const { sections, words } = model;
    const { t } = words;
    const broken = [...this.#onTop, ...model.state.broken];
    const rules = rulesOf(sections, this.#sought, this.#onTop, words).filter(({ rule }) => hasSwitch(rule, broken));
    const marks = this.#marks(model.marked, ...rules.flatMap(({ text, without }) => [text, without]));
    return html`
      <p class="hint">${t("ui.rules.switchOff")} ${t("ui.rules.hint")}</p>
      <input class="search" type="search" autofocus spellcheck="false" aria-label=${t("ui.rules.search")} placeholder=${t("ui.rules.search")}
        .value=${live(this.#sought)} @input=${(event: InputEvent) => this.#typed(event)} />
      ${rules.length === 0 ? html`<p>${t("ui.rules.none")}</p>` : html`<ul class="rules" @keydown=${rove}>${rules.map((rule, i) => this.#row(rule, marks.slice(2 * i, 2 * i + 2), model))}</ul>`}
    `;
  }

  #row({ rule, name, section }: Rule, [text, without]: readonly unknown[], model: Model): TemplateResult {
    return html`
      <li data-rule=${rule} data-broken=${String(model.state.broken.includes(rule))}>
        <span><button class="words" type="button" data-rule=${rule} @click=${openRule}><b>${name}</b></button> <span class="hint">${section}</span></span>
        ${ruleSwitch(rule, name, model, (command) => this.do(command))}
        <span class="what">${text}</span>
        <span class="what hint"><b>${model.words.t("ui.rules.ifBroken")}</b>${without}</span>
      </li>
    `;
  }

  #typed({ target }: InputEvent): void {
    if (target instanceof HTMLInputElement) this.#seek(target.value);
    this.again();
  }

  #seek(sought: string): void {
    this.#sought = sought;
    this.#onTop = this.model?.state.broken ?? [];
  }
}

/** ruleSwitch is on while the servers follow the rule. */
export function ruleSwitch(rule: string, name: string, model: Model, turn: (command: Command) => void): TemplateResult | typeof nothing {
  const { t } = model.words;
  if (!hasSwitch(rule, model.state.broken)) return nothing;
  const broken = model.state.broken.includes(rule);
  const command = { do: broken ? "mend" : "break", rule } as const;
  const why = whyNot(command, model);
  return html`
    <label class="switch" data-broken=${String(broken)} title=${why ?? nothing}>
      <span>${t(broken ? "ui.rules.broken" : "ui.rules.kept")}</span>
      <input type="checkbox" role="switch" aria-label=${t("ui.rules.follow", { rule: name })} aria-disabled=${why === undefined ? nothing : "true"}
        .checked=${live(!broken)} @change=${() => turn(command)} />
    </label>
  `;
}
