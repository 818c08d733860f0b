// pg-embed: the code that embeds this run in a page, and a preview of the result.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";

import { copy } from "../../browser/clipboard";
import { download } from "../../browser/download-url";
import { recall, remember } from "../../browser/storage";
import { address, isExported } from "../../wire/address";
import type { Read } from "../../wire/request";
import { filePreviewFragment, type Published, pageLanguage, textIn } from "../../wire/story";
import { Dialog } from "../dialogs/dialog";
import type { Wanted } from "../dialogs/dialog";
import type { Model } from "../model";
import { canOpen, linkPath, momentOf, parseLink } from "./links";
import type { MomentLink } from "./links";
import { reachWarning } from "./reach";
import { reachNote } from "./reach-note";
import { draft, loadRun, published } from "./shared-story";
import { snippet, srcOf, stillOf, targets } from "./snippets";
import type { Embedded, Target } from "./snippets";
import { tabs } from "./tabs";
import { fetch } from "../../wire/fetch";
import { sessionUrl } from "../../wire/request";

const whats = ["lesson", "step", "story", "moment", "cluster", "live"] as const;

/** Where the author's exported site is, as seen from their page. */
const siteKey = "pg-site-folder";

const languages = { en: "English", zh: "中文" } as const;

type Choices = {
  readonly what: (typeof whats)[number];
  /** Undefined until the author chooses one. */
  readonly target?: Target;
  readonly controls: "all" | "play" | "none";
  readonly lang: "auto" | keyof typeof languages;
  readonly theme: "auto" | "light" | "dark";
};

export class EmbedDialog extends Dialog {
  protected override readonly called = "ui.share";
  #read: Read = async () => undefined;
  #link: MomentLink | undefined;
  #story: Published | undefined;
  #site = recall(siteKey) ?? "raft";
  #chosen: Choices = { what: "cluster", controls: "all", lang: "auto", theme: "auto" };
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
    return html`
      ${tabs("embed", model, (tab) => {
        this.close();
        if (tab !== "embed") this.raise({ kind: "dialog", dialog: "share", tab });
      })}
      ${isWaiting ? html`<p role="status">${model.words.t("ui.share.asking")}</p>` : html`<div class="embedding"><div>${this.#choices(model)}</div>${this.#preview(model)}</div>`}
    `;
  }

  #targets(model: Model): readonly Target[] {
    const it = this.#embedded(model, "html");
    const { what } = this.#chosen;
    // Only a server has live views, and the runs behind short links.
    const needsServer = what === "live" || /^[a-z2-7]{16}$/.test(it.options["story"] ?? it.options["scenario"] ?? "");
    const isOffered = { html: true, element: true, markdown: stillOf(it) !== undefined, file: what === "story", site: !needsServer };
    return targets.filter((one) => isOffered[one]);
  }

  /** Readers can't reach a private address, so what needs no server comes first there. */
  #target(model: Model): Target {
    const offered = this.#targets(model);
    const wishes = [this.#chosen.target, ...(reachWarning(location.origin) ? (["file", "site"] as const) : [])];
    return wishes.find((one) => one !== undefined && offered.includes(one)) ?? "html";
  }

  #language(target: Target): Choices["lang"] {
    return hasOneLanguage(target) && this.#chosen.lang === "auto" ? pageLanguage() : this.#chosen.lang;
  }

  #siteField({ words: { t } }: Model): TemplateResult {
    const typed = ({ target }: Event): void => {
      this.#site = (target as HTMLInputElement).value;
      remember(siteKey, this.#site);
      this.#done = "";
      this.again();
    };
    return html`<label><span>${t("ui.embed.site")}</span><input name="site" spellcheck="false" autocapitalize="off" .value=${this.#site} @input=${typed} /></label>`;
  }

  #fileButton({ words: { t } }: Model): TemplateResult {
    return html`<button class="chip small" type="button" @click=${() => void this.#saveFile(t)}>${t("ui.share.figure.download")}</button>`;
  }

  /** Also switches to the code that embeds the file. */
  async #saveFile(t: Model["words"]["t"]): Promise<void> {
    const { story, figure = "" } = this.#story ?? {};
    const result = await download(address(`/api/story/figure.html?story=${story}&lang=${this.#language("file")}&theme=${this.#chosen.theme}`), figure);
    if (result === "saved" && this.model && this.#target(this.model) !== "file") this.#chosen = { ...this.#chosen, target: "file" };
    this.#done = result === "saved" ? "" : t(result === "overBudget" ? "ui.share.overBudget" : "ui.share.notDownloaded");
    this.again();
    this.querySelector<HTMLElement>("[data-copy]")?.focus();
  }

  /** Each URL gets a new frame, because navigating a frame would add to the browser's history. */
  #preview(model: Model): unknown {
    const target = this.#target(model);
    const [it, title] = [this.#embedded(model, target), model.words.t("ui.embed.preview")];
    // Without a choice, show the preview in this page's language.
    const shown = { ...it, options: { lang: document.documentElement.lang.slice(0, 2), ...it.options } };
    if (target === "markdown") return html`<img class="preview" src=${stillOf(shown)} alt=${title} />`;
    const src = srcOf(shown) + (target === "file" ? filePreviewFragment : "");
    return keyed(src, html`<iframe class="preview" src=${src} title=${title} height=${it.height}></iframe>`);
  }

