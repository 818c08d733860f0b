// The ways to share a run. Embed is a dialog of its own, with the same row at its top.

import { html, type TemplateResult } from "lit-html";

import type { Model } from "../model";
import { noteTabChange } from "./way-back";

const names = { story: "ui.share.story", link: "ui.share.link", embed: "ui.embed", export: "ui.share.export" } as const;

export type Tab = keyof typeof names;

/** In a lesson, the first tab shares the lesson. */
export function tabs(current: Tab, { words: { t }, lesson }: Model, choose: (tab: Tab) => void): TemplateResult {
  const press = (tab: Tab): void => {
    if (tab === current) return;
    noteTabChange(current, tab);
    choose(tab);
  };
  const button = (tab: Tab): TemplateResult =>
    html`<button class="press" type="button" data-act=${tab} aria-pressed=${tab === current} ?autofocus=${tab === current}
      @click=${() => press(tab)}>${t(tab === "story" && lesson ? "ui.share.lesson" : names[tab])}</button>`;
  return html`<div class="share-tabs">${(["story", "link", "embed", "export"] as const).map(button)}</div>`;
}
