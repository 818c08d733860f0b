// A row of tabs. It is one stop of the Tab key, and the arrow keys choose a tab.

import { html, type TemplateResult } from "lit-html";

import { rove } from "./roving-tabindex";

export function tabList<Name extends string>(
  title: string,
  tabs: readonly { readonly name: Name; readonly label: string }[],
  chosen: Name,
  choose: (name: Name) => void,
): TemplateResult {
  const pressed = (event: KeyboardEvent): void => {
    rove(event);
    if (event.defaultPrevented) (document.activeElement as HTMLElement).click();
  };
  return html`
    <div class="tab-list" role="tablist" aria-label=${title} @keydown=${pressed}>
      ${tabs.map(
        ({ name, label }) => html`
          <button type="button" role="tab" data-tab=${name} aria-selected=${name === chosen}
            tabindex=${name === chosen ? 0 : -1} @click=${() => choose(name)}>${label}</button>
        `,
      )}
    </div>
  `;
}
