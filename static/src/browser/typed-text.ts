// Tracks the fields that the user has edited, so that a reload after an upgrade can fill them in again.

type Field = HTMLInputElement | HTMLTextAreaElement;

/** The text of the nth field that matches a selector. */
export type Draft = {
  readonly selector: string;
  readonly n: number;
  readonly text: string;
  readonly hasFocus: boolean;
};

const textTypes = ["text", "textarea", "search", "number", "url"];

export class TypedText {
  #edited: readonly Field[] = [];

  constructor(drafts: readonly Draft[] = []) {
    const note = ({ target }: Event): void => {
      this.#edited = [...this.#edited.filter((field) => field.isConnected && field !== target), target as Field];
    };
    addEventListener("input", note, { capture: true });
    for (const draft of drafts) restore(draft);
  }

  /** Whether the user is in the middle of filling in a dialog. */
  get isInDialog(): boolean {
    return this.#edited.some((field) => field.closest("dialog, [popover]")?.getClientRects().length);
  }

  get drafts(): Draft[] {
    return this.#edited
      .filter((field) => field.isConnected && textTypes.includes(field.type))
      .map((field) => {
        const selector = selectorOf(field);
        const n = [...document.querySelectorAll(selector)].indexOf(field);
        return { selector, n, text: field.value, hasFocus: field === document.activeElement };
      });
  }
}

/** Uses only the field's name and its custom element, which are the least likely to change in a new version. */
function selectorOf(field: Field): string {
  let owner = field.parentElement;
  while (owner !== null && !owner.localName.includes("-")) owner = owner.parentElement;
  return `${owner?.localName ?? "body"} ${field.localName}${field.name && `[name="${CSS.escape(field.name)}"]`}`;
}

/** Fills in a field as soon as the page has drawn it. */
function restore({ selector, n, text, hasFocus }: Draft): void {
  const fill = (): void => {
    const field = document.querySelectorAll<Field>(selector)[n];
    if (field === undefined) return;
    observer.disconnect();
    if (hasFocus) field.focus({ preventScroll: true });
    if (field.value === text) return;
    field.value = text;
    field.dispatchEvent(new Event("input", { bubbles: true }));
  };
  const observer = new MutationObserver(fill);
  observer.observe(document.documentElement, { childList: true, subtree: true });
  setTimeout(fill);
}
