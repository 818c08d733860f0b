// Share's Download tab: a choice of what, and then its options.

import { html, nothing, type TemplateResult } from "lit-html";

import { download } from "../../browser/download-url";
import { save } from "../../browser/png";
import { address } from "../../wire/address";
import { sessionUrl } from "../../wire/request";
import { filePreviewFragment, pageLanguage, textIn } from "../../wire/story";
import { canEncodeWebm, saveFilm } from "./film-encoders";
import { type Action, type Host, type Pane, radios } from "./frame";
import { fileUrl, filmQuery, type Picture, pictureName, pictureUrl, storyUrl, themes } from "./links";
import { pagePreview, pageTheme } from "./preview";
import { type Captioned, draft } from "./shared-story";
import { StepGoals } from "./step-goals";
import { type Stretch, StretchLine } from "./stretch";

/** What More offers, by the name of its file: what it is called, and what it is for. */
const others = {
  story: ["ui.share.file.story", "ui.share.file.story.use"],
  step: ["ui.lessonStep", "ui.lessonStep.use"],
  scenario: ["ui.share.file.scenario", "ui.share.file.scenario.use"],
  events: ["ui.share.file.events", "ui.share.file.events.use"],
  "sequence.mmd": ["ui.share.file.mermaid", "ui.share.file.mermaid.use"],
  "shiviz.log": ["ui.share.file.shiviz", "ui.share.file.shiviz.use"],
  "porcupine.html": ["ui.share.file.porcupine", "ui.share.file.porcupine.use"],
} as const;

/** A long run has megabytes of events. */
const previewedEvents = 30;

const formatNames = { png: "PNG", svg: "SVG", gif: "GIF", webm: "WebM" } as const;

type Choices = Required<Picture> & {
  readonly kind: "figure" | "image" | "film" | "more";
  readonly format: keyof typeof formatNames;
  readonly other: keyof typeof others;
  /** Undefined stands for the whole run. */
  readonly range?: Stretch | undefined;
};

const usual = {
  kind: "figure",
  picture: "stage",
  format: "png",
  other: "story",
  legend: true,
  heartbeats: false,
} as const;

export class DownloadTab {
  #chosen: Choices = { ...usual, lang: "en", theme: "light" };
  readonly #line = new StretchLine();
  #goals = new StepGoals();
  /** The file that is being made. Replacing it cancels the work. */
  #job: object | undefined;

  reset(): void {
    this.#chosen = { ...this.#chosen, lang: pageLanguage(), theme: pageTheme(), range: undefined };
    this.#goals = new StepGoals();
  }

