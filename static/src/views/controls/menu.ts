// pg-menu: what can be done to what was clicked, beside it; on a phone a sheet at the foot of the page. A
// popover: it closes by itself on a click elsewhere and on Escape.

import { html, nothing } from "lit-html";
import type { TemplateResult } from "lit-html";

import type { Action, Group } from "../../commands/menus";
import { firstChoices } from "../../commands/first-choices";
import { clusterActions } from "../../commands/page-actions";
import type { Subject } from "../../commands/subject";
import { groupsOf, titleOf } from "../../commands/subject-menu";
import { ahead } from "../../commands/text-search";
import type { Model } from "../model";
import { View } from "../view";

/** Space kept between the menu, what it belongs to and the window's edge, in CSS pixels. */
const gap = 8;

/** As the style sheet has it: a narrow window's menu is a sheet. */
const sheet = "(max-width: 560px)";

export class Menu extends View {
  #subject: Subject | undefined;
  #anchor: Element | undefined;
  /** The action that waits to be taken a second time, by its label. */
  #asked: string | undefined;
  #typed = { text: "", at: 0 };
  /** Whether the quiet page was asked for more than the first choices. */
  #all = false;

  /** open shows the menu of something beside its picture, and moves the focus into it. */
  open(subject: Subject, anchor: Element): void {
    this.#box()?.hidePopover();
    this.#subject = subject;
    this.#asked = undefined;
    this.#all = false;
    this.#anchor = anchor;
    this.again();
    const box = this.#box();
    if (box === null) return;
    box.showPopover();
    box.scrollTop = 0;
    this.#stand();
    this.#items()[0]?.focus({ preventScroll: true });
  }

