// pg-links: the links of the selected server, each to be cut both ways, one way, or healed. A digit
// does to the link of that server what its first possible button does.

import { html } from "lit-html";
import type { TemplateResult } from "lit-html";

import { linkState } from "../../run/links";
import type { Command, ServerName } from "../../wire/protocol";
import { linkText } from "../../words/link-text";
import type { Model } from "../model";
import { Dialog } from "./dialog";

export class LinksDialog extends Dialog {
  connectedCallback(): void {
    this.addEventListener("keydown", (event) => this.#digit(event));
  }

  protected override heading({ selected, words }: Model): string {
    return words.t("ui.links.title", { server: selected });
  }

  protected override content(model: Model): TemplateResult {
    const { state, selected, words } = model;
    const others = state.servers.map((s) => s.server).filter((name) => name !== selected);
    return html`
      <p class="hint keyboard">${words.t("ui.links.hint")}</p>
      <ul class="links-of">
        ${others.map((other, i) => this.#row(selected, other, i === 0, model))}
      </ul>
    `;
  }

  #row(server: ServerName, other: ServerName, first: boolean, model: Model): TemplateResult {
    const { words } = model;
    const { t } = words;
    const link = linkState(model.state.cuts, server, other);
    const ends = { from: server, to: other };
    const back = { from: other, to: server };
    return html`
      <li data-link-to=${other}>
        <kbd aria-hidden="true">${other.slice(1)}</kbd>
        <span class="ends">${server} – ${other}</span><span class="hint">${linkText(model.state, server, other, words)}</span>
        <span class="row">
          ${this.act(t("ui.links.cut"), { do: "cut", ...ends, both: true }, model, { first: first && link !== "both" })}
          ${this.act(t("ui.links.cutOneWay", ends), { do: "cut", ...ends }, model)}
          ${this.act(t("ui.links.cutOneWay", back), { do: "cut", ...back }, model)}
          ${this.act(t("ui.links.heal"), { do: "heal", ...ends }, model, { first: first && link === "both" })}
        </span>
      </li>
    `;
  }

  /** What was done to a link is seen on the stage. */
  protected override do(command: Command): boolean {
    const given = super.do(command);
    if (given) this.close();
    return given;
  }

  #digit(event: KeyboardEvent): void {
    const { model } = this;
    if (model === undefined || !/^[1-9]$/.test(event.key)) return;
    const from = model.selected;
    const to = `S${event.key}`;
    if (to === from || !model.state.servers.some((s) => s.server === to)) return;
    event.preventDefault();
    const open = linkState(model.state.cuts, from, to) === "open";
    this.do(open ? { do: "cut", from, to, both: true } : { do: "heal", from, to });
  }
}