  pane(host: Host, captioned: Captioned | undefined): Pane {
    const { t } = host.model.words;
    const { kind } = this.#chosen;
    const own = kind === "figure" ? figure(host) : kind === "more" ? this.#more(host) : this.#picture(host, captioned);
    const kinds = {
      figure: t("ui.share.figure"),
      image: t("ui.share.image"),
      film: t("ui.share.animation"),
      more: t("ui.share.more"),
    };
    const choice = radios(t("ui.share.export"), kinds, kind, (one) => this.#set({ kind: one }, host));
    return { ...own, choices: html`${choice}${own.choices}` };
  }

  #picture(host: Host, captioned: Captioned | undefined): Pane {
    const { t } = host.model.words;
    const isFilm = this.#chosen.kind === "film";
    // The animation has the card's captions, which are in the page's language.
    const chosen: Choices = isFilm ? { ...this.#chosen, picture: "film", lang: pageLanguage() } : this.#chosen;
    const formats: readonly Choices["format"][] = isFilm
      ? canEncodeWebm()
        ? ["gif", "webm", "svg"]
        : ["gif", "svg"]
      : ["png", "svg"];
    const format = formats.includes(chosen.format) ? chosen.format : isFilm ? "gif" : "png";
    const url = isFilm
      ? storyUrl("/film.svg", captioned, `&actions=${captioned?.actions}${filmQuery(chosen)}`)
      : pictureUrl(sessionUrl(host.model.stream), chosen, host.at, this.#range(host));
    const choices = html`
      ${isFilm ? nothing : html`<div class="fields">${this.#pick(host, "picture", t("ui.share.what"), ["stage", "logs", "spacetime"], (one) => t(`ui.share.${one}`))}</div>`}
      <div class="fields">
        ${this.#pick(host, "format", t("ui.embed.for"), formats, (one) => formatNames[one], format)}
        ${this.#pick(host, "theme", t("ui.theme"), themes, (one) => t(`ui.share.${one}`))}
        ${isFilm ? nothing : this.#pick(host, "lang", t("ui.language"), ["en", "zh"], (one) => (one === "en" ? "English" : "中文"))}
      </div>
      ${this.#checkbox(host, "legend")}
      ${chosen.picture === "spacetime" ? [this.#checkbox(host, "heartbeats"), this.#rangeField(host)] : nothing}
    `;
    const name = (isFilm && titledName(host, chosen.theme, format)) || pictureName(chosen, format);
    const press = url ? () => void this.#save(host, url, name, format) : undefined;
    const cancel = { label: t("ui.share.cancel"), press: () => this.#finish(host, "") };
    const actions = [
      { label: t("ui.share.download", { format: formatNames[format] }), press },
      ...(this.#job ? [cancel] : []),
    ];
    return { choices, preview: (isFilm && host.noStory) || host.preview(url), actions };
  }

  #more(host: Host): Pane {
    const { t } = host.model.words;
    const { other, heartbeats } = this.#chosen;
    const [base, range] = [sessionUrl(host.model.stream), this.#range(host)];
    const goal = other === "step" ? this.#goals.view(host, range) : undefined;
    const url =
      other === "story"
        ? storyUrl("", host.story, "&download=1")
        : other === "step"
          ? goal?.path && `${base}/${goal.path}`
          : fileUrl(base, other, range, heartbeats);
    // Porcupine's page needs its own scripts to show anything, so its description takes the preview's place.
    const use = html`<p class="hint">${t(others[other][1])}</p>`;
    const choices = html`
      <div class="fields">${this.#pick(host, "other", t("ui.share.what"), Object.keys(others) as Choices["other"][], (one) => t(others[one][0]))}</div>
      ${other === "porcupine.html" ? nothing : use}
      ${other === "story" || other === "scenario" || other === "events" ? nothing : this.#rangeField(host)}
      ${other === "sequence.mmd" || other === "shiviz.log" ? this.#checkbox(host, "heartbeats") : goal?.field}
    `;
    const start = other === "events" ? `${url}&limit=${previewedEvents}` : url;
    const shown = goal ? pictureUrl(base, { ...this.#chosen, picture: "stage" }, goal.at ?? range.to, range) : start;
    const preview = other === "porcupine.html" ? use : (other === "story" && host.noStory) || host.preview(shown);
    return { choices, preview, actions: [downloading(host, t("ui.share.export.do"), url)] };
  }

  #range({ at }: Host): Stretch {
    return this.#chosen.range ?? { from: 0, to: at };
  }

  #rangeField(host: Host): TemplateResult {
    return this.#line.view(host.model, host.at, this.#range(host), (range) => this.#set({ range }, host));
  }

  #set(change: Partial<Choices>, { say }: Host): void {
    this.#chosen = { ...this.#chosen, ...change };
    say("");
  }

  #pick<K extends "picture" | "format" | "theme" | "lang" | "other">(
    host: Host,
    name: K,
    label: string,
    values: readonly Choices[K][],
    said: (value: Choices[K]) => string,
    shown = this.#chosen[name],
  ): unknown {
    return host.pick(name, label, values, shown, said, (value) => this.#set({ [name]: value }, host));
  }

  #checkbox(host: Host, name: "legend" | "heartbeats"): TemplateResult {
    const toggle = (): void => this.#set({ [name]: !this.#chosen[name] }, host);
    return html`<label><input type="checkbox" name=${name} .checked=${this.#chosen[name]} @change=${toggle} /> ${host.model.words.t(`ui.share.${name}`)}</label>`;
  }

  async #save(host: Host, url: string, name: string, format: Choices["format"]): Promise<void> {
    const { t } = host.model.words;
    if (format === "svg") return host.report(await download(url, name));
    const job = {};
    this.#job = job;
    const progress = (done: number): void => {
      if (this.#job !== job) throw new Error("canceled");
      host.say(t("ui.share.encoding", { name, percent: 5 * Math.floor(20 * done) }));
    };
    progress(0);
    const result = format === "png" ? await save(url, name) : await saveFilm(url, name, format, progress);
    if (this.#job !== job) return;
    const failure = result === "overBudget" ? "ui.share.overBudget" : "ui.share.notSaved";
    this.#finish(host, t(result === "saved" ? "ui.share.saved" : failure, { name, format: formatNames[format] }));
  }

  #finish({ say }: Host, status: string): void {
    this.#job = undefined;
    say(status);
  }
}

/** An animation of a story with a title is named like the story's figure file. */
function titledName({ story }: Host, theme: string, format: string): string | undefined {
  if (!textIn(draft.choices.title, pageLanguage())) return undefined;
  return story?.figure?.replace(/\.html$/, `-${theme}.${format}`);
}

function figure(host: Host): Pane {
  const { words } = host.model;
  const src =
    host.story?.story && address(`/embed?story=${host.story.story}&lang=${pageLanguage()}${filePreviewFragment}`);
  const choices = html`<p class="hint">${words.t("ui.share.figure.use")}</p>`;
  return { choices, preview: host.noStory ?? pagePreview(src, words), actions: [figureAction(host)] };
}

export function figureAction(host: Host): Action {
  const label = host.model.words.t("ui.share.figure.download");
  return downloading(host, label, storyUrl("/figure.html", host.story, "&download=1"), host.story?.figure);
}

function downloading({ report }: Host, label: string, url: string | undefined, name = ""): Action {
  return { label, press: url ? () => void download(url, name).then(report) : undefined };
}