  protected override inputs(model: Model): readonly unknown[] {
    const subject = this.#subject;
    if (subject === undefined) return [];
    const { state, words, control, status, looking, travel, quiet } = model;
    return [subject, this.#asked, this.#all, quiet, state, words, control, status, looking, travel.branch];
  }

  protected override view(model: Model): TemplateResult {
    const subject = this.#subject;
    const title = subject === undefined ? "" : titleOf(subject, model);
    const few = model.quiet && !this.#all && subject !== undefined ? firstChoices(subject, model) : undefined;
    const column = subject?.kind === "cluster" ? clusterActions(model) : few;
    return html`
      <div
        class="menu ${few === undefined ? "" : "few"}"
        popover="auto"
        role="menu"
        aria-label=${title || nothing}
        @keydown=${(event: KeyboardEvent) => this.#pressed(event)}
        @toggle=${(event: ToggleEvent) => this.#toggled(event)}
      >
        ${subject === undefined
          ? nothing
          : column !== undefined
            ? html`<div class="column">${column.map((action) => this.#item(action))}${few === undefined ? nothing : this.#more(model)}</div>`
            : html`<p class="about" aria-hidden="true">${title}</p>
              ${groupsOf(subject, model, this.#anchor).map((group) => this.#group(group))}`}
      </div>
    `;
  }

  #more({ words: { t } }: Model): TemplateResult {
    const open = (): void => {
      this.#all = true;
      this.again();
      this.#stand();
      this.#items()[0]?.focus({ preventScroll: true });
    };
    return html`<button class="item" type="button" role="menuitem" tabindex="-1" @click=${open}><span>${t("ui.next.more")}</span></button>`;
  }

  #group({ title, facts = [], row, actions }: Group): TemplateResult {
    return html`
      <div class="group" role="group" aria-label=${[...facts, title].join(" ") || nothing}>
        ${facts.map((fact) => html`<span class="fact" aria-hidden="true">${fact}</span>`)}
        ${title === "" ? nothing : html`<span class="title" aria-hidden="true">${title}</span>`}
        <div class=${row === true ? "row" : "column"}>${actions.map((action) => (row === true ? this.#choice(action) : this.#item(action)))}</div>
      </div>
    `;
  }

  #item(action: Action): TemplateResult {
    const { label, key, why, sure, what, on } = action;
    const asked = this.#asked === label;
    const below = why ?? (asked ? sure : what);
    return html`
      <button class="item ${asked ? "asked" : ""}" type="button" role=${on === undefined ? "menuitem" : "menuitemcheckbox"} tabindex="-1"
        aria-checked=${on === undefined ? nothing : String(on)} aria-disabled=${why === undefined ? nothing : "true"} @click=${() => this.#take(action)}>
        <span>${label}<span class="reason" aria-live="polite">${below}</span></span>
        ${key === undefined ? nothing : html`<kbd aria-hidden="true">${key}</kbd>`}${on === undefined ? nothing : html`<span class="toggle" aria-hidden="true"></span>`}
      </button>
    `;
  }

  /** A short one; of choices, one is the present one, and taking it again would change nothing. */
  #choice(action: Action): TemplateResult {
    const { label, name = label, why, chosen, mends } = action;
    return html`
      <button class="chip small ${mends === true ? "cut" : ""}" type="button" tabindex="-1"
        role=${chosen === undefined ? "menuitem" : "menuitemradio"} aria-checked=${chosen === undefined ? nothing : chosen ? "true" : "false"}
        aria-label=${name} aria-disabled=${why === undefined ? nothing : "true"} title=${why ?? name}
        @click=${() => this.#take(action)}>${label}</button>
    `;
  }

  #take(action: Action): void {
    const { label, sure, why } = action;
    if (sure !== undefined && why === undefined && this.#asked !== label) {
      this.#asked = label;
      this.again();
      return;
    }
    this.#box()?.hidePopover();
    this.carryOut(action);
  }

  /** Arrow keys go through the items, round and round; letters go to the next one with a word that begins so. */
  #pressed(event: KeyboardEvent): void {
    if (event.key === "Tab") this.#box()?.hidePopover();
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const items = this.#items();
    const here = items.indexOf(document.activeElement as HTMLElement);
    const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
    const to =
      event.key === "Home" ? 0 : event.key === "End" ? items.length - 1 : step === undefined ? this.#type(event, items, here) : here + step;
    if (to === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    items.at(to % items.length)?.focus();
  }

  #type({ key, timeStamp }: KeyboardEvent, items: readonly HTMLElement[], here: number): number | undefined {
    if (key === " " || [...key].length !== 1) return undefined;
    const text = timeStamp - this.#typed.at < 700 ? this.#typed.text + key : key;
    this.#typed = { text, at: timeStamp };
    return ahead(text, items.map((item) => item.ariaLabel ?? item.textContent ?? ""), here);
  }

  /** The focus goes back to where the menu came from, unless it went elsewhere by itself. */
  #toggled(event: ToggleEvent): void {
    if (event.newState !== "closed") return;
    const anchor = this.#anchor;
    const lost = document.activeElement === document.body || this.contains(document.activeElement);
    if (lost && anchor?.isConnected === true && (anchor instanceof SVGElement || anchor instanceof HTMLElement)) anchor.focus();
    this.#subject = this.#anchor = undefined;
  }

  #stand(): void {
    const [box, anchor] = [this.#box(), this.#anchor];
    if (box !== null && anchor !== undefined) stand(box, (anchor.querySelector("[data-anchor]") ?? anchor).getBoundingClientRect(), this.#subject?.kind === "cluster");
  }

  #box(): HTMLElement | null {
    return this.querySelector<HTMLElement>(".menu");
  }

  #items(): HTMLElement[] {
    return [...this.querySelectorAll<HTMLElement>("[role^=menuitem]")];
  }
}

/** stand puts the menu inside the window below the anchor, or beside it: on the side away from the middle of the ring, where nothing
 *  happens, if there is room, or else on the other one. */
function stand(box: HTMLElement, anchor: DOMRect, below: boolean): void {
  if (matchMedia(sheet).matches) {
    box.style.left = box.style.top = "";
    return;
  }
  const { width, height } = box.getBoundingClientRect();
  const right = anchor.right + gap;
  const left = anchor.left - gap - width;
  const ring = document.querySelector("pg-ring")?.getBoundingClientRect();
  const [fitsRight, fitsLeft] = [right + width + gap <= innerWidth, left >= gap];
  const outer = ring !== undefined && anchor.left + anchor.width / 2 < ring.left + ring.width / 2 - gap && fitsLeft ? left : right;
  const beside = outer === left || fitsRight ? outer : fitsLeft ? left : (innerWidth - width) / 2;
  const [x, y] = below ? [Math.min(anchor.left, innerWidth - width - gap), anchor.bottom + gap] : [beside, anchor.top];
  box.style.left = `${Math.max(gap, x)}px`;
  box.style.top = `${Math.max(gap, Math.min(y, innerHeight - height - gap))}px`;
}
