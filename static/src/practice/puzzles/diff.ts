// A change to a handler. Each line starts with a space, a minus or a plus.

import { html, type TemplateResult } from "lit-html";

import type { Translator } from "../../words/i18n";

export function diff(code: readonly string[], { t }: Translator): TemplateResult {
  const line = (text: string): TemplateResult => {
    if (text.startsWith("-"))
      return html`<del><span class="unseen">${t("ui.practice.break.removed")}</span>${text}</del>`;
    if (text.startsWith("+"))
      return html`<ins><span class="unseen">${t("ui.practice.break.added")}</span>${text}</ins>`;
    return html`<span>${text}</span>`;
  };
  return html`<code class="handler-diff">${code.map(line)}</code>`;
}
