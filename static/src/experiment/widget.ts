// The answer, plot and controls of one experiment.

import { html, nothing, render, type TemplateResult } from "lit-html";
import {
  type Definition,
  type Figure,
  fetchResults,
  type Labeled,
  type Param,
  Rejected,
  type Result,
  runURL,
} from "./api";
import { curvesOf, emptyCurve, worstRun } from "./curves";
import { glance, shownFigures } from "./glance";
import { Labels } from "./labels";
import { changedParams, completeQuery, hiddenIn, positionOf, seriesIn, withPosition } from "./params";
import { type Hit, Plot } from "./plot";
import { Runner, type Source } from "./runner";
import { styleOf } from "./series-style";
import { resultTable } from "./table";

export type Settings = {
  readonly query: string;
  /** The query whose result the axes leave room for. */
  readonly fit: string | undefined;
  /** The names of the sliders to show. The default is all of them. */
  readonly sliders: readonly string[] | undefined;
  readonly paused: boolean;
};

export class Widget {
  readonly #host: HTMLElement;
  readonly #root = document.createElement("div");
  readonly #definition: Definition;
  readonly #labels: Labels;
  readonly #runner: Runner;
  /** Runs Settings.fit. If it fails, the axes just fit what is drawn. */
  readonly #fit: Runner;
  #hidden = new Set<number>();
  #plot: Plot | undefined;
  #settings: Settings | undefined;
  #query = "";
  #dragging = false;
  #tableOpen = false;
  #hit: Hit | undefined;

  constructor(host: HTMLElement, definition: Definition) {
    this.#host = host;
    this.#definition = definition;
    this.#labels = new Labels(definition, document.documentElement.lang);
    const source: Source = (query, signal) => fetchResults(definition.experiment, query, signal);
    this.#runner = new Runner(source, () => this.#resultChanged());
    this.#fit = new Runner(source, () => this.#redraw());
    this.#root.className = "experiment";
    host.append(this.#root);
    document.addEventListener("keydown", this.#dismissTooltip);
  }

  readonly #dismissTooltip = ({ key }: KeyboardEvent): void => {
    if (key === "Escape") this.#point(undefined);
  };

  configure(settings: Settings): void {
    const before = this.#settings;
    this.#settings = settings;
    const query = settings.query === before?.query ? this.#query : completeQuery(this.#experiment, settings.query);
    const unchanged = query === this.#query && settings.paused === before?.paused;
    this.#query = query;
    if (before === undefined) this.#hidden = hiddenIn(this.#experiment, settings.query);
    if (unchanged) this.#render();
    else if (settings.paused) this.#runner.reset();
    else {
      this.#runner.keep();
      this.#runner.run(query);
    }
    if (settings.fit === before?.fit) return;
    if (settings.fit === undefined) this.#fit.reset();
    else this.#fit.run(completeQuery(this.#experiment, settings.fit));
  }

  destroy(): void {
    this.#runner.reset();
    this.#fit.reset();
    this.#plot?.destroy();
    this.#root.remove();
    document.removeEventListener("keydown", this.#dismissTooltip);
  }

  get #experiment(): Definition["experiment"] {
    return this.#definition.experiment;
  }

  get #isCompact(): boolean {
    return this.#host.hasAttribute("compact");
  }

