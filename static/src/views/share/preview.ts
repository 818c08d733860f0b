// The previews of Share's tabs.

import { html, type TemplateResult } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";

import { failureOf } from "../../browser/download";
import { fetch } from "../../wire/fetch";
import type { Translator } from "../../words/i18n";

/** Loads a value once its key has stopped changing, as it does while a slider moves. */
export class Latest<T> {
  key = "";
  /** While `isStale`, it belongs to an earlier key. */
  value: T | undefined;
  isStale = false;

  want(key: string, load: () => Promise<T>, redraw: () => void): void {
    if (key === this.key) return;
    [this.key, this.isStale] = [key, true];
    setTimeout(async () => {
      const value = key === this.key ? await load() : undefined;
      if (key !== this.key || value === undefined) return;
      [this.value, this.isStale] = [value, false];
      redraw();
    }, 150);
  }
}

/** Shows an image, or the start of a text. It fetches them, because an exported site's engine answers only scripts. */
export type FilePreview = (url: string | undefined) => unknown;

export function filePreview({ t }: Translator, redraw: () => void): FilePreview {
  const file = new Latest<TemplateResult>();
  const load = async (url: string): Promise<TemplateResult> => {
    const response = await fetch(url, { cache: "no-store" }).catch(() => Response.error());
    if (!response.ok)
      return html`<p>${t(failureOf(response) === "overBudget" ? "ui.share.overBudget" : "ui.share.notDownloaded")}</p>`;
    const text = await response.text();
    return text.startsWith("<svg")
      ? html`<img src="data:image/svg+xml;charset=utf-8,${encodeURIComponent(text)}" alt=${t("ui.share.preview")} />`
      : html`<pre tabindex="0">${text.slice(0, 4000)}</pre>`;
  };
  return (url) => {
    if (url) file.want(url, () => load(url), redraw);
    return url && html`<div data-file=${url} aria-busy=${file.isStale}>${file.value}</div>`;
  };
}

/** Each URL gets a new frame, because navigating a frame would add to the browser's history. */
export function pagePreview(src: string | undefined, { t }: Translator): unknown {
  return src && keyed(src, html`<iframe src=${src} title=${t("ui.share.preview")}></iframe>`);
}

/** A preview has the page's theme. */
export function pageTheme(): "light" | "dark" {
  const { theme } = document.documentElement.dataset;
  const isDark = theme === "dark" || (theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
  return isDark ? "dark" : "light";
}
