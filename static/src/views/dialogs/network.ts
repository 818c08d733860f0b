// pg-network: how long messages take, and which share is lost, arrives twice or is overtaken; of the whole network,
// or of one directed link.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";

import type { Way } from "../../commands/intent";
import type { State } from "../../wire/protocol";
import type { Model } from "../model";
import { Dialog } from "./dialog";
import { entered, numberField } from "./fields";
import type { Wanted } from "./dialog";

/** The simulation's bounds, in ms. */
const shortestMs = 0.1;
const longestMs = 3_600_000;

export class NetworkDialog extends Dialog {
  #link: Way | undefined;

  protected override prepare({ link }: Wanted): void {
    this.#link = link;
  }

  protected override heading({ words: { t } }: Model): string {
    return this.#link === undefined ? t("ui.network.title") : t("ui.network.ofLink", this.#link);
  }

  protected override content(model: Model): TemplateResult {
    const { state, words: { t } } = model;
    const link = this.#link;
    const { latency, jitter, loss, duplicate, reorder } = valuesOf(link, state);
    return html`
      <p class="hint">${link === undefined ? t("ui.network.hint") : t("ui.network.hintLink")}</p>
      <div class="fields">
        ${numberField("latency", t("ui.network.latency"), latency / 1000, shortestMs, longestMs, "any", true)}
        ${numberField("jitter", t("ui.network.jitter"), jitter / 1000, 0, longestMs)}
        ${Object.entries({ loss, duplicate, reorder }).map(([name, share]) => numberField(name, t(`ui.network.${name as "loss"}`), Number((share * 100).toPrecision(6)), 0, 100))}
      </div>
      <footer>
        ${link === undefined ? nothing : this.act(t("ui.network.follow"), { do: "network", ...link }, model, { look: "", press: () => this.do({ do: "network", ...link }) && this.close() })}
        <button class="chip primary" type="submit">${t("ui.network.do")}</button>
      </footer>
    `;
  }

  protected override submit(form: FormData): void {
    const value = (name: string): number => Number(entered(form, name));
    this.raise({
      kind: "command",
      command: {
        do: "network",
        ...this.#link,
        latency: Math.round(value("latency") * 1000),
        jitter: Math.round(value("jitter") * 1000),
        loss: value("loss") / 100,
        duplicate: value("duplicate") / 100,
        reorder: value("reorder") / 100,
      },
    });
  }
}

/** valuesOf is what messages go by: a link's own values stand over the network's. */
function valuesOf(way: Way | undefined, { network, links }: State): State["network"] {
  return { ...network, ...links.find(({ from, to }) => from === way?.from && to === way.to) };
}
