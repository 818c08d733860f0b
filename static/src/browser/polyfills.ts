// What browsers of late 2021 lack and the page needs: dialogs (Firefox before 98, Safari before 15.4) and popovers.
// Only those browsers load this, before the page starts. builtins.ts adds the missing functions.

import { apply as givePopovers } from "@oddbird/popover-polyfill/fn";
import dialogs from "dialog-polyfill";

/** give adds what is not there, and resolves when it can be used. */
export async function give(): Promise<void> {
  const styles = document.createElement("link");
  styles.rel = "stylesheet";
  styles.href = new URL("older.css", import.meta.url).href;
  const styled = new Promise((resolve) => (styles.onload = styles.onerror = resolve));
  document.head.append(styles);
  if (!("popover" in HTMLElement.prototype)) givePopovers();
  if (!("HTMLDialogElement" in window)) {
    (HTMLElement.prototype as HTMLDialogElement).showModal = function (this: HTMLDialogElement) {
      // From here on the element has methods of its own; it is not given any where it seems to have this one.
      Object.defineProperty(this, "showModal", { value: undefined, configurable: true, writable: true });
      dialogs.forceRegisterDialog(this);
      this.showModal();
    };
  }
  await styled;
}
