// pg-travel: ways through time other than playing. A branch from here, and jumps to what matters.

import { html } from "lit-html";
import type { TemplateResult } from "lit-html";

import { landmarkNames } from "../../commands/obstacles";
import type { Command, Landmark } from "../../wire/protocol";
import type { Model } from "../model";
import { branchIcon, jumpBackIcon, jumpIcon } from "../shared/workspace-icons";
import { View } from "../view";

const landmarks: readonly Landmark[] = ["election", "commit", "fault", "violation"];

export class TimeTravel extends View {
  override readonly panel = "timeline";
  protected override inputs({ words, landmark, status, control, travel, looking }: Model): readonly unknown[] {
    return [words, landmark, status, control, travel.branch, looking];
  }

  protected override view(model: Model): TemplateResult {
    const { landmark, words } = model;
    const { t } = words;
    const what = t(landmarkNames[landmark]);
    const act = (icon: TemplateResult, command: Command, name: string, key = "", press = () => this.do(command)): TemplateResult =>
      this.act(icon, command, model, { look: "square", name, title: key === "" ? name : `${name} (${key})`, press });
    const jump = (back: boolean): TemplateResult =>
      act(back ? jumpBackIcon : jumpIcon, { do: "jump", to: landmark }, t(back ? "ui.jump.back" : "ui.jump.on", { what }), back ? "[" : "]", () => this.raise({ kind: "jump", back }));
    return html`
      ${act(branchIcon, { do: "branch" }, t("ui.branch.here"), "", () => this.do(this.#branch()))}
      <div class="jumps" role="group" aria-label=${t("ui.jump")}>
        ${jump(true)}
        <select aria-label=${t("ui.jump")} @change=${(event: Event) => this.#aim(event)}>
          ${landmarks.map((one) => html`<option value=${one} ?selected=${one === landmark}>${t(landmarkNames[one])}</option>`)}
        </select>
        ${jump(false)}
      </div>
    `;
  }

  /** From the moment looked at, or else from where the cluster is by then. */
  #branch(): Command {
    const { model } = this;
    return model?.looking === true ? { do: "branch", at: model.shown } : { do: "branch" };
  }

  #aim({ target }: Event): void {
    const to = target instanceof HTMLSelectElement ? landmarks.find((one) => one === target.value) : undefined;
    if (to !== undefined) this.raise({ kind: "aim", to });
  }
}
