// Plays the run that proves an answer. The run is an embedded playground in a frame, so the exercise stays as it is.

import type { TemplateResult } from "lit-html";
import { html, nothing } from "lit-html";
import { keyed } from "lit-html/directives/keyed.js";

import { Calls } from "../embed/calls";
import type { RaftCommand } from "../embed/embed";
import { address, isExported } from "../wire/address";
import type { Translator } from "../words/i18n";
import type { ExerciseID, Witness } from "./api";
import { fetchWitness, pageLanguage } from "./api";
import { stretchAt } from "./narration";
import { press } from "./press";

export type Request = {
  readonly id: ExerciseID;
  readonly answers: readonly unknown[];
  readonly witnesses: readonly { readonly caption: string }[];
  readonly words: Translator;
  readonly draw: () => void;
  readonly leave: () => void;
};

type Keyframe = { readonly state: { readonly now: number; readonly violations?: readonly unknown[] | null } };

/** How often to ask the frame for its time, in ms. An embed reports events, but not its clock. */
const pollMs = 200;

/** The URL of a page. A static host may serve a page only under its file's name. */
function pageURL(path: string): string {
  if (!isExported()) return address(path);
  return address(`${path}/${location.pathname.endsWith("/") ? "" : "index.html"}`);
}

export class Watch {
  readonly #request: Request;
  readonly #calls = new Calls(() => undefined);
  #n = 0;
  #run: Witness | "failed" | undefined;
  #time = 0;
  #speed = 0;
  #violations = 0;
  /** Whether the run has yet to stop at its end. After that, the learner may play on. */
  #stops = true;
  #poll: ReturnType<typeof setTimeout> | undefined;

  constructor(request: Request) {
    this.#request = request;
    addEventListener("message", this.#onMessage);
    void this.#load(0);
  }

  close(): void {
    removeEventListener("message", this.#onMessage);
    this.#disconnect();
  }

  view(): TemplateResult {
    const { id, witnesses, words, leave } = this.#request;
    const { t } = words;
    const run = this.#run;
    const back = (): void => {
      this.close();
      leave();
    };
    const note = typeof run === "object" ? stretchAt(run, this.#time).text : undefined;
    const other = (): void => void this.#load((this.#n + 1) % witnesses.length);
    return html`<section class="watching" ?data-ended=${!this.#stops}
      @keydown=${({ key }: KeyboardEvent) => key === "Escape" && back()}>
      <div class="story">
        <h2 tabindex="-1">${witnesses[this.#n]?.caption}</h2>
        <p role="status">${run === "failed" ? t("ui.practice.failed") : note}</p>
      </div>
      ${typeof run === "object" ? keyed(run, html`<iframe name=${frameName(id, run)} title=${t("ui.practice.watch.frame")} src=${frameURL(run)}></iframe>`) : html`<div></div>`}
      <div class="actions">
        ${press(t(run === "failed" ? "ui.practice.retry" : "ui.practice.watch.replay"), () => void this.#replay())}
        ${witnesses.length > 1 ? press(t("ui.practice.watch.other"), other) : nothing}
        ${press(t("ui.practice.watch.back"), back, "main")}
      </div>
    </section>`;
  }

  async #load(n: number): Promise<void> {
    const { id, answers, draw } = this.#request;
    this.#disconnect();
    this.#n = n;
    this.#run = undefined;
    const run = await fetchWitness(id, answers, n).catch(() => "failed" as const);
    if (this.#n !== n) return;
    this.#run = run;
    this.#time = run === "failed" ? 0 : run.from;
    this.#stops = true;
    draw();
  }

  #disconnect(): void {
    clearTimeout(this.#poll);
    this.#calls.cut();
  }

  readonly #onMessage = ({ source, data }: MessageEvent<{ type?: string } | null>): void => {
    const frame = document.querySelector<HTMLIFrameElement>(".watching iframe")?.contentWindow;
    if (!frame || source !== frame || data?.type !== "raft.ready") return;
    const { port1, port2 } = new MessageChannel();
    this.#disconnect();
    this.#calls.connect(port1);
    frame.postMessage({ type: "raft.connect" }, "*", [port2]); // in a sandbox, the frame has no origin
    void this.#replay().then(() => this.#follow());
  };

  async #replay(): Promise<void> {
    const run = this.#run;
    if (run === "failed") return this.#load(this.#n);
    if (run === undefined) return;
    await this.#do({ do: "seek", at: run.from });
    this.#stops = true;
    this.#speed = 0;
    await this.#pace(run, run.from);
    await this.#do({ do: "play" });
  }

  async #follow(): Promise<void> {
    const keyframe = await this.#calls.ask<Keyframe>({}, () => undefined).catch(() => undefined);
    const run = this.#run;
    if (keyframe === undefined || typeof run !== "object") return;
    this.#poll = setTimeout(() => void this.#follow(), pollMs);
    this.#time = keyframe.state.now;
    const violations = keyframe.state.violations?.length ?? 0;
    if (this.#stops && this.#time >= run.at) {
      this.#stops = false;
      await this.#do({ do: "pause" });
      if (this.#time > run.at) await this.#do({ do: "seek", at: run.at });
    } else if (this.#stops) {
      await this.#pace(run, this.#time);
      // The playground pauses at every violation, but an early one only leads up to the damage at the end.
      if (violations > this.#violations) await this.#do({ do: "play" });
    }
    this.#violations = violations;
    this.#request.draw();
  }

  /** A run without notes keeps the embed's automatic speed. */
  async #pace(run: Witness, time: number): Promise<void> {
    const { speed } = stretchAt(run, time);
    if (speed === this.#speed || run.notes.length === 0) return;
    this.#speed = speed;
    await this.#do({ do: "speed", x: speed });
  }

  /** The frame shows its own errors. */
  #do(command: RaftCommand): Promise<unknown> {
    return this.#calls.ask({ command }, () => undefined).catch(() => undefined);
  }
}

/** Tells the embed what to leave out. In a puzzle about logs, the clients only served to fill them. */
function frameName({ kind }: ExerciseID, { notes }: Witness): string {
  const isAboutLogs = ["who-can-win", "safe-entries", "possible-logs", "paxos-value"].includes(kind);
  return `raft-witness${notes.length > 0 ? " narrated" : ""}${isAboutLogs ? " no-clients" : ""}`;
}

function frameURL({ scenario, from }: Witness): string {
  const theme = document.documentElement.dataset["theme"] ?? "auto";
  const query = { scenario, at: String(from), controls: "play", theme, lang: pageLanguage(), begin: "1" };
  return `${pageURL("/embed")}?${new URLSearchParams(query)}`;
}
