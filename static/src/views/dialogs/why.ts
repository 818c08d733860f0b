// pg-why: the server's answer to a question. It opens with the record and what to do, then offers the replay as an experiment, and keeps
// the evidence under Details. In the playground it takes the card's place.
// It asks again when the paused cluster changes, and closes when it plays.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";

import { narrow } from "../../browser/panels";
import { parseAnswer, pathOf } from "../../commands/questions/answer";
import type { Answer, Cause, Claim, Replay } from "../../commands/questions/answer";
import type { Question } from "../../commands/questions/question";
import { whyNot } from "../../commands/obstacles";
import { isLed, relatedQuestions, replayCommands, withSubject } from "../../commands/questions/follow-ups";
import { address, isExported } from "../../wire/address";
import type { Command } from "../../wire/protocol";
import type { Read } from "../../wire/request";
import type { Model } from "../model";
import { chip } from "../shared/button";
import { Dialog } from "./dialog";
import type { Wanted } from "./dialog";
import { highlight, timeBar } from "./why-pictures";

/** A claim links to at most this many of its events, the latest ones. */
const maxLinks = 3;

/** A session takes this many commands at once, and one more after each pause, in ms. */
const burst = 30;
const pause = 60;

/** How long the cluster must stay unchanged before the question is asked again, in ms. */
const settling = 150;

/** Whether the time bar belongs in the short answer. If something has to be done, that comes first. */
function isAboutTime({ question, claims, timeBar: bar }: Answer): boolean {
  return question === "slow" || (bar?.without !== undefined && claims.every(({ remedies }) => remedies === undefined));
}

/** Whether the short answer already says what a step is for, so that its buttons are enough. */
function isSummarized({ kind, code, text }: Claim, { summary, causes = [] }: Answer): boolean {
  if (summary.principle !== undefined && text.includes(summary.principle)) return true;
  return [summary.lead, summary.rule, summary.advice].some((said) => said?.includes(text)) || (kind === "cause" && causes.some((cause) => cause.code === code));
}

/** What to ring in the picture: the faults on record, and the leaders that stopped. */
function faultsOf({ record: { faults = [], ends = [] } = {} }: Answer): readonly Cause[] {
  return [...faults, ...ends.filter(({ reason }) => reason === "crashed" || reason === "frozen")];
}

/** The link opens a new tab, which keeps the run. An exported site may not have the lesson. */
function lessonLink(name: string | undefined, label: string): TemplateResult | typeof nothing {
  return name === undefined || isExported() ? nothing : html`<p><a href=${address(`/lessons/${name}`)} target="_blank">${label}</a></p>`;
}

/** momentOf identifies a moment of the run by its branch and its last event. */
function momentOf({ travel, seq }: Model): string {
  return `${travel.branch} ${seq}`;
}

export class WhyDialog extends Dialog {
  #read: Read = async () => undefined;
  #question: Question = { ask: "leader" };
  #answer: Answer | "asking" | "failed" = "asking";
  #asked = 0;
  /** The moment that the question was last asked about. */
  #about = "";
  #timer: number | undefined;
  #wasPlaying = false;
  #panels: Model["panels"] | undefined;
  /** What had the focus before the answer opened. */
  #opener: Element | null = null;
  /** Set once the cluster has left the run that the answer is about, for the one in the experiment. */
  #replay: { readonly status: "busy" | "shown" | "failed"; readonly back: readonly Command[] } | undefined;

  /** The browser closes only modal dialogs on Escape. A menu or a dialog above the answer closes first. */
  connectedCallback(): void {
    document.addEventListener("keydown", ({ key, defaultPrevented, target }) => {
      const isBelow = target instanceof Element && target.closest("dialog:not(pg-why *), [popover]") !== null;
      if (key === "Escape" && !defaultPrevented && !isBelow && !this.isModal) this.close();
    });
  }

  override open(wanted: Wanted, read: Read): void {
    if (this.isShown) return this.prepare(wanted, read);
    this.#opener = document.activeElement;
    this.#panels = this.model?.panels;
    super.open(wanted, read);
    this.querySelector<HTMLElement>("header button")?.focus();
  }

  protected override prepare({ question = { ask: "leader" } }: Wanted, read: Read): void {
    this.#read = read;
    this.#turnTo(question);
  }

