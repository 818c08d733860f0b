// pg-members: who belongs to the cluster, and all that changes it.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";

import { mayBeLost } from "../../run/loss";
import { isJoint, leading, majority, membership, ofCluster } from "../../run/membership";
import type { InForce } from "../../run/membership";
import type { ServerName } from "../../wire/protocol";
import type { Model } from "../model";
import { Dialog } from "./dialog";

/** As many servers as there can be. */
const most = 9;

export class MembersDialog extends Dialog {
  protected override readonly called = "ui.members.title";
  /** The voters to be, as they were ticked. */
  #voters: ReadonlySet<ServerName> = new Set();
  /** The entry of the configuration that they started from: with another, they start anew. */
  #of: number | undefined;
  /** From whom a new cluster may be forced, once its price was read. */
  #survivor: ServerName | undefined;

  protected override prepare(): void {
    this.#of = this.#survivor = undefined;
  }

  protected override inputs(model: Model): readonly unknown[] {
    return [...super.inputs(model), model.playing];
  }

  protected override content(model: Model): TemplateResult {
    const { state, words } = model;
    const { t } = words;
    const now = ofCluster(state);
    if (now.index !== this.#of) {
      this.#of = now.index;
      this.#voters = new Set(now.voters);
    }
    const names = state.servers.map(({ server }) => server);
    const next = names.length < most ? [`S${names.length + 1}`] : [];
    return html`
      <div class="verdict">${this.#standing(now, model)}</div>
      ${now.index > 0 && !now.committed && !model.playing ? this.act(t("ui.members.play"), { do: "play" }, model, { look: "primary" }) : nothing}
      <ul class="members" aria-label=${t("ui.members.list")}>
        ${[...names, ...next].map((name) => this.#row(name, names.includes(name), now, model))}
      </ul>
      <h3>${t("ui.members.replace")}</h3>
      <p class="hint">${model.marked([t("ui.members.replace.hint")])}</p>
      ${this.ticks(t("ui.members.replace"), model, this.#voters, (voters) => (this.#voters = voters))}
      <div class="row">
        ${this.act(t("ui.members.replace.do"), { do: "joint", servers: names.filter((name) => this.#voters.has(name)) }, model)}
        ${this.act(t("ui.members.leaveJoint"), { do: "leaveJoint" }, model)}
      </div>
      <h3>${t("ui.members.force")}</h3>
      <p class="hint">${model.marked([t("ui.members.force.hint")])}</p>
      <div class="row" role="group" aria-label=${t("ui.members.force")}>
        ${names.map((name) => html`<button class="chip small" type="button" aria-pressed=${name === this.#survivor} @click=${() => this.#choose(name)}>${name}</button>`)}
      </div>
      ${this.#price(model)}
    `;
  }

  /** What a new cluster from the chosen survivor loses, and the button for who accepts that. */
  #price(model: Model): TemplateResult | typeof nothing {
    const { t } = model.words;
    const server = this.#survivor;
    if (server === undefined) return nothing;
    const lost = mayBeLost(server, model.state);
    return html`
      <p class="price" role="status">${lost === undefined ? t("ui.members.force.all", { server }) : t("ui.members.force.loses", { server, ...lost })}</p>
      <div class="row">${this.act(t("ui.members.force.do", { server }), { do: "force", server, lose: true }, model)}</div>
    `;
  }

  #choose(name: ServerName): void {
    this.#survivor = name;
    this.again();
  }

  #standing(now: InForce, { words, marked }: Model): readonly TemplateResult[] {
    const { t, list } = words;
    const { voters, votersOutgoing = [], index, committed } = now;
    const learners = [...(now.learners ?? []), ...(now.learnersNext ?? [])];
    const counted = isJoint(now)
      ? t("ui.members.joint", {
          old: list(votersOutgoing),
          neededOld: majority(votersOutgoing.length),
          new: list(voters),
          neededNew: majority(voters.length),
        })
      : t("ui.members.voters", { voters: list(voters), needed: majority(voters.length), n: voters.length });
    const held = index === 0 ? t("ui.members.first") : committed ? t("ui.members.committed", { index }) : t("ui.members.uncommitted", { index });
    const lines = [counted, ...(learners.length === 0 ? [] : [t("ui.members.learners", { learners: list(learners) })]), held];
    return marked(lines).map((line) => html`<p>${line}</p>`);
  }

  #row(server: ServerName, known: boolean, now: InForce, model: Model): TemplateResult {
    const { state, words } = model;
    const { t } = words;
    const what = membership(now, server);
    const act = (label: string, command: Parameters<Dialog["do"]>[0]): TemplateResult =>
      this.act(label, command, model, { name: t("ui.members.act", { server, what: label }) });
    return html`
      <li data-member=${server} data-membership=${known ? what : "new"}>
        <b>${server}</b>
        <span class="hint">${known ? t(`ui.members.${what}`) : t("ui.members.new")}${leading(state)?.server === server ? html` · ${t("ui.members.leads")}` : nothing}</span>
        <span class="row">
          ${what === "outside"
            ? html`${act(t("ui.members.add"), { do: "addServer", server })}${act(t("ui.members.addLearner"), { do: "addServer", server, learner: true })}`
            : html`
                ${what === "learner" ? act(t("ui.members.promote"), { do: "promote", server }) : act(t("ui.members.transfer"), { do: "transfer", to: server })}
                ${what === "voter" ? act(t("ui.members.demote"), { do: "demote", server }) : nothing}
                ${act(t("ui.members.remove"), { do: "removeServer", server })}
              `}
        </span>
      </li>
    `;
  }
}
