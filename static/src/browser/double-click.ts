// If the first half of a double click opens or closes a dialog or a menu, the second half lands on something that nobody
// aimed at, and is ignored.

let layer: Element | null = null;
let isStray = false;

globalThis.document?.addEventListener(
  "mousedown",
  (press) => {
    const before = layer;
    layer = (press.target as Element).closest("dialog, [popover]");
    isStray = press.detail === 2 && layer !== before;
    // The press would select a word or move the focus.
    if (isStray) press.preventDefault();
  },
  { capture: true },
);

globalThis.document?.addEventListener(
  "click",
  (click) => {
    if (!isStray || click.detail !== 2 || (click as PointerEvent).pointerType === "touch") return;
    click.preventDefault();
    click.stopPropagation();
  },
  { capture: true },
);
