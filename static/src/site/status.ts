// The bar that shows the engine's download, or why the engine isn't running.

export type Failure = "failed" | "unsupported" | "file" | "sandboxed";

const span = (textContent = ""): HTMLElement => Object.assign(document.createElement("span"), { textContent });

export class Status {
  /** The texts, which the export puts on the loader's script element. */
  readonly #texts: DOMStringMap;
  readonly #bar = Object.assign(document.createElement("div"), { className: "site-status" });
  readonly #progress = document.createElement("progress");
  #isPressed = false;

  constructor(texts: DOMStringMap) {
    this.#texts = texts;
  }

  loading(): void {
    this.#progress.setAttribute("aria-label", this.#texts["loading"] ?? "");
    this.#progress.removeAttribute("value");
    this.#show("status", this.#texts[this.#isPressed ? "pressed" : "loading"] ?? "", this.#progress);
  }

  /** Says that a press will take effect, while the engine is loading. */
  pressed(): void {
    this.#isPressed = true;
    if (this.#bar.contains(this.#progress)) this.#bar.firstChild?.replaceWith(span(this.#texts["pressed"]));
  }

  progress(share: number): void {
    // Starting takes an unknown time after the download.
    if (share < 1) this.#progress.value = share;
    else this.#progress.removeAttribute("value");
  }

  fail(why: Failure, tryAgain = (): void => location.reload()): void {
    const retry = Object.assign(document.createElement("button"), {
      className: "chip small",
      textContent: this.#texts["retry"] ?? "",
      hidden: why !== "failed",
      onclick: () => tryAgain(),
    });
    this.#show("alert", this.#texts[why] ?? "", retry);
  }

  /** Call it when the engine has replied, because its first page can take as long as its start. A failure stays. */
  loaded(): void {
    if (this.#bar.contains(this.#progress)) this.#bar.remove();
  }

  #show(role: string, text: string, control: HTMLElement): void {
    this.#bar.setAttribute("role", role);
    this.#bar.replaceChildren(span(text), control);
    // The loader runs before there is a body.
    document.documentElement.append(this.#bar);
  }
}
