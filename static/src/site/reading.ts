// A lesson's text page opens the player by itself once the engine runs. By then, somebody may be reading the text.

/** Less than this is a slip of the finger, in CSS pixels. */
const leastScroll = 48;

export class Reading {
  #hasBegun = false;
  readonly #ended = new AbortController();

  constructor() {
    const { signal } = this.#ended;
    const begin = (): void => {
      // The text is also shown while a handout loads, and has no button for that.
      const isHandout = new URLSearchParams(location.search).has("print");
      this.#hasBegun = !isHandout && document.querySelector("meta[name=opens-lesson]") !== null;
    };
    const watchScrolling = (): void => {
      const start = scrollY;
      addEventListener("scroll", () => Math.abs(scrollY - start) > leastScroll && begin(), { signal });
    };
    // Until then, the browser itself may scroll, to restore the position after a reload.
    addEventListener("DOMContentLoaded", watchScrolling, { signal });
    addEventListener("click", ({ target }) => target instanceof Element && target.closest("main summary") && begin(), {
      signal,
    });
  }

  /** The reader has asked for another page. */
  end(): void {
    this.#hasBegun = false;
    this.#ended.abort();
  }

  /** Call it when another page is ready. If this one has a reader, it stops opening, and waits for one of its Start buttons. */
  keepsPage(): boolean {
    if (this.#hasBegun) document.documentElement.removeAttribute("data-opening");
    return this.#hasBegun;
  }
}
