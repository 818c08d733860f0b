// pg-undo: the time bar's Undo button, and the way back from a branch. It fetches the run's scenario after each
// change, which also provides the slider's dots and the browser's copy of the run.

import { html, nothing, svg, type TemplateResult } from "lit-html";

import type { Intent } from "../../commands/intent";
import { whyNot } from "../../commands/obstacles";
import type { Sender } from "../../commands/sender";
import { ActionHistory } from "../../run/action-history";
import { type Backup, backUp, ownSession } from "../../run/backup";
import { isExported } from "../../wire/address";
import type { Deed } from "../../wire/protocol";
import { readBy } from "../../wire/request";
import { deedName } from "../../words/branch-name";
import type { Model } from "../model";
import { icon } from "../shared/icons";
import { Marks } from "../spacetime/marks";
import type { Track } from "../spacetime/track";
import { same, View } from "../view";

const undoIcon = icon(svg`<path d="M6.5 8.5h6a4 4 0 0 1 0 8H8M9.5 5l-3.5 3.5L9.5 12" />`);

const originalBranch = 1;

/** The least time between two requests. It grows with the scenario, by a millisecond for each action. */
const restMs = 150;

export class Undo extends View {
  override readonly isRead = true;
  readonly #history = new ActionHistory();
  readonly #marks = new Marks();
  #fetchedFor: readonly unknown[] = [];
  #isFetching = false;
  /** The ID of the last command that the history includes. */
  #upTo: number | undefined;
  /** Known from the first intent on. The model can be a few frames behind it, and a scenario can arrive meanwhile. */
  #sender: Sender | undefined;
  #copy: Backup | undefined;

  connectedCallback(): void {
    document.addEventListener("visibilitychange", () => this.#save());
  }

  override draw(model: Model): void {
    super.draw(model);
    const { accepted, travel, playing, past, status, control } = model;
    // The marks reveal what a script or another tab has done.
    const changes = [accepted, playing ? travel.branch : travel, this.#marks.of(past).length, status];
    if (this.#isFetching || same(changes, this.#fetchedFor)) return;
    this.#fetchedFor = changes;
    if (status === "open" && control) void this.#fetch(model);
    else this.#save();
  }

  /** amend sees each intent before the page acts on it, and extends an undo to all the actions of one click. */
  amend(intent: Intent, sender: Sender): Intent {
    this.#sender = sender;
    if (intent.kind === "sequence") this.#history.expect(intent.commands);
    if (intent.kind !== "command" || intent.command.do !== "undo") return intent;
    const count = this.model ? this.#undoable(this.model).length : 1;
    return count > 1 ? { ...intent, command: { do: "undo", count } } : intent;
  }

  /** What the button names and undoes. An outdated history could undo too much, so then it is a single action. */
  #undoable(model: Model): readonly Deed[] {
    const { accepted, pending } = this.#sender ?? model;
    const deeds = this.#history.lastAt(model.shown);
    return accepted === this.#upTo && pending.length === 0 ? deeds : deeds.slice(-1);
  }

  async #fetch({ stream = "", travel, accepted }: Model): Promise<void> {
    this.#isFetching = true;
    const scenario = await readBy(stream)("scenario");
    const isCurrent = this.model?.travel.branch === travel.branch;
    const actions = isCurrent ? this.#history.update(scenario, travel) : undefined;
    if (scenario !== undefined && actions !== undefined) {
      this.#upTo = accepted;
      const [id, { branch = originalBranch }] = [ownSession(), travel];
      const isWorthKeeping = id !== undefined && !isExported() && (actions > 0 || branch !== originalBranch);
      this.#copy = isWorthKeeping ? { id, branch, actions, scenario, until: 0 } : undefined;
      this.#save();
      document.querySelector<Track>("pg-track")?.mark(this.#history.all);
      this.again();
    }
    await new Promise((resolve) => setTimeout(resolve, restMs + this.#history.all.length));
    this.#isFetching = false;
    if (this.model !== undefined) this.draw(this.model);
  }

  #save(): void {
    const [copy, model] = [this.#copy, this.model];
    if (copy && model?.travel.branch === copy.branch) backUp({ ...copy, until: model.present });
  }

  protected override inputs(model: Model): readonly unknown[] {
    const deeds = this.#undoable(model);
    return [deeds.at(-1), deeds.length, model.status, model.control, model.travel.branch];
  }

  protected override view(model: Model): TemplateResult {
    const { words } = model;
    const deeds = this.#undoable(model);
    const what = nameOf(deeds, model);
    const kind = deeds.length > 1 ? "several" : deeds[0]?.do;
    const label = words.first([`ui.undo.${kind}`], { n: deeds.length }) ?? words.t("ui.undo.other");
    const why = whyNot({ do: "undo" }, model) ?? (what ? undefined : words.t("ui.why.nothingDone"));
    const title = why ?? words.t("ui.undo.title", { what });
    return html`
      <button class="round" type="button" data-testid="undo" aria-label=${label} title=${title}
        aria-disabled=${why === undefined ? nothing : "true"} @click=${() => this.do({ do: "undo" })}>${undoIcon}<span>${label}</span></button>
      <div class="branched" role="status">${isBranched(model) ? this.#wayBack(model) : nothing}</div>
    `;
  }

  #wayBack(model: Model): TemplateResult {
    const { words } = model;
    const what = nameOf(this.#history.undone, model);
    const press = (): void => {
      this.do({ do: "switch", branch: originalBranch });
      this.querySelector("button")?.focus(); // the pressed button is about to disappear
    };
    return html`
      <span>${what ? words.t("ui.undo.done", { what }) : words.t("ui.undo.branched")}</span>
      <button class="chip small plain" type="button" @click=${press}>${words.t("ui.undo.original")}</button>
    `;
  }

  protected override drawn(model: Model): void {
    this.parentElement?.toggleAttribute("data-branched", isBranched(model));
  }
}

function nameOf([first, ...rest]: readonly Deed[], { words }: Model): string {
  const what = first ? deedName(first, words) : "";
  return rest.length > 0 ? words.t("ui.undo.andMore", { what, n: rest.length + 1 }) : what;
}

function isBranched({ travel: { branch = originalBranch }, control }: Model): boolean {
  return control && branch !== originalBranch;
}
