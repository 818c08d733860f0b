// What the learner's page and the teacher's have in common around their cards.

/** A phone shows either the left card or the picture. */
export function showTab(name: string): void {
  document.body.dataset["tab"] = name;
  for (const tab of document.querySelectorAll<HTMLElement>("[data-shows]"))
    tab.setAttribute("aria-pressed", String(tab.dataset["shows"] === name));
}

export function watchTabs(): void {
  for (const tab of document.querySelectorAll<HTMLElement>("[data-shows]"))
    tab.addEventListener("click", () => showTab(tab.dataset["shows"] ?? ""));
}

/** On other pages, a dropped file opens as a trace. */
export function onDrop(take: (files: readonly [File, ...File[]]) => void): void {
  const drop = (event: DragEvent): void => {
    const [first, ...others] = event.dataTransfer?.files ?? [];
    if (first === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    take([first, ...others]);
  };
  addEventListener("drop", drop, { capture: true });
}
