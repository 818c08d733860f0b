// pg-legend: which RPC each of the ring's short words stands for. It's offered next to the Events or State panel.

import { html, nothing, type TemplateResult } from "lit-html";

import type { Translator } from "../../words/i18n";
import type { Model } from "../model";
import { pill } from "../picture/message";
import type { Glyph } from "../shared/glyph";
import { View } from "../view";
import { lookOf } from "./message-label";

export class Legend extends View {
  protected override inputs(model: Model): readonly unknown[] {
    return [model.detailed, model.scene, model.state.algorithm, model.words];
  }

  protected override view(model: Model): TemplateResult | typeof nothing {
    const { detailed, state, words } = model;
    // Other messages, and those of Multi-Paxos, are worded with their names.
    if (!detailed || model.scene || state.algorithm !== undefined) return nothing;
    const { t } = words;
    const examples: readonly (readonly [Glyph, string])[] = [
      ["requestVote", t("ui.says.vote")],
      ["voteGranted", t("ui.says.yes")],
      ["voteRefused", t("ui.says.no")],
      ["heartbeat", "♥"],
      ["entries", "x=1"],
      ["appendOk", t("ui.says.saved")],
      ["appendRefused", t("ui.label.refused")],
      ["clientRequest", "x=1"],
      ["clientOk", t("ui.label.ok")],
    ];
    const items = examples.map(([glyph, text]) => {
      const look = lookOf(glyph, text);
      return html`<li><svg class="message ${look.family}" viewBox="-50 -14 100 28" aria-hidden="true">${pill(look)}</svg>${glyphName(glyph, words)}</li>`;
    });
    return html`<details class="legend" @toggle=${() => this.drawn()}><summary>${t("ui.legend")}</summary><ul tabindex="0">${items}</ul></details>`;
  }

  protected override drawn(): void {
    this.parentElement?.toggleAttribute("data-legend", this.querySelector("[open]") !== null);
  }
}

/** glyphName says in words what a glyph stands for. */
function glyphName(glyph: Glyph, { t }: Translator): string {
  // An answer before a vote looks, and is called, like one to it.
  const name = glyph === "preVoteGranted" ? "voteGranted" : glyph === "preVoteRefused" ? "voteRefused" : glyph;
  return name === "other" ? "" : t(`ui.message.${name}`);
}
