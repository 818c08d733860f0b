// The page's dialog and toolbar. Each is drawn once, when it opens, so the page stops its clock until it closes.

import { html, render, type TemplateResult } from "lit-html";

import { toolbarAt } from "../views/controls/menu-placement";
import { bare } from "../views/shared/button";
import { closeIcon } from "../views/shared/icons";
import { rove } from "../views/shared/roving-tabindex";
import type { Translator } from "../words/i18n";
import type { Action } from "./api";
import type { Move } from "./moves";

export type Form = {
  readonly title: string;
  readonly content: TemplateResult;
  /** Gets the value of the button that was pressed. It can return a message, which keeps the dialog open. */
  readonly submit: (field: (name: string) => string, button: string) => string | undefined | Promise<string>;
};

export function isPopupOpen(): boolean {
  return document.querySelector("dialog, .menu.quick") !== null;
}

/** Adds an element to the page, and returns it with a function that removes it. */
function mount(template: TemplateResult): [HTMLElement, () => void] {
  const host = document.createElement("div");
  document.querySelector("main")?.append(host);
  render(template, host);
  return [host.firstElementChild as HTMLElement, () => host.remove()];
}

export function openDialog({ title, content, submit }: Form, { t }: Translator): void {
  // A sandboxed embed may not submit forms, so this handles the click. Enter in a field clicks the first button too.
  const clicked = async (event: Event): Promise<void> => {
    const { target } = event;
    if (target === dialog) dialog.close(); // the backdrop
    if (!(target instanceof HTMLButtonElement) || target.type !== "submit" || target.form === null) return;
    event.preventDefault();
    const fields = new FormData(target.form);
    const message = await submit((name) => String(fields.get(name)), target.value);
    if (message === undefined) dialog.close();
    else dialog.querySelector(".said")?.replaceChildren(message);
  };
  const [element, remove] = mount(html`<dialog aria-label=${title} @click=${clicked} @close=${() => remove()}>
    <form autocomplete="off">
      <header role="none"><h2>${title}</h2>${bare(closeIcon, t("ui.close"), () => dialog.close())}</header>
      ${content}
      <p class="said" role="status"></p>
    </form>
  </dialog>`);
  const dialog = element as HTMLDialogElement;
  dialog.showModal();
}

export function openToolbar(
  name: string,
  moves: readonly Move[],
  anchor: HTMLElement,
  act: (action: Action) => void,
): void {
  const close = (): void => {
    toolbar.hidePopover();
    anchor.focus();
  };
  const take = (action: Action): void => {
    close();
    act(action);
  };
  const [toolbar, remove] =
    mount(html`<div class="menu quick" popover="auto" role="menu" aria-orientation="horizontal" aria-label=${name}
    @keydown=${(event: KeyboardEvent) => (["Tab", "Escape"].includes(event.key) ? close() : rove(event))}
    @toggle=${({ newState }: ToggleEvent) => newState === "closed" && remove()}>
    <span class="target" aria-hidden="true">${name}</span>
    ${moves.map(({ label, action }) => html`<button class="item" type="button" role="menuitem" tabindex="-1" @click=${() => take(action)}>${label}</button>`)}
  </div>`);
  toolbar.showPopover();
  const room = { width: document.documentElement.clientWidth, height: innerHeight };
  const { x, y } = toolbarAt(toolbar.getBoundingClientRect(), anchor.getBoundingClientRect(), undefined, room);
  Object.assign(toolbar.style, { left: `${x}px`, top: `${y}px` });
  toolbar.querySelector("button")?.focus();
}
