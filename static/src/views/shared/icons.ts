// The page's few icons: strokes on a 20 by 20 grid, in the colour of the text around them.

import { html, svg } from "lit-html";
import type { TemplateResult } from "lit-html";

export function icon(shape: TemplateResult): TemplateResult {
  return html`<svg class="icon" viewBox="0 0 20 20" aria-hidden="true">${shape}</svg>`;
}

export const playIcon = icon(svg`<path class="solid" d="M6 3.6v12.8L16.6 10z" />`);
export const pauseIcon = icon(svg`<path d="M7 4.2v11.6M13 4.2v11.6" />`);
export const stepIcon = icon(svg`<path class="solid" d="M4.6 4.2v11.6L12.6 10z" /><path d="M15.4 4.2v11.6" />`);
export const backIcon = icon(svg`<path class="solid" d="M15.4 4.2v11.6L7.4 10z" /><path d="M4.6 4.2v11.6" />`);
export const closeIcon = icon(svg`<path d="M5.5 5.5l9 9M14.5 5.5l-9 9" />`);
export const undoIcon = icon(svg`<path d="M6.5 8.5h6a4 4 0 0 1 0 8H8M9.5 5l-3.5 3.5L9.5 12" />`);
