// Presses that come before the engine is running. Each shows that it was taken, and the latest one takes effect.

import type { Status } from "./status";

const labelOf = (button: Element): string => button.getAttribute("aria-label") ?? button.textContent?.trim() ?? "";

export class Presses {
  readonly #status: Status;
  /** The label of the button to press once the page is live. */
  #kept: string | undefined;
  #isLive = false;

  constructor(status: Status) {
    this.#status = status;
  }

  acknowledge(control: Element | null): void {
    if (control instanceof HTMLElement) this.#status.pressed(control);
  }

  /** For the front page, which is only a picture of a session. Only its theme button works without one. */
  keep(): void {
    addEventListener("click", ({ target }) => {
      const button = target instanceof Element ? target.closest("button[type=button]:not(.theme)") : null;
      if (button === null || this.#isLive) return;
      this.#kept = labelOf(button);
      this.acknowledge(button);
    });
  }

  /** Call it on the document that is about to be live. A cluster that resumes an earlier run may not have the button. */
  replay(): void {
    const label = this.#kept;
    this.#isLive = true;
    this.#status.released();
    if (label === undefined) return;
    this.#kept = undefined;
    // The page's menu is closed again by now.
    const isOffered = (button: Element): boolean =>
      button.getClientRects().length > 0 || button.matches(".site-menu *");
    const press = (): void =>
      [...document.querySelectorAll("button")]
        .find((button) => labelOf(button) === label && isOffered(button))
        ?.click();
    const observer = new MutationObserver(() => {
      if (document.documentElement.dataset["connection"] !== "open") return;
      observer.disconnect();
      // The views learn of the connection when they are next drawn.
      requestAnimationFrame(() => requestAnimationFrame(press));
    });
    observer.observe(document, { subtree: true, attributeFilter: ["data-connection"] });
  }
}
