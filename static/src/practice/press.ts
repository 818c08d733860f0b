import type { TemplateResult } from "lit-html";
import { html, nothing } from "lit-html";

/** A button. A disabled one stays focusable, so that a screen reader finds it. */
export function press(label: string, action: () => void, look = "", disabled = false): TemplateResult {
  return html`<button class="press ${look}" type="button" aria-disabled=${disabled ? "true" : nothing}
    @click=${() => disabled || action()}>${label}</button>`;
}
