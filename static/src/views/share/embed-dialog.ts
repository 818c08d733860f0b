// pg-embed: the code that embeds this run in a page, and a preview of the result.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";

import { copy } from "../../browser/clipboard";
import { download } from "../../browser/download-url";
import { address, isExported } from "../../wire/address";
import type { Read } from "../../wire/request";
import { filePreviewFragment, pageLanguage, textIn } from "../../wire/story";
import { Dialog } from "../dialogs/dialog";
import type { Wanted } from "../dialogs/dialog";
import type { Model } from "../model";
import { canOpen, linkPath, momentOf, parseLink } from "./links";
import type { MomentLink } from "./links";
import { reachNote } from "./reach-note";
import { draft, loadRun, published } from "./shared-story";
import { figureFile, snippet, srcOf, stillOf, targets } from "./snippets";
import type { Embedded, Target } from "./snippets";
import { tabs } from "./tabs";
import { fetch } from "../../wire/fetch";
import { sessionUrl } from "../../wire/request";

const whats = ["lesson", "story", "moment", "cluster", "live"] as const;

const languages = { en: "English", zh: "中文" } as const;

type Choices = {
  readonly what: (typeof whats)[number];
  readonly target: Target;
  readonly controls: "all" | "play" | "none";
  readonly lang: "auto" | keyof typeof languages;
  readonly theme: "auto" | "light" | "dark";
};

export class EmbedDialog extends Dialog {
  protected override readonly called = "ui.share";
  #read: Read = async () => undefined;
  #link: MomentLink | undefined;
  #story: string | undefined;
  #chosen: Choices = { what: "cluster", target: "html", controls: "all", lang: "auto", theme: "auto" };
  #done = "";
  /** Counts the requests for a link, because only the last one is about the moment shown. */
  #asked = 0;

  protected override prepare(_wanted: Wanted, read: Read): void {
    this.#read = read;
    this.#done = "";
    this.#chosen = { ...this.#chosen, what: this.model?.lesson === undefined ? "story" : "lesson" };
    this.#link = this.#story = undefined;
    void this.#ask();
  }

