// Moves the focus and the scroll position to what is new in an exercise.

/** A heading starts a new screen, so the page doesn't stay where a long verdict left it. */
export function focusOn(element: HTMLElement, selector: string): void {
  element.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
  if (!selector.endsWith("h2")) reveal(element, "footer");
  else {
    if (parent === window) scrollTo(0, 0);
    revealQuestion(element, selector.slice(0, -2));
  }
}

/** A phone may have to leave out the servers above a role-play's message, which names its sender anyway. */
export function revealQuestion(element: HTMLElement, scope = ""): void {
  const picture = element.querySelector(`${scope}.be-event`) === null ? ".figure" : ".be-event";
  reveal(element, ...[".figure", "footer", "header", picture].map((part) => scope + part));
}

/** Scrolls as little as possible. If the screen can't fit all the parts, the last one wins. */
export function reveal(element: HTMLElement, ...parts: readonly string[]): void {
  // An embed must not scroll the page around it.
  if (parent === window) for (const part of parts) element.querySelector(part)?.scrollIntoView({ block: "nearest" });
}
