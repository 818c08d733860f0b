// The bar of chapters on the playground's card, and the keys that move through chapters there and in the story player.

import { html, type TemplateResult } from "lit-html";

import type { Translator } from "../../words/i18n";

/** Presentation remotes send Page Up and Page Down. */
export const directions: Readonly<Record<string, 1 | -1>> = { ArrowRight: 1, PageDown: 1, ArrowLeft: -1, PageUp: -1 };

/** In a presentation, Space goes forward too, and Shift+Space goes back. */
export function directionOf({ key, shiftKey }: KeyboardEvent): 1 | -1 | undefined {
  return key === " " ? (shiftKey ? -1 : 1) : directions[key];
}

/** Clicking a chapter is a shortcut for the mouse. Back and Next reach every chapter too. */
export function progress(
  current: number,
  all: number,
  { t }: Translator,
  open: (index: number) => void,
): TemplateResult {
  const segment = (_: unknown, i: number): TemplateResult =>
    html`<i ?data-reached=${i <= current} @click=${() => open(i)}></i>`;
  return html`<div class="chapter-bar" role="img" aria-label=${t("ui.chapters.position", { chapter: Math.max(current, 0) + 1, all })}>
    ${Array.from({ length: all }, segment)}
  </div>`;
}
