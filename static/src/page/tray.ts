// On a phone, the time bar keeps its panel switches and the cluster's menu in a tray that opens above it. An upright
// phone also has the speed there.

/** Opens and closes the tray of this button. Choosing something in it closes it, as do Escape and a click elsewhere. */
export function wireTray(button: HTMLElement): void {
  const bar = button.parentElement as HTMLElement;
  const isOpen = (): boolean => bar.dataset["tray"] === "open";
  const show = (open: boolean): void => {
    bar.dataset["tray"] = open ? "open" : "closed";
    button.setAttribute("aria-expanded", String(open));
  };
  const leave = (): void => {
    if (!isOpen()) return;
    show(false);
    button.focus();
  };
  show(false);
  button.addEventListener("click", () => show(!isOpen()));
  bar.addEventListener("keydown", ({ key }) => key === "Escape" && leave());
  // This comes before the buttons' own handlers, so a menu that opens takes the focus from here, and returns it.
  bar.querySelector(".switches")?.addEventListener("click", leave, { capture: true });
  document.addEventListener("pointerdown", ({ target }) => bar.contains(target as Node) || show(false));
}

/** What stands for a button of the bar on the screen: the button itself, or the closed tray that has it. */
export function shownAs(button: HTMLElement): HTMLElement {
  return (button.offsetParent === null && document.querySelector<HTMLElement>(".tray")) || button;
}