  override draw(model: Model): void {
    const starts = model.playing && !this.#wasPlaying;
    this.#wasPlaying = model.playing;
    // On a narrow screen, the answer hides the panels.
    const wantsPanel = model.panels !== this.#panels && this.isShown && matchMedia(narrow).matches;
    this.#panels = model.panels;
    if ((starts || wantsPanel) && !this.isModal) this.close();
    super.draw(model);
    if (!this.isShown || model.playing || model.looking || this.#replay || this.#about === momentOf(model)) return;
    this.#about = momentOf(model);
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => void (this.isShown && !this.#replay && this.#ask()), settling);
  }

  protected override inputs(model: Model): readonly unknown[] {
    return [...super.inputs(model), model.playing, model.story];
  }

  protected override heading({ words }: Model): string {
    if (this.#replay?.status === "shown") return words.t("ui.whyNot.replay.title");
    return words.first([`ui.whyNot.${this.#question.ask}`, "ui.whyNot.title"], this.#question) ?? "";
  }

  protected override content(model: Model): TemplateResult {
    const { t } = model.words;
    const answer = this.#answer;
    return html`
      <div class="answer" role="status" data-code=${typeof answer === "string" ? answer : answer.code}>${this.#summary(answer, model)}</div>
      ${typeof answer === "string" ? nothing : [this.#actions(answer, model), this.#replay ? nothing : this.#details(answer, model)]}
      ${this.#replay ? nothing : this.#others(model)}
      ${answer === "failed" || model.playing || model.looking ? html`<p>${chip({ label: t("ui.whyNot.again"), press: () => void this.#ask() })}</p>` : nothing}
    `;
  }

  protected override drawn(): void {
    const answer = this.#answer;
    const isOpen = this.querySelector(".answer") !== null;
    highlight(isOpen && this.#replay === undefined && typeof answer !== "string" ? faultsOf(answer) : []);
    if (this.isModal) return;
    document.body.toggleAttribute("data-answering", isOpen);
    // The card's question was hidden when the dialog closed, so the browser couldn't return the focus to it.
    if (!isOpen && this.#opener instanceof HTMLElement && document.activeElement?.matches("body, pg-why *")) this.#opener.focus();
    if (!this.isShown && !isOpen && this.#answer !== "asking") this.#opener = null;
  }

  #summary(answer: Answer | "asking" | "failed", model: Model): unknown {
    const { t } = model.words;
    if (answer === "asking") return t("ui.whyNot.asking");
    if (answer === "failed") return t(model.status !== "open" ? "ui.whyNot.lost" : this.#question.ask === "slow" ? "ui.whyNot.slow.none" : "ui.whyNot.failed");
    if (this.#replay?.status === "shown") return this.#replayed(answer, model);
    const { summary: { lead, rule = "", advice = "" } } = answer;
    const [because, next] = model.marked([rule, advice]);
    return html`
      <p class="cause">${lead}</p>
      ${rule === "" ? nothing : html`<p>${because}</p>`}
      ${isAboutTime(answer) ? timeBar(answer) : nothing}
      ${advice === "" ? nothing : html`<p>${next}</p>`}
      ${lessonLink(answer.lesson, t("ui.whyNot.lesson"))}
    `;
  }

  /** The answer is about the original run, so the card describes the one on the screen instead. */
  #replayed({ timeBar: bar }: Answer, { story, words }: Model): TemplateResult {
    return html`
      <p class="cause">${story?.title}</p>
      ${bar?.without === undefined ? nothing : html`<p>${words.t("ui.whyNot.replay.took", bar.without)}</p>`}
    `;
  }

  #claim(claim: Claim, model: Model): TemplateResult {
    return html`<span class="claim" data-kind=${claim.kind} data-claim=${claim.code}>${model.marked([claim.text])} ${this.#links(claim)}</span>`;
  }

  #links({ events = [], labels = [] }: Claim | Cause): readonly TemplateResult[] {
    const links = events.map(({ seq, at }, i) => {
      const show = (): void => {
        this.close();
        this.raise({ kind: "look", at, seq });
      };
      return html`<button class="cite" type="button" data-seq=${seq} title=${this.model?.words.t("ui.whyNot.jump", { at }) ?? ""} @click=${show}>${labels[i]}</button>`;
    });
    return links.slice(-maxLinks);
  }

  /** What to do: only the steps that were tested against the question. */
  #actions(answer: Answer, model: Model): TemplateResult {
    // On the replay's branch, the advice doesn't apply.
    const { claims = [], paused = false } = this.#replay ? {} : answer;
    const steps = claims.filter(({ obstacle, remedies }) => obstacle === true && remedies !== undefined);
    const alternatives = claims.filter(({ obstacle, remedies }) => obstacle !== true && remedies !== undefined);
    const waits = paused && claims.some(({ obstacle, kind }) => obstacle === true && kind === "future");
    const step = (claim: Claim): TemplateResult => html`
      <li data-code=${claim.code}>
        ${isSummarized(claim, answer) ? nothing : this.#claim(claim, model)}
        <span class="row"><span class="lead">${steps.length > 0 && !claim.obstacle && claim.remedies?.length === 1 ? model.words.t("ui.whyNot.or") : claim.lead}</span>${this.#buttons(claim, model)}</span>
      </li>
    `;
    return html`
      ${steps.length === 0 ? nothing : html`<ol class="obstacles">${steps.map(step)}</ol>`}
      ${alternatives.length === 0 ? nothing : html`<ul class="obstacles alternatives">${alternatives.map(step)}</ul>`}
      ${waits ? html`<p class="hint">${model.words.t("ui.whyNot.paused")}</p>` : nothing}
      ${this.#replayRow(answer, model)}
    `;
  }

  #details(answer: Answer, model: Model): TemplateResult {
    const { t } = model.words;
    const { question, claims, reach } = answer;
    const evidence = claims.filter((claim) => claim.remedies === undefined || isSummarized(claim, answer));
    const isAboutMajority = question === "leader" || question === "commit" || question === "progress";
    const { ends = [], faults = [] } = answer.record ?? {};
    const isNew = ({ events = [] }: Cause): boolean => !events.every(({ seq }) => ends.some((end) => end.events?.some((cited) => cited.seq === seq)));
    const links = [...ends, ...faults.filter(isNew)].flatMap((fact) => this.#links(fact));
    return html`
      ${links.length === 0 ? nothing : html`<p class="culprits">${links.slice(0, maxLinks)}</p>`}
      <details class="evidence">
        <summary>${t("ui.whyNot.details")}</summary>
        <p class="moment hint">${t("ui.whyNot.moment", { at: Math.round(answer.moment / 1000) * 1000 })}</p>
        <ul>
          ${evidence.map((claim) => html`<li data-code=${claim.code}>${this.#claim(claim, model)}</li>`)}
        </ul>
        ${isAboutTime(answer) ? nothing : timeBar(answer)}
        ${isAboutMajority ? html`<h3>${t("ui.whyNot.reach")}</h3><ul class="reach">${reach.map(({ text }) => html`<li>${text}</li>`)}</ul>` : nothing}
      </details>
    `;
  }

  /** The experiment. One button leads to its run and back, so that it keeps the focus. */
  #replayRow({ replay, moment, summary: { tested } }: Answer, model: Model): TemplateResult | typeof nothing {
    const { words: { t }, travel: { branch } } = model;
    if (replay === undefined) return nothing;
    const experiment = html`<p class="experiment hint">${tested}</p>`;
    // A lesson's player decides where its run goes.
    if (replayCommands(replay) === undefined || branch === undefined || model.lesson !== undefined) return experiment;
    const status = this.#replay?.status;
    const back: readonly Command[] = [{ do: "switch", branch }, { do: "seek", at: moment }];
    const why = status === "busy" ? t("ui.whyNot.replay.busy") : whyNot({ do: "branch" }, model);
    const press = (): void => void (why === undefined && (this.#replay ? this.#return() : this.#show(replay, back)));
    const label = t(status === undefined || status === "busy" ? "ui.whyNot.replay" : "ui.whyNot.replay.back");
    return html`
      ${experiment}
      <p class="row replay" data-status=${status ?? nothing}>
        ${chip({ label, why, press, look: status === "shown" ? "primary" : "" })}
        <span class="hint" role="status">${why ?? (status === undefined ? nothing : t(`ui.whyNot.replay.${status}`))}</span>
      </p>
    `;
  }

  async #show(replay: Replay, back: readonly Command[]): Promise<void> {
    this.#replay = { status: "busy", back };
    this.again();
    const asked = ++this.#asked;
    const status = (await this.#give(replayCommands(replay) ?? [])) ? "shown" : "failed";
    if (asked === this.#asked) this.#replay = { status, back };
    this.again();
  }

  async #return(): Promise<void> {
    if (await this.#give(this.#replay?.back ?? [])) this.#replay = undefined;
    this.again();
  }

  /** Gives commands one after the other, and stops at the first that is refused. */
  async #give(commands: readonly Command[]): Promise<boolean> {
    this.raise({ kind: "now" });
    for (const [i, command] of commands.entries()) {
      if (i >= burst) await new Promise((done) => setTimeout(done, pause));
      if (!(await new Promise<boolean | undefined>((done) => this.raise({ kind: "request", command, done })))) return false;
    }
    return true;
  }

  #others({ state, words }: Model): TemplateResult | typeof nothing {
    const others = relatedQuestions(this.#question, state, words);
    const isAnswered = typeof this.#answer !== "string" && this.#question.ask !== "slow" && isAboutTime(this.#answer);
    if (others.length === 0 || isAnswered) return nothing;
    return html`<p class="row others">${others.map(({ label, question }) => chip({ label, look: "plain", press: () => this.#turnTo(question) }))}</p>`;
  }

  #turnTo(question: Question): void {
    this.#question = withSubject(question, this.model?.state.operations ?? [], this.model !== undefined && !isLed(this.model.state));
    this.#answer = "asking";
    this.#replay = undefined;
    this.#redraw();
    void this.#ask();
  }

  /** Another answer may not have the button that had the focus. */
  #redraw(): void {
    const hadFocus = this.contains(document.activeElement);
    this.again();
    if (hadFocus && !this.contains(document.activeElement)) this.querySelector<HTMLElement>("header button")?.focus();
  }

  #buttons({ remedies = [], deeds = [] }: Claim, model: Model): readonly TemplateResult[] {
    return remedies.map((command, i) => this.act(deeds[i] ?? command.do, command, model, { look: i === 0 ? "primary" : "" }));
  }

  async #ask(): Promise<void> {
    if (this.model === undefined) return;
    const asked = ++this.#asked;
    this.#about = momentOf(this.model);
    const lang = document.documentElement.lang.slice(0, 2);
    const answer = parseAnswer(await this.#read(pathOf(this.#question, lang, this.model)));
    if (asked !== this.#asked) return;
    this.#answer = answer ?? "failed";
    this.#replay = undefined;
    this.#redraw();
  }
}
