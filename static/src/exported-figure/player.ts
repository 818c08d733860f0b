// The story player of links, embeds and offline figures: one picture, one caption, Back and Next.

import { html, nothing, render, type TemplateResult } from "lit-html";

import { Past } from "../run/past";
import { button } from "../views/card";
import { Playback } from "../views/story/playback";
import { directions, progress } from "../views/story/progress";
import type { Event, Micros, State } from "../wire/protocol";
import { type Chapter, pageLanguage, textIn } from "../wire/story";
import { type Caption, captionOf, captionText } from "../words/caption";
import { type Messages, type Translator, translator } from "../words/i18n";
import { storyteller } from "../words/story";
import { Picture } from "./picture";

/** See recording in internal/export/story/record.go. */
export type Recording = {
  readonly boot: { readonly messages: Messages; readonly htmlLang: string };
  readonly from: Micros;
  readonly chapters: readonly Chapter[];
  readonly state: State;
  readonly seq: number;
  readonly events: readonly Event[];
};

type Page = Omit<Chapter, "caption"> & { readonly from: Micros; readonly caption: Caption; readonly still: Element };

export class Player {
  readonly #box = Object.assign(document.createElement("div"), { id: "player" });
  readonly #past: Past;
  readonly #words: Translator;
  readonly #picture: Picture;
  readonly #pages: readonly Page[];
  #index = 0;
  #at: Micros = 0;
  /** The URL of the reader's own cluster, while it replaces the story. */
  #live: string | undefined;
  readonly #playback = new Playback((at, isMoving) => {
    this.#at = at;
    this.#picture.draw(at, isMoving, this.#page.show);
    this.#render();
  });

  /** `stills` is the page's list of chapters, which remains for print. */
  constructor({ boot, from, chapters, state, seq, events }: Recording, stills: Element) {
    this.#words = translator(boot.messages, boot.htmlLang);
    this.#past = new Past(state, seq);
    this.#past.extend(events);
    this.#picture = new Picture(this.#past, this.#words);
    this.#pages = chapters.map((chapter, i) => {
      const start = (chapters[i - 1]?.until ?? from - 1) + 1;
      const own = textIn(chapter.caption, pageLanguage());
      const caption = own
        ? { action: own.replaceAll(" = ", "\u00a0=\u00a0"), headline: "", detail: "" }
        : captionOf(this.#past, start, chapter.until, this.#words);
      const still = stills.children[i] as Element;
      still.querySelector("figcaption")?.replaceChildren(captionText(caption));
      return { ...chapter, from: start, caption, still };
    });
    const heading = document.querySelector("h1");
    if (heading?.textContent === this.#words.t("ui.title")) {
      const { lastSeq } = this.#past;
      heading.textContent = storyteller(this.#words, true)(this.#past, lastSeq, this.#past.stateAfter(lastSeq)).title;
    }
    stills.before(this.#box);
    addEventListener("keydown", (event) => this.#pressed(event));
    addEventListener("beforeprint", () => this.#drawStills());
    this.#render();
    // The editor's preview opens the chapter that was just changed.
    const wanted = Number(location.hash.slice(1));
    this.#open(wanted in this.#pages ? wanted : 0, false);
  }

  get #page(): Page {
    return this.#pages[this.#index] as Page;
  }

  #open(index: number, plays: boolean): void {
    this.#index = index;
    const { from, until } = this.#page;
    if (plays) this.#playback.play(this.#past, from, until);
    else this.#playback.jump(until);
  }

  /** Returns false at either end. While a chapter plays, Next skips to its outcome, so that nobody misses it. */
  #move(by: 1 | -1): boolean {
    if (by > 0 && this.#playback.target !== undefined) this.#open(this.#index, false);
    else if (this.#pages[this.#index + by] === undefined) return false;
    else this.#open(this.#index + by, by > 0);
    return true;
  }

  #pressed(event: KeyboardEvent): void {
    const by = directions[event.key];
    if (event.key === "Escape") parent.focus();
    if (by === undefined || this.#live || event.altKey || event.ctrlKey || event.metaKey) return;
    if (this.#move(by)) event.preventDefault();
    else if (event.key.startsWith("Page")) {
      // Past the end, a remote turns the slides again. reveal.js lets a frame ask for that.
      parent.focus();
      parent.postMessage(JSON.stringify({ method: by > 0 ? "next" : "prev" }), "*");
    }
  }

  /** The server's stills are simpler, and lack the reasons. */
  #drawStills(): void {
    for (const { until, show, still } of this.#pages.filter(({ show }) => show !== "logs")) {
      this.#picture.draw(until, false, show);
      const [drawn, old] = [this.#picture.ring.querySelector("svg"), still.querySelector("svg")];
      const copy = drawn?.cloneNode(true) as Element | undefined;
      copy?.prepend(old?.querySelector("desc") ?? "");
      if (copy) old?.replaceWith(copy);
    }
    this.#open(this.#index, false);
  }

  #setLive(url: string | undefined): void {
    this.#live = url;
    this.#open(this.#index, false);
    this.#box.querySelector<HTMLElement>(".try")?.focus();
  }

  #render(): void {
    document.body.toggleAttribute("data-trying", this.#live !== undefined);
    this.#box.toggleAttribute("data-playing", this.#playback.target !== undefined);
    render([this.#live === undefined ? nothing : this.#cluster(this.#live), this.#story()], this.#box);
  }

  #cluster(url: string): TemplateResult {
    const { t } = this.#words;
    return html`
      <iframe name="raft-story" src=${url} title=${t("ui.storyPage.try")}></iframe>
      ${button({ label: t("ui.storyPage.return"), press: () => this.#setLive(undefined) }, "try")}
    `;
  }

  /** All captions share one cell, so the picture keeps its size from chapter to chapter. */
  #story(): TemplateResult {
    const { t } = this.#words;
    const [{ live }, { theme }] = [document.body.dataset, document.documentElement.dataset];
    const isPlaying = this.#playback.target !== undefined;
    const isOver = this.#index === this.#pages.length - 1 && !isPlaying;
    const next = isOver
      ? { label: t("ui.storyPage.replay"), press: () => this.#open(0, true) }
      : { label: t("ui.storyPage.next"), press: () => this.#move(1) };
    const takeOver = (): void => this.#setLive(`${live}&at=${this.#at}&theme=${theme}`);
    const { caption, still } = this.#page;
    return html`
      ${progress(this.#index, this.#pages.length, this.#words, (i) => this.#open(i, true))}
      <figure>
        <div class="picture" role="img" aria-label=${still.querySelector("desc")?.textContent ?? ""}>
          <div class="cluster-picture" inert>${this.#picture.ring}${this.#picture.table}</div>
        </div>
        <figcaption>
          ${this.#pages.map((page, i) => captionView(page.caption, i === this.#index))}
          <span class="unseen" role="status">${isPlaying ? caption.action : captionText(caption)}</span>
        </figcaption>
      </figure>
      <div class="paging">
        ${live && button({ label: t("ui.storyPage.try"), press: takeOver }, "try")}
        ${button({ label: t("ui.storyPage.back"), press: () => this.#move(-1), disabled: this.#index === 0 })}
        ${button(next, isOver ? "next" : "next main")}
      </div>
    `;
  }
}

function captionView({ action, headline, detail }: Caption, isCurrent: boolean): TemplateResult {
  return html`<p aria-hidden="true" ?data-current=${isCurrent}>${action} <span class="outcome"><b>${headline}</b> ${detail}</span></p>`;
}
