// The card with the stage's task, the editor, and a drawer for the hints, the API and the file.

import { html, nothing, render, type TemplateResult } from "lit-html";

import { button, card, type Press, type Tone, toneMark } from "../views/card";
import { address } from "../wire/address";
import type { Translator } from "../words/i18n";
import { stages } from "./engine/stages";
import { prose, reference } from "./reference";
import type { Best, Version } from "./saved";
import { solutionLines } from "./solution";

export type Status = { readonly text: string; readonly tone?: Tone | undefined; readonly action?: Press | undefined };

export type Task = {
  readonly stage: number;
  readonly passed: readonly number[];
  readonly status: Status;
  readonly notice: Status | undefined;
};

export type Commands = {
  go(stage: number): void;
  takeOurs(): void;
  download(): void;
  open(file: File): void;
  restore(code: string): void;
  best(): Best | undefined;
  versions(): readonly Version[];
};

const drawers = ["task", "hint", "api", "file"] as const;

/** After these, the last hint is our code. */
const textHints = 2;

export class TaskCard {
  readonly #element: HTMLElement;
  readonly #editor: HTMLElement;
  readonly #words: Translator;
  readonly #commands: Commands;
  #drawer: (typeof drawers)[number] | undefined = "task";
  #hints = 1;
  #isDone = false;
  #task: Task | undefined;
  /** On a wide screen, the task is above the picture, which leaves this card to the editor. */
  readonly #brief = Object.assign(document.createElement("div"), { id: "brief" });
  readonly #wide = matchMedia("(min-width: 1200px)");

