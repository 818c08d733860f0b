// pg-options: the core's options on every server or on one, and the election timers that run.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";

import { configureCommand, leastMs, mostMs, numbers, settingsOf } from "../../commands/forms/options-form";
import type { Options, ServerName } from "../../wire/protocol";
import type { Model } from "../model";
import { Dialog } from "./dialog";
import { numberField } from "./fields";
import type { Wanted } from "./dialog";

type Flag = { [K in keyof Options]-?: Required<Options>[K] extends boolean ? K : never }[keyof Options];

export class OptionsDialog extends Dialog {
  /** The servers whose election timers are to be aligned. */
  #chosen: ReadonlySet<ServerName> = new Set();

  /** The server whose own options are shown; none: those of all. */
  #server: ServerName | undefined;

  protected override prepare({ server }: Wanted): void {
    this.#chosen = new Set();
    this.#server = server;
  }

  protected override heading({ words }: Model): string {
    return this.#server === undefined ? words.t("ui.options.title") : words.t("ui.menu.options", { server: this.#server });
  }

  protected override content(model: Model): TemplateResult {
    const { t } = model.words;
    const { options, electionTimeout: [low, high], heartbeat } = settingsOf(this.#server, model.state);
    const inPaxos = model.state.algorithm !== undefined;
    const flag = (name: Flag, disabled = false): TemplateResult => html`
      <label class="switch"><input type="checkbox" name=${name} ?checked=${options[name]} ?disabled=${disabled} />${t(`ui.options.${name}`)}</label>
    `;
    const number = (name: keyof typeof numbers): TemplateResult => numberField(name, t(`ui.options.${name}`), options[name], 0, numbers[name], "1");
    const time = (name: "low" | "high" | "heartbeat", micros: number): TemplateResult =>
      numberField(name, t(`ui.options.${name}`), micros / 1000, leastMs, mostMs, "any", name === "low");
    return html`
      <div class="fields" @input=${() => this.#order()}>
        ${time("low", low)}${time("high", high)}${time("heartbeat", heartbeat)}
      </div>
      ${this.#server === undefined ? this.#timers(model) : html`<p class="hint">${t("ui.options.hintOne")}</p>`}
      ${inPaxos ? html`<div class="fields long">${number("maxInFlight")}</div>` : html`
      <h3>${t("ui.options.elections")}</h3>
      <div class="flags" @change=${() => this.again()}>
        ${flag("preVote")}${flag("checkQuorum")}${flag("leaderLease", !this.#ticked("checkQuorum", options.checkQuorum))}
        ${this.#ticked("checkQuorum", options.checkQuorum) ? nothing : html`<p class="hint">${t("refusal.leaseAlone")}</p>`}
      </div>
      <div class="fields long">${number("clockDrift")}</div>
      <h3>${t("ui.options.replication")}</h3>
      <div class="flags">${flag("emptyHeartbeats")}${flag("manualLeave")}</div>
      <div class="fields long">
        ${number("maxBatch")}${number("maxInFlight")}${number("snapshotEvery")}${number("snapshotChunk")}
      </div>`}
      <div class="flags">${flag("waitForDisk")}</div>
      <footer>
        ${this.#server === undefined ? nothing : this.act(t("ui.options.follow"), { do: "configure", server: this.#server }, model)}
        <button class="chip primary" type="submit">${t("ui.options.do")}</button>
      </footer>
    `;
  }

  /** What is done to timers takes effect at once: it is no option. */
  #timers(model: Model): TemplateResult {
    const { t } = model.words;
    const servers = model.state.servers.map(({ server }) => server).filter((name) => this.#chosen.has(name));
    return html`
      <h3>${t("ui.options.timers")}</h3>
      <p class="hint">${model.marked([t("ui.options.align.hint")])}</p>
      ${this.ticks(t("ui.options.timers"), model, this.#chosen, (chosen) => (this.#chosen = chosen))}
      <div class="row">
        ${this.act(t("ui.options.align"), servers.length === 0 ? { do: "align" } : { do: "align", servers }, model)}
        ${this.act(t("ui.options.spread"), { do: "spread" }, model)}
      </div>
    `;
  }

  protected override submit(form: FormData): void {
    const command = this.model === undefined ? undefined : configureCommand(form, this.model.state, this.#server);
    if (command !== undefined) this.raise({ kind: "command", command });
  }

  #order(): void {
    const low = this.querySelector<HTMLInputElement>("[name=low]");
    const high = this.querySelector<HTMLInputElement>("[name=high]");
    const wrong = Number(high?.value) < Number(low?.value);
    high?.setCustomValidity(wrong ? (this.model?.words.t("ui.options.order") ?? "") : "");
  }

  /** Whether a box is ticked on the form; as it stands, before there is a form. */
  #ticked(name: Flag, otherwise: boolean): boolean {
    return this.querySelector<HTMLInputElement>(`[name=${name}]`)?.checked ?? otherwise;
  }
}
