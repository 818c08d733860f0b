// The Share dialog's section for images and animations.

import { html, nothing, type TemplateResult } from "lit-html";

import { type Download, failureOf, saveBlob } from "../../browser/download";
import { save } from "../../browser/png";
import { fetch } from "../../wire/fetch";
import { pageLanguage } from "../../wire/story";
import type { Translator } from "../../words/i18n";
import { canEncodeWebm, encodeGif, encodeWebm } from "./film-encoders";
import { readFilm } from "./film-frames";
import { type Picture, pictureName, pictures, themes } from "./links";

/** What the section needs from its dialog. */
export type Surroundings = {
  readonly t: Translator["t"];
  /** Undefined while the picture isn't available. */
  readonly url: (picture: Picture) => string | undefined;
  readonly pick: <V extends string>(
    name: string,
    label: string,
    values: readonly V[],
    chosen: V,
    said: (value: V) => string,
    choose: (value: V) => void,
  ) => TemplateResult;
  readonly download: (click: MouseEvent) => void;
  readonly redraw: () => void;
};

type Format = "png" | "gif" | "webm";

const formatNames: Readonly<Record<Format, string>> = { png: "PNG", gif: "GIF", webm: "WebM" };

export class PictureSection {
  #picture: Picture = { picture: "stage", lang: "en", theme: "light" };
  #status = "";
  /** The file that is being made. Replacing it cancels the work. */
  #job: object | undefined;

  reset(look: Pick<Picture, "lang" | "theme">): void {
    this.#picture = { ...this.#picture, ...look };
    if (this.#job === undefined) this.#status = "";
  }

  view(around: Surroundings): TemplateResult {
    const { t, url, download } = around;
    const picture = this.#chosen;
    const pick = <K extends "picture" | "lang" | "theme">(
      name: K,
      label: string,
      values: readonly Picture[K][],
      said: (value: Picture[K]) => string,
    ): TemplateResult => around.pick(name, label, values, picture[name], said, (value) => this.#set({ [name]: value }));
    const formats: Format[] = picture.picture !== "film" ? ["png"] : canEncodeWebm() ? ["gif", "webm"] : ["gif"];
    return html`
      <section>
        <h3>${t("ui.share.picture")}</h3>
        <div class="fields long">
          ${pick("picture", t("ui.share.what"), pictures, (one) => t(`ui.share.${one}`))}
          ${picture.picture === "film" ? nothing : pick("lang", t("ui.language"), ["en", "zh"], (one) => (one === "en" ? "English" : "中文"))}
          ${pick("theme", t("ui.theme"), themes, (one) => t(`ui.share.${one}`))}
        </div>
        <p class="row">
          ${this.#checkbox("legend", t("ui.share.legend"), picture.legend !== false, around)}
          ${
            picture.picture === "spacetime"
              ? this.#checkbox("heartbeats", t("ui.share.heartbeats"), picture.heartbeats === true, around)
              : nothing
          }
        </p>
        <p class="row" ?hidden=${url(picture) === undefined}>
          <a class="chip small" href=${url(picture) ?? nothing} download=${pictureName(picture, "svg")} @click=${download}>SVG</a>
          ${formats.map((format) => this.#button(formatNames[format], () => void this.#save(format, around)))}
          ${this.#job === undefined ? nothing : this.#button(t("ui.share.cancel"), () => this.#finish("", around))}
        </p>
        <p class="done" role="status" aria-busy=${String(this.#job !== undefined)}>${this.#status}</p>
      </section>
    `;
  }

  /** The animation has the card's captions, which are in the page's language. */
  get #chosen(): Picture {
    return this.#picture.picture === "film" ? { ...this.#picture, lang: pageLanguage() } : this.#picture;
  }

  #set(change: Partial<Picture>): void {
    this.#picture = { ...this.#picture, ...change };
  }

  #button(label: string, press: () => void): TemplateResult {
    return html`<button class="chip small" type="button" @click=${press}>${label}</button>`;
  }

  #checkbox(name: "legend" | "heartbeats", label: string, checked: boolean, { redraw }: Surroundings): TemplateResult {
    const toggle = (): void => {
      this.#set({ [name]: !checked });
      redraw();
    };
    return html`<label><input type="checkbox" name="picture-${name}" .checked=${checked} @change=${toggle} /> ${label}</label>`;
  }

  async #save(format: Format, around: Surroundings): Promise<void> {
    const { t, redraw } = around;
    const [url, name, job] = [around.url(this.#chosen) ?? "", pictureName(this.#chosen, format), {}];
    this.#job = job;
    const progress = (done: number): void => {
      if (this.#job !== job) throw new Error("canceled");
      const status = t("ui.share.encoding", { name, percent: 5 * Math.floor(20 * done) });
      if (status === this.#status) return;
      this.#status = status;
      redraw();
    };
    progress(0);
    const result = format === "png" ? await save(url, name) : await saveFilm(url, name, format, progress);
    if (this.#job !== job) return;
    const failure = result === "overBudget" ? "ui.share.overBudget" : "ui.share.notSaved";
    this.#finish(t(result === "saved" ? "ui.share.saved" : failure, { name, format: formatNames[format] }), around);
  }

  #finish(status: string, { redraw }: Surroundings): void {
    [this.#job, this.#status] = [undefined, status];
    redraw();
  }
}

async function saveFilm(url: string, name: string, format: Format, progress: (n: number) => void): Promise<Download> {
  try {
    const response = await fetch(url, { cache: "no-store" });
    if (!response.ok) return failureOf(response);
    const encode = format === "gif" ? encodeGif : encodeWebm;
    saveBlob(await encode(readFilm(await response.text()), progress), name);
    return "saved";
  } catch {
    return "failed";
  }
}