  constructor(element: HTMLElement, editor: HTMLElement, words: Translator, commands: Commands) {
    this.#element = element;
    this.#editor = editor;
    this.#words = words;
    this.#commands = commands;
    element.replaceChildren();
    // The playground's shortcuts are single letters.
    for (const one of [element, this.#brief]) one.addEventListener("keydown", (event) => event.stopPropagation());
    this.#brief.dataset["textOf"] = element.id;
    element.after(this.#brief);
    this.#wide.addEventListener("change", () => this.#task && this.draw(this.#task));
  }

  draw(task: Task): void {
    const { t } = this.#words;
    const { stage, passed, status, notice } = task;
    if (stage !== this.#task?.stage) [this.#drawer, this.#hints, this.#isDone] = ["task", 1, passed.includes(stage)];
    // On its first pass, a task makes room for the cluster.
    if (status.tone === "right" && !this.#isDone) {
      this.#isDone = true;
      if (this.#drawer === "task" && this.#wide.matches) this.#drawer = undefined;
    }
    this.#task = task;
    const step = (_: unknown, i: number): TemplateResult => {
      const [title, isPassed] = [this.#title(i + 1), passed.includes(i + 1)];
      return html`<button type="button" title=${title} aria-label=${isPassed ? t("build.stage.passed", { title }) : title}
        aria-current=${i + 1 === stage ? "step" : nothing} ?data-passed=${isPassed}
        @click=${() => this.#commands.go(i + 1)}>${i + 1}${isPassed ? " ✓" : ""}</button>`;
    };
    const toggle = (drawer: (typeof drawers)[number]): TemplateResult => {
      const press = (): void => {
        this.#drawer = drawer === this.#drawer ? undefined : drawer;
        this.draw(task);
        this.#element.querySelector(".drawer")?.scrollTo(0, 0);
      };
      return html`<button type="button" aria-expanded=${drawer === this.#drawer} @click=${press}>${t(`build.drawer.${drawer}`)}</button>`;
    };
    const isBeside = this.#drawer === "task" && this.#wide.matches;
    const drawer =
      this.#drawer &&
      html`<div class="drawer" data-name=${this.#drawer} ?data-unspoken=${this.#drawer === "api" || this.#drawer === "file"} role="group" aria-label=${t(`build.drawer.${this.#drawer}`)} tabindex="0">${this.#content(task)}</div>`;
    render(isBeside ? drawer : nothing, this.#brief);
    const view = card({
      speaks: true,
      header: html`<nav aria-label=${t("build.stages")}>${stages.map(step)}</nav>`,
      title: this.#title(stage),
      body: html`<div class="tab-list toggles" data-unspoken>${drawers.map(toggle)}</div>
        ${isBeside ? nothing : drawer}
        <div role="alert">${notice && html`<p class="callout ${notice.tone ? "" : "warning"}">${prose(notice.text)} ${notice.action && button(notice.action, "main")}</p>`}</div>
        ${this.#editor}`,
      footer: html`<p role="status" aria-live="off" data-text-of=${this.#element.id} data-tone=${status.tone ?? nothing}>${status.tone && toneMark(status.tone)}<span>${prose(status.text)}</span></p>
        ${status.action && button(status.action, status.tone === "right" ? "main" : "")}`,
    });
    this.#element.dataset["drawer"] = this.#drawer ?? "";
    render(view, this.#element);
  }

  #text(stage: number, part: string): string {
    return this.#words.first([`build.stage.${stages[stage - 1]?.name}.${part}`], {}) ?? "";
  }

  #title(stage: number): string {
    return this.#words.t("build.stage", { stage, title: this.#text(stage, "title") });
  }

  #content(task: Task): TemplateResult {
    if (this.#drawer === "api") return reference(this.#words);
    if (this.#drawer === "file") return this.#file();
    if (this.#drawer === "hint") return this.#hint(task);
    const { t } = this.#words;
    const { section, lesson } = stages[task.stage - 1] ?? stages[0];
    const [lead, ...rules] = this.#text(task.stage, "task").split("\n");
    return html`<p>${prose(lead)}</p><ul>${rules.map((rule) => html`<li>${prose(rule)}</li>`)}</ul>
      <p><a href="https://raft.github.io/raft.pdf" target="_blank" rel="noreferrer">${t("build.paper", { section })}</a>
        · <a href=${address(`/lessons/${lesson}`)} target="_blank">${t("build.lesson")}</a></p>`;
  }

  #hint(task: Task): TemplateResult {
    const { t } = this.#words;
    const more = (): void => {
      this.#hints++;
      this.draw(task);
    };
    const showsCode = this.#hints > textHints;
    const next = showsCode
      ? { label: t("build.hint.take"), press: () => this.#commands.takeOurs() }
      : { label: t(this.#hints < textHints ? "build.hint.more" : "build.hint.code"), press: more };
    const texts = Array.from({ length: Math.min(this.#hints, textHints) }, (_, i) =>
      this.#text(task.stage, `hint${i + 1}`),
    );
    return html`<div>${showsCode ? html`<p>${t("build.hint.ours")}</p>` : texts.map((text) => html`<p>${prose(text)}</p>`)}</div>
      ${button(next)}${showsCode ? this.#changes(task.stage) : nothing}`;
  }

  /** The functions that our code changes in a stage. */
  #changes(stage: number): TemplateResult {
    const lines = solutionLines(stage, this.#words);
    const starts = lines.flatMap(({ text }, i) => (text.startsWith("function") ? [i] : []));
    const shown = starts
      .map((start, i) => lines.slice(start, starts[i + 1]).filter(({ text }) => !text.startsWith("//")))
      .filter((part) => part.some(({ isNew }) => isNew));
    return html`<pre translate="no">${shown.flat().map(({ text, isNew }) => (isNew ? html`<ins>${text}\n</ins>` : `${text}\n`))}</pre>`;
  }

  #file(): TemplateResult {
    const { t } = this.#words;
    const choose = ({ target }: Event): void => {
      const input = target as HTMLInputElement;
      if (input.files?.[0]) this.#commands.open(input.files[0]);
      input.value = "";
    };
    const version = ({ time, code }: Version): TemplateResult => {
      const when = new Date(time).toLocaleString(document.documentElement.lang);
      const label = t("build.file.restore", { when, lines: code.split("\n").length });
      return html`<p>${button({ label, press: () => this.#commands.restore(code) }, "plain")}</p>`;
    };
    const best = this.#commands.best();
    const restoreBest = best && {
      label: t("build.file.best.restore", best),
      press: () => this.#commands.restore(best.code),
    };
    return html`<p>${t("build.file.about")}</p>
      <p>${button({ label: t("build.file.download"), press: () => this.#commands.download() })}
        <label class="press"><input class="unseen" type="file" @change=${choose} />${t("build.file.open")}</label></p>
      ${restoreBest && html`<p>${button(restoreBest, "plain")}</p>`}
      ${this.#commands.versions().map(version)}`;
  }
}