  #choices(model: Model): TemplateResult {
    const { t, first } = model.words;
    const [content, target] = [this.#chosen.what, this.#target(model)];
    const { lesson, course } = model;
    const isOffered = { lesson, step: lesson && course?.step !== lesson.steps[0]?.id, story: this.#story, moment: canOpen(this.#link, model), cluster: true, live: this.#link?.viewUrl };
    const offered = whats.filter((what) => isOffered[what]);
    const it = this.#embedded(model, target);
    const code = snippet(target, target === "site" ? { ...it, origin: this.#site.trim().replace(/\/+$/, "") || "." } : it);
    // The field may hold a URL, whose last part is then the folder's name.
    const folder = /([\w.-]+)\/*$/.exec(this.#site.trim())?.[1] ?? "raft";
    const hint = first([`ui.embed.hint.${target}`], { name: it.file ?? "", folder });
    return html`
      ${target === "file" || target === "site" ? nothing : reachNote(location.origin, model.words, content === "story" ? this.#fileButton(model) : content === "live" ? null : "site")}
      <div class="fields">
        ${this.#pick("what", t("ui.share.what"), offered, (one) => t(`ui.embed.what.${one}`))}
        ${this.#pick("target", t("ui.embed.for"), this.#targets(model), (one) => t(`ui.embed.for.${one}`), target)}
        ${target === "site" ? this.#siteField(model) : nothing}
      </div>
      ${target === "file" ? this.#fileButton(model) : nothing}
      <textarea class="snippet" name="snippet" readonly rows="3" spellcheck="false" aria-label=${t("ui.embed.snippet")} .value=${code}></textarea>
      <button class="press main" type="button" data-copy="snippet" @click=${() => void this.#copy(t)}>${t("ui.embed.copy")}</button>
      <p class="done" role="status">${this.#done}</p>
      ${hint === undefined ? nothing : html`<p class="hint">${hint}</p>`}
      <div class="fields">
        ${this.#chosen.what === "story" ? nothing : this.#pick("controls", t("ui.embed.controls"), ["all", "play", "none"], (one) => t(`ui.embed.controls.${one}`))}
        ${this.#pick("lang", t("ui.language"), hasOneLanguage(target) ? ["en", "zh"] : ["auto", "en", "zh"], (one) => (one === "auto" ? t("ui.embed.auto") : languages[one]), this.#language(target))}
        ${this.#pick("theme", t("ui.theme"), ["auto", "light", "dark"], (one) => t(one === "auto" ? "ui.embed.auto" : `ui.share.${one}`))}
      </div>
    `;
  }

  #embedded({ state, lesson, course, words: { t } }: Model, target: Target): Embedded {
    const { what, controls, theme } = this.#chosen;
    const look = Object.fromEntries(Object.entries({ controls, lang: this.#language(target), theme }).filter(([, value]) => value !== "all" && value !== "auto"));
    const common = { origin: location.origin + address(""), height: 600, title: t("ui.title"), options: look };
    switch (what) {
      case "lesson":
      case "step":
        return { ...common, path: `/embed/${lesson?.name ?? ""}`, title: lesson?.title ?? common.title, options: { ...(what === "step" && course && { step: course.step }), ...look } };
      case "story": {
        const { controls: _controls, ...rest } = look;
        return { ...common, path: "/embed", title: textIn(draft.choices.title, pageLanguage()) || common.title, file: this.#story?.figure, options: { story: this.#story?.story ?? "", ...rest } };
      }
      case "cluster":
        return { ...common, path: "/embed", options: { servers: String(state.founders.length), seed: String(state.seed), ...look } };
      case "moment":
        return { ...common, path: "/embed", options: { scenario: scenarioIn(this.#link?.url ?? ""), ...look } };
      case "live":
        return { ...common, path: `/embed/v/${this.#link?.viewUrl?.split("/").at(-1) ?? ""}` };
    }
  }

  #pick<K extends keyof Choices>(name: K, label: string, values: readonly Required<Choices>[K][], said: (value: Required<Choices>[K]) => string, shown = this.#chosen[name] as Required<Choices>[K]): unknown {
    // A select ignores its options' attributes once the user has picked one, so other options get a new select.
    return keyed(values.join(), this.pick(name, label, values, shown, said, (value) => {
      this.#chosen = { ...this.#chosen, [name]: value };
      this.#done = "";
    }));
  }

  /** A moment that is too long for an address is kept by the server. */
  async #ask(): Promise<void> {
    const asked = ++this.#asked;
    let link = parseLink(await this.#read(linkPath(momentOf(this.model))));
    if (link !== undefined && link.url === undefined) {
      const answer = await fetch(`${sessionUrl(this.model?.stream)}/${linkPath(link.at)}`, { method: "POST" }).then((response) => (response.ok ? response.text() : undefined), () => undefined);
      link = parseLink(answer);
    }
    const hasRun = this.model !== undefined && (await loadRun(this.model, this.#read));
    const answer = this.model && hasRun && !draft.isEmpty ? await published(this.model.words) : undefined;
    const story = answer?.story === undefined ? undefined : answer;
    if (asked !== this.#asked) return;
    [this.#link, this.#story] = [link, story];
    if (story === undefined && this.#chosen.what === "story") {
      this.#chosen = { ...this.#chosen, what: canOpen(link, this.model) ? "moment" : "cluster" };
      if (!hasRun || answer) this.#done = this.model?.words.t("ui.share.story.failed") ?? "";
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