  /** The compact layout has no figures, because the text around it states the result. */
  get #figures(): readonly Figure[] {
    const { current } = this.#runner;
    return this.#isCompact || current === undefined ? [] : shownFigures(current, this.#hidden);
  }

  /** A result that only lacked some of the series would be hidden behind the current one. */
  get #previous(): Result | undefined {
    const { previous } = this.#runner;
    const count = (query: string): number => seriesIn(this.#experiment, query).length;
    return previous !== undefined && count(previous.query) < count(this.#query) ? undefined : previous;
  }

  #resultChanged(): void {
    const { state, current } = this.#runner;
    if (state !== "running" && !this.#dragging) this.#holdAnswerHeight(false);
    this.#redraw();
    if (state === "done") this.#emit("experiment-result", { params: this.#query, sentence: current?.sentence });
  }

  #redraw(): void {
    this.#hit = undefined;
    this.#render();
    const shown = seriesIn(this.#experiment, this.#query).filter((series) => !this.#hidden.has(series));
    const curves = (result: Result | undefined) =>
      (result ? curvesOf(this.#definition, result) : []).map((curve, i) => (shown.includes(i) ? curve : emptyCurve));
    this.#plot ??= new Plot(this.#part(".canvas"), this.#definition, this.#labels);
    const reserved = this.#fit.current ? curvesOf(this.#definition, this.#fit.current) : [];
    const quoted = this.#figures.map(({ run }) => run);
    this.#plot.show({ current: curves(this.#runner.current), previous: curves(this.#previous), reserved, quoted });
  }

  #render(): void {
    this.#host.dataset["state"] = this.#runner.state;
    const shown = this.#experiment.params.filter(({ name }) => this.#settings?.sliders?.includes(name) ?? true);
    const controls = shown.map((param) => (param.choices ? this.#choice(param) : this.#slider(param)));
    const sliders = html`<div class="sliders">${controls}</div>`;
    const answer = this.#isCompact ? nothing : this.#answer();
    render([answer, this.#chart(), shown.length > 0 ? sliders : nothing, this.#outcome()], this.#root);
    if (this.#hit === undefined) return;
    // The content security policy forbids style attributes, but not this.
    const { style } = this.#part(".run-tip");
    style.setProperty("--left", `${this.#hit.left}px`);
    style.setProperty("--top", `${this.#hit.top}px`);
    style.setProperty("--share", String(this.#hit.left / this.#part(".canvas").clientWidth));
  }

  #answer(): TemplateResult {
    const { state, current, error } = this.#runner;
    if (state === "failed") return html`<div class="glance">${this.#failure(error)}</div>`;
    const figures = this.#figures;
    if (current !== undefined && figures.length > 0) return html`<div class="glance">${glance(current, figures)}</div>`;
    const standIn = state === "done" ? current?.sentence : this.#labels.t("ui.experiments.running");
    return html`<div class="glance"><p class="finding">${standIn}</p></div>`;
  }

  #failure(error: unknown): TemplateResult {
    const { t } = this.#labels;
    return html`
      <p class="failure" role="alert">
        ${error instanceof Rejected ? t("ui.experiments.rejected", { reason: error.message }) : t("ui.experiments.failed")}
        <button class="chip" type="button" @click=${() => this.#runner.run(this.#query)}>${t("ui.experiments.retry")}</button>
      </p>
    `;
  }

  #chart(): TemplateResult {
    const { x, y } = this.#experiment;
    const { current, state } = this.#runner;
    const label = this.#labels.t("ui.experiments.plot", { x: this.#labels.axis(x), y: this.#labels.axis(y) });
    const done = current?.query === this.#query ? current.runs.length / current.total : 0;
    return html`
      <div class="chart">
        <div class="plot ${this.#hit ? "hit" : ""}" @pointermove=${(event: PointerEvent) => this.#point(event)}
          @pointerleave=${() => this.#point(undefined)}>
          <div class="canvas" role="img" aria-label=${label} @click=${(event: MouseEvent) => this.#open(event)}></div>
          <progress value=${done} ?hidden=${state !== "running"} aria-label=${this.#labels.t("ui.experiments.running")}></progress>
          <p class="setting">${this.#isCompact ? this.#labels.timeouts(this.#query) : nothing}</p>
          ${this.#tooltip()}
        </div>
        <div class="series-key" role="group" aria-label=${this.#labels.t("ui.experiments.legend")}>
          ${seriesIn(this.#experiment, this.#query).map((index) => this.#legendEntry(index))}
        </div>
        ${this.#experiment.published ? html`<p class="hint">${this.#labels.t("ui.experiments.published")}</p>` : nothing}
        <p class="previous">${this.#previousEntry()}</p>
      </div>
    `;
  }

  #tooltip(): TemplateResult | typeof nothing {
    const [spot, result] = [this.#hit?.spot, this.#runner.current];
    if (spot === undefined || result === undefined) return nothing;
    const { run, y } = spot;
    const isChance = this.#experiment.plot === "chance";
    const label = isChance ? this.#labels.run(run, this.#labels.percent(y)) : this.#labels.run(run);
    return html`
      <a class="run-tip" tabindex="-1" target="_blank" rel="noopener nofollow"
        href=${runURL(this.#experiment.name, result.query, run.run)}>
        <span><b>${label}</b> ${this.#labels.t(isChance ? "ui.experiments.run.openWorst" : "ui.experiments.run.open")}</span>
      </a>
    `;
  }

  #point(event: MouseEvent | undefined): void {
    const hit = event && this.#plot?.hit(event);
    if (hit?.spot === this.#hit?.spot) return;
    this.#hit = hit;
    this.#render();
  }

  /** A link opens the run, because an exported site knows how to follow links. */
  #open(event: MouseEvent): void {
    this.#point(event);
    this.#root.querySelector<HTMLElement>(".run-tip")?.click();
  }

  #legendEntry(series: number): TemplateResult {
    const { color, dash, symbol } = styleOf(series);
    const toggle = (): void => {
      if (!this.#hidden.delete(series)) this.#hidden.add(series);
      this.#redraw();
      this.#announceChange();
    };
    return html`
      <button type="button" aria-pressed=${!this.#hidden.has(series)} @click=${toggle}>
        <svg viewBox="-18 -6 36 12" aria-hidden="true" color="var(${color})">
          <path class="stroke" d="M-18 0H18" stroke-dasharray=${dash.join(" ") || "none"} /><path d=${symbol} />
        </svg>${this.#labels.series(series)}
      </button>
    `;
  }

  #previousEntry(): TemplateResult | typeof nothing {
    const [previous, current] = [this.#previous, this.#runner.current];
    if (previous === undefined) return nothing;
    const { t } = this.#labels;
    const range = this.#isCompact ? this.#labels.timeouts(previous.query) : undefined;
    const changes = changedParams(this.#experiment.params, previous.query, current?.query ?? this.#query).map(
      (param) =>
        range !== undefined && ["timeout", "spread"].includes(param.name)
          ? range
          : t("ui.experiments.setting", { label: param.label, value: this.#labels.setting(param, previous.query) }),
    );
    const settings = [...new Set(changes)];
    const key = settings.length === 0 ? "ui.experiments.previous.plain" : "ui.experiments.previous";
    return html`
      <svg viewBox="-18 -6 36 12" aria-hidden="true"><path class="stroke" d="M-18 0H18" /></svg>
      <span>${t(key, { settings: settings.join(" · ") })}</span>
    `;
  }

  #move(param: Param, position: number): void {
    // One drag passes many values. The comparison is with the one where it began.
    if (!this.#dragging) this.#runner.keep();
    this.#holdAnswerHeight(true);
    this.#dragging = true;
    this.#query = withPosition(this.#query, param, position);
    if (this.#settings?.paused) this.#render();
    else this.#runner.run(this.#query);
  }

  readonly #release = (): void => {
    this.#dragging = false;
    if (this.#runner.state !== "running") this.#holdAnswerHeight(false);
    this.#announceChange();
  };

  /** The controls are below the answer, and must stay under the pointer while new runs arrive. */
  #holdAnswerHeight(isHeld: boolean): void {
    const answer = this.#root.querySelector<HTMLElement>(".glance");
    if (answer === null) return;
    const { height } = answer.getBoundingClientRect();
    this.#root.style.setProperty("--answer-height", isHeld ? `${height}px` : null);
  }

  #announceChange(): void {
    const hidden = this.#experiment.series.filter((_, index) => this.#hidden.has(index));
    this.#emit("experiment-change", { params: this.#query, hide: hidden.map(({ name }) => name).join(",") });
  }

  #slider(param: Param): TemplateResult {
    const value = this.#labels.setting(param, this.#query);
    const move = ({ target }: Event): void => this.#move(param, (target as HTMLInputElement).valueAsNumber);
    return html`
      <label class="slider">
        <span>${param.label}</span> <b aria-hidden="true">${value}</b>
        <input type="range" name=${param.name} min=${param.min} max=${param.max} step=${param.step}
          .value=${String(positionOf(param, this.#query))} aria-valuetext=${value} @input=${move} @change=${this.#release} />
      </label>
    `;
  }

  #choice(param: Param): TemplateResult {
    const chip = ({ name, label }: Labeled, position: number): TemplateResult => html`
      <label>
        <input type="radio" name=${param.name} value=${name} .checked=${position === positionOf(param, this.#query)}
          @input=${() => this.#move(param, position)} @change=${this.#release} /><span>${label}</span>
      </label>
    `;
    // The form keeps the radio buttons of two experiments on one page apart.
    return html`
      <form>
        <p aria-hidden="true">${param.label}</p>
        <div class="choice" role="radiogroup" aria-label=${param.label}>${param.choices?.map(chip)}</div>
      </form>
    `;
  }

  #outcome(): TemplateResult {
    const { state, current, error } = this.#runner;
    return html`
      <div class="findings">
        ${state === "failed" && this.#isCompact ? this.#failure(error) : nothing}
        <p class="unseen" role="status">${state === "done" ? current?.sentence : ""}</p>
        ${current === undefined ? nothing : [this.#worstRun(current), this.#details(current), this.#table(current)]}
      </div>
    `;
  }

  /** Without figures, the sentence takes their place above the plot. */
  #details({ sentence }: Result): TemplateResult | typeof nothing {
    if (this.#figures.length === 0) return nothing;
    return html`
      <details>
        <summary>${this.#labels.t("ui.experiments.details")}</summary>
        <p class="finding">${sentence}</p>
      </details>
    `;
  }

  #worstRun(result: Result): TemplateResult | typeof nothing {
    const { higherIsBetter } = this.#definition;
    const run = worstRun(result, higherIsBetter, this.#hidden);
    if (run === undefined) return nothing;
    const { t } = this.#labels;
    const isChance = this.#experiment.plot === "chance";
    const count = result.runs.filter(({ series }) => !this.#hidden.has(series)).length;
    return html`
      <div class="open">
        <p class="worst">
          <a class="chip primary" href=${runURL(this.#experiment.name, result.query, run.run)} target="_blank"
            rel="noopener nofollow">${t(higherIsBetter || isChance ? "ui.experiments.openWorst" : "ui.experiments.openSlowest")}</a>
          <span>${this.#labels.run(run)}</span>
        </p>
        <p class="hint">
          ${t(isChance ? "ui.experiments.chances" : "ui.experiments.count", { count: this.#labels.number(count) })}
          ${this.#experiment.plot === "curve" ? t(this.#experiment.x.categories ? "ui.experiments.bars" : "ui.experiments.medians") : nothing}
        </p>
      </div>
    `;
  }

  #table(result: Result): TemplateResult {
    const toggled = ({ target }: Event): void => {
      this.#tableOpen = (target as HTMLDetailsElement).open;
      this.#render();
    };
    return html`
      <details class="run-table" @toggle=${toggled}>
        <summary>${this.#labels.t("ui.experiments.table")}</summary>
        <div>${this.#tableOpen ? resultTable(this.#definition, result, this.#labels) : nothing}</div>
      </details>
    `;
  }

  #part(selector: string): HTMLElement {
    return this.#root.querySelector(selector) as HTMLElement;
  }

  #emit(type: string, detail: object): void {
    this.#host.dispatchEvent(new CustomEvent(type, { bubbles: true, detail }));
  }
}
