// pg-views: whether the stage shows the picture or the tables that say the same, remembered in this browser.

import { html } from "lit-html";
import type { TemplateResult } from "lit-html";

import { recall, remember } from "../../browser/storage";
import { intentEvent } from "../../commands/intent";
import type { Intent } from "../../commands/intent";
import type { Model } from "../model";
import { View } from "../view";

const place = "view";

export class ViewSwitch extends View {
  #table = recall(place) === "table";

  connectedCallback(): void {
    document.addEventListener(intentEvent, (event) => {
      if (event instanceof CustomEvent && (event.detail as Intent).kind === "view") this.#turn();
    });
  }

  protected override view({ words: { t } }: Model): TemplateResult {
    const label = t(this.#table ? "ui.view.picture" : "ui.view.table");
    return html`
      <button class="item" type="button" title=${t(this.#table ? "ui.view.picture.what" : "ui.view.table.what")} @click=${() => this.raise({ kind: "view" })}>
        ${label}
      </button>
    `;
  }

  protected override drawn(): void {
    const [ring, table] = [document.querySelector<HTMLElement>("pg-ring"), document.querySelector<HTMLElement>("pg-table")];
    if (ring === null || table === null || ring.hidden === this.#table) return;
    [ring.hidden, table.hidden] = [this.#table, !this.#table];
    ring.parentElement?.toggleAttribute("hidden", this.#table);
  }

  #turn(): void {
    this.#table = !this.#table;
    remember(place, this.#table ? "table" : "picture");
    this.again();
  }
}
