// Moves the focus and the scroll position to what is new in an exercise.

/** A heading starts a new screen, so the page doesn't stay where a long verdict left it. */
export function focusOn(element: HTMLElement, selector: string): void {
  element.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
  // An embed must not scroll the page around it.
  if (parent !== window) return;
  const isNew = selector.endsWith("h2");
  if (isNew) scrollTo(0, 0);
  // If a phone can't fit all the parts, the last one wins: a verdict's buttons, or a new question's picture.
  for (const part of isNew ? ["footer", "header", ".figure"] : ["footer"])
    element.querySelector(isNew ? selector.replace("h2", part) : part)?.scrollIntoView({ block: "nearest" });
}
