// pg-share: all the ways to give away what one sees.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";

import { copy } from "../../browser/clipboard";
import { download } from "../../browser/download-url";
import { save } from "../../browser/png";
import { post } from "../../browser/post";
import { address, here } from "../../wire/address";
import type { Micros } from "../../wire/protocol";
import type { Read } from "../../wire/request";
import { type ChapterLink, chapterQuery, type Published, pageLanguage as language, presentFragment } from "../../wire/story";
import type { Key } from "../../words/i18n";
import { Dialog } from "../dialogs/dialog";
import type { Wanted } from "../dialogs/dialog";
import { withPanels } from "../../browser/panels";
import type { Model } from "../model";
import { place } from "../spacetime/marks";
import { canOpen, fileUrl, files, filmQuery, linkPath, momentOf, parseLink, pictureUrl } from "./links";
import type { File, MomentLink } from "./links";
import { PictureSection } from "./picture-section";
import { reachNote } from "./reach-note";
import { draft, hasFlipped, loadRun, published, publishedWithCaptions, saveDraft, usefulSwitches } from "./shared-story";
import { StepSection } from "./step-section";
import { type Editor, storySection, titleField } from "./story-section";
import { StretchLine } from "./stretch";
import type { Stretch } from "./stretch";
import { type Tab, tabs } from "./tabs";
import { fetch } from "../../wire/fetch";
import { sessionUrl } from "../../wire/request";

/** What each file is called, and what it is for. */
const fileTexts: Readonly<Record<File, readonly [Key, Key]>> = {
  events: ["ui.share.file.events", "ui.share.file.events.use"],
  scenario: ["ui.share.file.scenario", "ui.share.file.scenario.use"],
  "sequence.mmd": ["ui.share.file.mermaid", "ui.share.file.mermaid.use"],
  "shiviz.log": ["ui.share.file.shiviz", "ui.share.file.shiviz.use"],
  "porcupine.html": ["ui.share.file.porcupine", "ui.share.file.porcupine.use"],
};

/** The story's link and preview follow once the author has stopped typing for this long. */
const typingMs = 600;

export class ShareDialog extends Dialog {
  protected override readonly called = "ui.share";
  #read: Read = async () => undefined;
  #link: MomentLink | "asking" | "failed" = "asking";
  /** The moment that is shared, as long as the dialog is open. */
  #at: Micros | undefined;
  readonly #pictures = new PictureSection();
  readonly #step = new StepSection();
  /** The part of the run that diagrams show; undefined: all of it. */
  #part: Stretch | undefined;
  #heartbeats = false;
  readonly #line = new StretchLine();
  /** How often a link was asked for: only the answer to the last one counts. */
  #asked = 0;
  /** What was done last, in words. */
  #done = "";
  #tab: Tab = "story";
  #hasRun = false;
  /** Whether the chapter editor is open. */
  #isEditing = false;
  /** The story's link, and the one for its animation. They are undefined while a newer one is on its way. */
  #story: Published | undefined;
  #captioned: Published | undefined;
  #switches: readonly string[] | undefined;
  #previewed: string | undefined;
  #publishing: ReturnType<typeof setTimeout> | undefined;

  protected override prepare({ tab }: Wanted, read: Read): void {
    this.#tab = tab ?? "story";
    // A story's Edit button leads here. Someone who returns from Embed finds the editor as they left it.
    if (tab === undefined) this.#isEditing = location.hash.startsWith("#story=");
    this.#read = read;
    this.#done = "";
    this.#at = momentOf(this.model);
    this.#part = undefined;
    this.#step.reset();
    this.#pictures.reset({ lang: language(), theme: dark() ? "dark" : "light" });
    void this.#ask();
    void this.#loadStory();
  }