  protected override content(model: Model): TemplateResult {
    const isWaiting = this.#chosen.what === "story" && this.#story === undefined;
    if (!isWaiting && !this.#targets(model).includes(this.#chosen.target)) this.#chosen = { ...this.#chosen, target: "html" };
    if (hasOneLanguage(this.#chosen.target) && this.#chosen.lang === "auto") this.#chosen = { ...this.#chosen, lang: pageLanguage() };
    return html`
      ${tabs("embed", model.words, (tab) => {
        this.close();
        if (tab !== "embed") this.raise({ kind: "dialog", dialog: "share", tab });
      })}
      ${isWaiting ? html`<p role="status">${model.words.t("ui.share.asking")}</p>` : html`<div class="embedding"><div>${this.#choices(model)}</div>${this.#preview(model)}</div>`}
    `;
  }

  #targets(model: Model): readonly Target[] {
    return targets.filter((one) => (one === "file" ? this.#chosen.what === "story" : one !== "markdown" || stillOf(this.#embedded(model)) !== undefined));
  }

  #fileButton({ words: { t } }: Model): TemplateResult {
    return html`<button class="chip small" type="button" @click=${() => void this.#saveFile(t)}>${t("ui.share.figure.download")}</button>`;
  }

  /** Also switches to the code that embeds the file. */
  async #saveFile(t: Model["words"]["t"]): Promise<void> {
    const { lang, theme } = this.#chosen;
    const result = await download(address(`/api/story/figure.html?story=${this.#story}&lang=${lang === "auto" ? pageLanguage() : lang}&theme=${theme}`), figureFile);
    if (result === "saved") this.#chosen = { ...this.#chosen, what: "story", target: "file" };
    this.#done = result === "saved" ? "" : t(result === "overBudget" ? "ui.share.overBudget" : "ui.share.notDownloaded");
    this.again();
    this.querySelector<HTMLElement>("[data-copy]")?.focus();
  }

  /** Each URL gets a new frame, because navigating a frame would add to the browser's history. */
  #preview(model: Model): unknown {
    const [it, title] = [this.#embedded(model), model.words.t("ui.embed.preview")];
    // Without a choice, show the preview in this page's language.
    const shown = { ...it, options: { lang: document.documentElement.lang.slice(0, 2), ...it.options } };
    if (this.#chosen.target === "markdown") return html`<img class="preview" src=${stillOf(shown)} alt=${title} />`;
    const src = srcOf(shown) + (this.#chosen.target === "file" ? filePreviewFragment : "");
    return keyed(src, html`<iframe class="preview" src=${src} title=${title} height=${it.height}></iframe>`);
  }

  #choices(model: Model): TemplateResult {
    const { t, first } = model.words;
    const { what: content, target } = this.#chosen;
    const offered = whats.filter((what) => (what === "lesson" ? model.lesson !== undefined : what === "moment" ? canOpen(this.#link, model) : what === "cluster" || (what === "story" ? this.#story : this.#link?.viewUrl) !== undefined));
    const hint = first([`ui.embed.hint.${target}`], {});
    return html`
      ${target === "file" ? nothing : reachNote(location.origin, model.words, content === "story" ? this.#fileButton(model) : content === "live" ? null : "site")}
      <div class="fields">
        ${this.#pick("what", t("ui.share.what"), offered, (one) => t(`ui.embed.what.${one}`))}
        ${this.#pick("target", t("ui.embed.for"), this.#targets(model), (one) => t(`ui.embed.for.${one}`))}
        ${this.#chosen.what === "story" ? nothing : this.#pick("controls", t("ui.embed.controls"), ["all", "play", "none"], (one) => t(`ui.embed.controls.${one}`))}
        ${this.#pick("lang", t("ui.language"), hasOneLanguage(target) ? ["en", "zh"] : ["auto", "en", "zh"], (one) => (one === "auto" ? t("ui.embed.auto") : languages[one]))}
        ${this.#pick("theme", t("ui.theme"), ["auto", "light", "dark"], (one) => t(one === "auto" ? "ui.embed.auto" : `ui.share.${one}`))}
      </div>
      ${target === "file" ? this.#fileButton(model) : nothing}
      <textarea class="snippet" name="snippet" readonly rows="3" spellcheck="false" aria-label=${t("ui.embed.snippet")} .value=${snippet(target, this.#embedded(model))}></textarea>
      <button class="press main" type="button" data-copy="snippet" @click=${() => void this.#copy(t)}>${t("ui.embed.copy")}</button>
      ${hint === undefined ? nothing : html`<p class="hint">${hint}</p>`}
      <p class="done" role="status">${this.#done}</p>
    `;
  }

  #embedded({ state, lesson, course, words: { t } }: Model): Embedded {
    const { what, target: _, ...chosen } = this.#chosen;
    const look = Object.fromEntries(Object.entries(chosen).filter(([, value]) => value !== "all" && value !== "auto"));
    const common = { origin: location.origin + address(""), height: 600, title: t("ui.title"), options: look };
    switch (what) {
      case "lesson":
        return { ...common, path: `/embed/${lesson?.name ?? ""}`, title: lesson?.title ?? common.title, options: { ...(course === undefined ? {} : { step: course.step }), ...look } };
      case "story": {
        const { controls: _controls, ...rest } = look;
        return { ...common, path: "/embed", title: textIn(draft.choices.title, pageLanguage()) || common.title, options: { story: this.#story ?? "", ...rest } };
      }
      case "cluster":
        return { ...common, path: "/embed", options: { servers: String(state.founders.length), seed: String(state.seed), ...look } };
      case "moment":
        return { ...common, path: "/embed", options: { scenario: scenarioIn(this.#link?.url ?? ""), ...look } };
      case "live":
        return { ...common, path: `/embed/v/${this.#link?.viewUrl?.split("/").at(-1) ?? ""}` };
    }
  }

  #pick<K extends keyof Choices>(name: K, label: string, values: readonly Choices[K][], said: (value: Choices[K]) => string): TemplateResult {
    return this.pick(name, label, values, this.#chosen[name], said, (value) => {
      this.#chosen = { ...this.#chosen, [name]: value };
      this.#done = "";
    });
  }

  /** A moment that is too long for an address is kept by the server. */
  async #ask(): Promise<void> {
    const asked = ++this.#asked;
    let link = parseLink(await this.#read(linkPath(momentOf(this.model))));
    if (link !== undefined && link.url === undefined) {
      const answer = await fetch(`${sessionUrl(this.model?.stream)}/${linkPath(link.at)}`, { method: "POST" }).then((response) => (response.ok ? response.text() : undefined), () => undefined);
      link = parseLink(answer);
    }
    const story = this.model && (await loadRun(this.model, this.#read)) ? (await published(this.model.words)).story : undefined;
    if (asked !== this.#asked) return;
    [this.#link, this.#story] = [link, story];
    if (story === undefined && this.#chosen.what === "story") {
      this.#chosen = { ...this.#chosen, what: canOpen(link, this.model) ? "moment" : "cluster" };
      this.#done = this.model?.words.t("ui.share.story.failed") ?? "";
    }
    this.again();
  }

  async #copy(t: Model["words"]["t"]): Promise<void> {
    const field = this.querySelector<HTMLTextAreaElement>("textarea");
    this.#done = t((await copy(field?.value ?? "", field)) ? "ui.share.copied" : "ui.share.selected");
    this.again();
  }
}

/** Only a server can match a figure or an image to the reader's language. */
function hasOneLanguage(target: Target): boolean {
  return target === "file" || (target === "markdown" && isExported());
}

/** scenarioIn is what an embed's address takes of a link to a moment. */
function scenarioIn(url: string): string {
  return url.split("#")[1] ?? url.split("/m/")[1] ?? "";
}
