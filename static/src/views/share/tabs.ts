// The ways to share a run. Embed is a dialog of its own, with the same row at its top.

import { html, type TemplateResult } from "lit-html";

import type { Translator } from "../../words/i18n";
import { noteTabChange } from "./way-back";

const names = { story: "ui.share.story", link: "ui.share.link", embed: "ui.embed", export: "ui.share.export" } as const;

export type Tab = keyof typeof names;

export function tabs(current: Tab, { t }: Translator, choose: (tab: Tab) => void): TemplateResult {
  const press = (tab: Tab): void => {
    if (tab === current) return;
    noteTabChange(current, tab);
    choose(tab);
  };
  const button = (tab: Tab): TemplateResult =>
    html`<button class="press" type="button" data-act=${tab} aria-pressed=${tab === current} ?autofocus=${tab === current}
      @click=${() => press(tab)}>${t(names[tab])}</button>`;
  return html`<div class="share-tabs">${(["story", "link", "embed", "export"] as const).map(button)}</div>`;
}