  async #loadStory(): Promise<void> {
    clearTimeout(this.#publishing);
    this.#story = this.#captioned = this.#previewed = this.#publishing = undefined;
    this.#hasRun = false;
    this.#hasRun = this.model !== undefined && (await loadRun(this.model, this.#read));
    if (this.#hasRun) this.#publish(0);
    else this.#story = {};
    this.again();
  }

  #publish(delay: number, short = false): void {
    clearTimeout(this.#publishing);
    this.#story = this.#captioned = undefined;
    if (draft.isEmpty || (this.model?.lesson && this.#tab !== "export" && !this.#isEditing)) {
      this.#publishing = undefined;
      this.#story = {};
      return this.again();
    }
    const timer = setTimeout(async () => {
      const story = this.model ? await published(this.model.words, short) : {};
      const captioned = this.#tab === "export" ? await publishedWithCaptions() : undefined;
      if (timer !== this.#publishing) return;
      const { side = draft.first, until } = draft.lastEdited ?? {};
      // Outside the editor, the picture is the one that the author has just seen.
      const index = this.#isEditing ? Math.max(0, draft.rows(side).findIndex((row) => row.until === until)) : draft.rows(side).length - 1;
      const chapter = chapterQuery({ index, isFlipped: side === draft.flipped });
      [this.#story, this.#captioned] = [story, captioned];
      this.#previewed = story.story && address(`/embed?story=${story.story}&${look()}#${chapter}`);
      this.again();
      if (this.#tab !== "story" || !this.#isEditing || story.story === undefined) return;
      const switches = await usefulSwitches();
      if (timer === this.#publishing) this.#switches = switches;
      this.again();
    }, delay);
    this.#publishing = timer;
    this.again();
  }

  /** What is shared, its picture and its link. Each URL gets a new frame, because navigating a frame would add to the browser's history. */
  #overview(model: Model, origin: string): TemplateResult {
    const { lesson, words } = model;
    const { t } = words;
    const editor = this.#editing(model);
    const hasStory = this.#hasRun && !draft.isEmpty;
    const toggle = (): void => {
      this.#isEditing = !this.#isEditing;
      this.#previewed = undefined;
      this.#publish(0);
      if (this.#isEditing) this.querySelector(".chapters li")?.scrollIntoView({ block: "nearest" });
    };
    let fields: TemplateResult;
    let src: string | undefined;
    if (lesson && !this.#isEditing) {
      src = address(`/embed/${lesson.name}?${look()}`);
      fields = html`${reachNote(origin, words, "site")}
        ${this.#address("lesson", t("ui.share.lesson.link"), origin + address(`/lessons/${lesson.name}`), t)}
        <p class="hint">${t("ui.share.lesson.use")}</p>`;
    } else if (this.#hasRun && draft.isEmpty) {
      fields = html`${reachNote(origin, words, "site")}<p>${t("ui.share.story.empty")}</p>${this.#moment(model)}`;
    } else {
      src = this.#previewed;
      fields = html`${hasStory ? titleField(editor) : nothing}
        ${reachNote(origin, words, this.#figureFile(t, "primary"))}
        ${this.#address("story", t("ui.share.story.link"), this.#story?.url ?? "", t)}
        <p class="hint">${t("ui.share.story.use")}</p>
        ${this.#storyProblem(t)}`;
    }
    const label = lesson ? t("ui.share.story.ofLesson") : t("ui.share.story.edit", { n: draft.rows(draft.first).length });
    return html`
      <div class="embedding">
        <div class="overview">
          ${fields}
          ${hasStory ? html`<button class="chip small" type="button" data-act="edit" aria-expanded=${this.#isEditing} @click=${toggle}>${label}</button>` : nothing}
          ${hasStory && this.#isEditing ? [storySection(editor), this.#storyTools(model)] : nothing}
        </div>
        ${src ? keyed(src, html`<iframe class="preview" src=${src} title=${t("ui.embed.preview")} height="560"></iframe>`) : this.#story === undefined ? html`<div class="preview"></div>` : nothing}
      </div>
    `;
  }

  #storyTools(model: Model): TemplateResult {
    const { t } = model.words;
    return html`
      <p class="row">
        <button class="chip small needs-server" type="button" ?disabled=${!this.#story?.story} @click=${() => this.#publish(0, true)}>${t("ui.share.shorten")}</button>
        ${this.#storyFile("", t("ui.share.story.download"), t)}
        <a class="chip small" href=${address("/story")} target="_blank">${t("ui.share.story.open")}</a>
        ${model.room?.role === "teacher" || here().startsWith("/s/") ? html`<button class="chip small needs-server" type="button" ?disabled=${!this.#story?.story} @click=${() => void this.#present(model)}>${t("ui.share.story.present")}</button>` : nothing}
      </p>
    `;
  }

  /** The class gets a short link, because every student receives it with each of the teacher's moves. */
  async #present({ room, words }: Model): Promise<void> {
    const answer = await published(words, true);
    const { story } = answer;
    if (story === undefined) {
      this.#story = answer;
      this.again();
    } else if (room?.role === "teacher") {
      this.close();
      this.raise({ kind: "class", command: { do: "present", story } });
    } else {
      // The page has this form if the browser teaches a class elsewhere. Browsers carry the fragment over the redirect.
      const bring = document.querySelector<HTMLFormElement>('form[action$="/here"]');
      const fields = Object.fromEntries(new FormData(bring ?? undefined)) as Record<string, string>;
      // The draft goes along to the class's page.
      saveDraft(bring ? new URL(bring.action).pathname.replace(/\/here$/, "") : address(here().replace("/s/", "/teach/")));
      post(`${bring?.action ?? `${location.pathname}/class`}${presentFragment}${story}`, fields);
    }
  }

  #editing(model: Model): Editor {
    const { t } = model.words;
    const { url } = this.#story ?? {};
    return {
      draft,
      model,
      switches: this.#switches,
      hasFlipped: hasFlipped(),
      changed: () => {
        saveDraft();
        this.#publish(typingMs);
      },
      previewed: () => {
        const shown = this.querySelector("iframe")?.contentDocument?.getElementById("player")?.dataset;
        return shown && { at: Number(shown["at"]), isFlipped: "flipped" in shown };
      },
      unpublished: url === undefined ? t("ui.share.asking") : undefined,
      copyLink: (chapter) => url && void this.#copyChapter(`${url}#${chapterQuery(chapter)}`, t),
      saveImage: (chapter) => url && void this.#saveChapter(chapter, t),
    };
  }

  /** If the clipboard is unavailable, the story's field holds the link for the author to copy. */
  async #copyChapter(url: string, t: Model["words"]["t"]): Promise<void> {
    const field = this.querySelector<HTMLInputElement>("input[name=story]");
    if (field === null) return;
    const whole = field.value;
    field.value = url;
    const isCopied = await copy(url, field);
    if (isCopied) field.value = whole;
    this.#done = t(isCopied ? "ui.share.copied" : "ui.share.selected");
    this.again();
  }

  async #saveChapter(chapter: ChapterLink, t: Model["words"]["t"]): Promise<void> {
    const name = `raft-chapter-${chapter.index + 1}${chapter.isFlipped ? "-flipped" : ""}.png`;
    const result = await save(`${this.#storyUrl("/chapter.svg")}&${chapterQuery(chapter)}&theme=${dark() ? "dark" : "light"}`, name);
    this.#done = result === "saved" ? "" : t(result === "overBudget" ? "ui.share.overBudget" : "ui.share.notDownloaded");
    this.again();
  }

  #storyUrl(path: string, link = this.#story): string | undefined {
    return link?.story && address(`/api/story${path}?story=${link.story}&lang=${language()}`);
  }

  #figureFile(t: Model["words"]["t"], style = ""): TemplateResult {
    return this.#storyFile("/figure.html", t("ui.share.figure.download"), t, this.#story?.figure, style);
  }

  #storyFile(path: string, label: string, t: Model["words"]["t"], name = "", style = ""): TemplateResult {
    const url = this.#storyUrl(path);
    if (url === undefined) return html`<button class="chip small ${style}" type="button" disabled>${label}</button>`;
    return html`<a class="chip small ${style}" href="${url}&download=1" download=${name} @click=${(e: MouseEvent) => void this.#download(e, t)}>${label}</a>`;
  }

  #storyProblem(t: Model["words"]["t"]): TemplateResult | typeof nothing {
    if (this.#story === undefined || this.#story.story !== undefined) return nothing;
    return html`<p role="alert">${t("ui.share.story.failed")} <span lang="en">${this.#story.detail}</span></p>`;
  }

  protected override content(model: Model): TemplateResult {
    const { t } = model.words;
    // The operator may have given the server a public URL, which its links then have.
    const url = (typeof this.#link === "string" ? undefined : (this.#link.url ?? this.#link.viewUrl)) ?? location.origin;
    return html`
      ${tabs(this.#tab, model, (tab) => this.#choose(tab))}
      ${this.#tab === "link" ? reachNote(url, model.words, model.lesson || draft.isEmpty ? "site" : this.#figureFile(t)) : nothing}
      ${this.#tab === "story" ? this.#overview(model, new URL(url).origin) : this.#tab === "link" ? [this.#moment(model), this.#live(model)] : this.#exports(model)}
      <p class="done" role="status">${this.#done}</p>
    `;
  }

  #choose(tab: Tab): void {
    if (tab === "embed") {
      this.close();
      this.raise({ kind: "dialog", dialog: "embed" });
      return;
    }
    this.#tab = tab;
    this.#done = "";
    if (tab !== "link" && this.#hasRun) this.#publish(0);
    this.again();
  }

  #exports(model: Model): TemplateResult {
    const { t } = model.words;
    const length = this.#length(model);
    const part = this.#stretch(model);
    const film = this.#captioned && this.#storyUrl("/film.svg", this.#captioned);
    return html`
      <section>
        <h3>${t("ui.share.figure")}</h3>
        <p class="hint">${t("ui.share.figure.use")}</p>
        ${this.#hasRun && draft.isEmpty ? html`<p>${t("ui.share.story.empty")}</p>` : html`<p class="row">${this.#figureFile(t)}</p>${this.#storyProblem(t)}`}
      </section>
      <section>
        <h3>${t("ui.share.part")}</h3>
        <p class="hint">${t("ui.share.part.use")}</p>
        ${this.#line.view(model, length, part, (chosen) => {
          this.#part = chosen;
          this.again();
        })}
      </section>
      ${this.#pictures.view({
        t,
        url: (picture) => (picture.picture === "film" ? film && film + filmQuery(picture) : pictureUrl(sessionUrl(this.model?.stream), picture, length, part)),
        pick: (...field) => this.pick(...field),
        download: (click) => void this.#download(click, t),
        redraw: () => this.again(),
      })}
      ${this.#step.view({
        words: model.words,
        base: sessionUrl(this.model?.stream),
        lang: language(),
        range: part,
        read: this.#read,
        download: (click) => void this.#download(click, t),
        redraw: () => this.again(),
      })}
      <section>
        <h3>${t("ui.share.files")}</h3>
        <ul class="files">
          ${files.map((file) => html`<li><a href=${fileUrl(sessionUrl(this.model?.stream), file, part, this.#heartbeats)} download @click=${(e: MouseEvent) => void this.#download(e, t)}>${t(fileTexts[file][0])}</a> <span class="hint">${t(fileTexts[file][1])}</span></li>`)}
        </ul>
        <label><input type="checkbox" name="heartbeats" .checked=${this.#heartbeats} @change=${() => {
          this.#heartbeats = !this.#heartbeats;
          this.again();
        }} /> ${t("ui.share.heartbeats")}</label>
      </section>
    `;
  }

  protected override drawn(): void {
    this.dataset["tab"] = this.#tab;
    place(this);
  }

  /** How long the run is that is shared: up to its moment. */
  #length({ shown }: Model): Micros {
    return this.#at ?? Math.floor(shown);
  }

  /** At first it is all of the run: without heartbeats its elections are in sight. */
  #stretch(model: Model): Stretch {
    return this.#part ?? { from: 0, to: this.#length(model) };
  }

  #moment({ words: { t }, status }: Model): TemplateResult {
    const link = this.#link;
    const state = link === "asking" ? t("ui.share.asking") : link === "failed" ? t(status === "open" ? "ui.share.failed" : "ui.whyNot.lost") : t("ui.share.tooManyEvents");
    return html`
      <section>
        <h3>${t("ui.share.moment")}</h3>
        ${typeof link === "string" || !canOpen(link, this.model)
          ? html`<p role="status">${state}</p>`
          : html`
              <p class="hint">${t(link.url === undefined ? "ui.share.long" : "ui.share.holds", { at: link.at })}</p>
              ${link.url === undefined ? nothing : this.#address("moment", t("ui.share.moment"), link.url, t)}
              ${link.url?.includes("/m/") === true ? nothing : html`<p class="row needs-server"><button class="chip small" type="button" data-act="shorten" @click=${() => void this.#shorten(t)}>${t("ui.share.shorten")}</button></p>`}
            `}
      </section>
    `;
  }

  #live({ words: { t } }: Model): TemplateResult | typeof nothing {
    if (typeof this.#link === "string" || this.#link.viewUrl === undefined) return nothing;
    return html`
      <section>
        <h3>${t("ui.share.live")}</h3>
        <p class="hint">${t("ui.share.live.use")}</p>
        ${this.#address("live", t("ui.share.live"), this.#link.viewUrl, t)}
      </section>
    `;
  }

  #address(name: string, label: string, link: string, t: Model["words"]["t"]): TemplateResult {
    const { panels = [], lesson } = this.model ?? {};
    const url = panels.length === 0 || lesson !== undefined || name === "story" ? link : withPanels(link, panels);
    return html`
      <p class="address">
        <input name=${name} readonly aria-label=${label} .value=${url} @focus=${(event: FocusEvent) => event.target instanceof HTMLInputElement && event.target.select()} />
        <button class="chip small" type="button" data-copy=${name} ?disabled=${link === ""} @click=${() => void this.#copy(name, url, t)}>${t("ui.share.copy")}</button>
        ${canSend() ? html`<button class="chip small" type="button" data-send=${name} ?disabled=${link === ""} aria-label=${`${t("ui.share.send")}: ${label}`} @click=${() => void this.#send(url)}>${t("ui.share.send")}</button>` : nothing}
      </p>
    `;
  }

  async #ask(): Promise<void> {
    const asked = ++this.#asked;
    this.#link = "asking";
    const link = parseLink(await this.#read(linkPath(this.#at)));
    if (asked !== this.#asked) return; // the dialog was opened again since, perhaps at another moment
    this.#link = link ?? "failed";
    this.#at = link?.at ?? this.#at;
    this.again();
    if (this.#tab === "link") this.querySelector<HTMLElement>("[data-copy], [data-act=shorten]")?.focus();
  }

  async #shorten(t: Model["words"]["t"]): Promise<void> {
    const asked = ++this.#asked;
    const answer = await fetch(`${sessionUrl(this.model?.stream)}/${linkPath(this.#at)}`, { method: "POST" }).then((response) => (response.ok ? response.text() : undefined), () => undefined);
    if (asked !== this.#asked) return;
    const link = parseLink(answer);
    if (link === undefined) this.#done = t("ui.share.failed");
    else this.#link = link;
    this.again();
    this.querySelector<HTMLElement>("[data-copy=moment]")?.focus();
  }

  async #copy(name: string, url: string, t: Model["words"]["t"]): Promise<void> {
    const field = this.querySelector<HTMLInputElement>(`input[name=${name}]`);
    this.#done = t((await copy(url, field)) ? "ui.share.copied" : "ui.share.selected");
    this.again();
  }

  /** send gives a link to the device's own ways of sharing. Whoever changes their mind there has lost nothing. */
  async #send(url: string): Promise<void> {
    await navigator.share({ url }).catch(() => undefined);
  }

  /** Follows a download link by script, so that the dialog can explain a refusal. */
  async #download(click: MouseEvent, t: Model["words"]["t"]): Promise<void> {
    const link = click.currentTarget;
    if (!(link instanceof HTMLAnchorElement)) return;
    click.preventDefault();
    const result = await download(link.href, link.download);
    this.#done = result === "saved" ? "" : t(result === "overBudget" ? "ui.share.overBudget" : "ui.share.notDownloaded");
    this.again();
    if (result !== "saved") requestAnimationFrame(() => this.querySelector(".done:not(section *)")?.scrollIntoView({ block: "nearest" }));
  }
}

/** canSend tells whether the device has ways of its own to share, and this page may use them: a frame often may not. */
function canSend(): boolean {
  return "share" in navigator && matchMedia("(pointer: coarse)").matches && (!("canShare" in navigator) || navigator.canShare({ url: location.origin }));
}

/** A preview looks like the page. */
function look(): string {
  return `lang=${language()}&theme=${dark() ? "dark" : "light"}`;
}

function dark(): boolean {
  const { theme } = document.documentElement.dataset;
  return theme === "dark" || (theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
}
