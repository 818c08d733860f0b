// Shows the engine's download, in a bar and in the button that waits for it, or why the engine isn't running.

export type Failure = "failed" | "unsupported" | "file" | "sandboxed";

const span = (textContent = ""): HTMLElement => Object.assign(document.createElement("span"), { textContent });

export class Status {
  /** The texts, which the export puts on the loader's script element. */
  readonly #texts: DOMStringMap;
  readonly #bar = Object.assign(document.createElement("div"), { className: "site-status" });
  readonly #progress = document.createElement("progress");
  #pressed: HTMLElement | undefined;
  #share = 0;

  constructor(texts: DOMStringMap) {
    this.#texts = texts;
  }

  loading(): void {
    this.#progress.setAttribute("aria-label", this.#texts["loading"] ?? "");
    this.#show("status", this.#texts[this.#pressed ? "pressed" : "loading"] ?? "", this.#progress);
    this.#share = 0;
    this.progress(0);
  }

  /** Says that the latest press will take effect. css/site.css has the look. */
  pressed(control: HTMLElement): void {
    this.#pressed?.removeAttribute("data-waits-for-engine");
    this.#pressed = control;
    control.dataset["waitsForEngine"] = "";
    this.#bar.dataset["pressed"] = "";
    if (this.#bar.contains(this.#progress)) this.#bar.firstChild?.replaceWith(span(this.#texts["pressed"]));
    this.progress(0);
  }

  progress(share: number): void {
    if (!this.#bar.isConnected || !this.#bar.contains(this.#progress)) return;
    // Starting takes a while after the download. A frame that waited for another's download reads it again from the start.
    this.#share = Math.max(this.#share, Math.min(share, 0.99));
    this.#progress.value = this.#share;
    const percent = `${Math.floor(100 * this.#share)}%`;
    this.#pressed?.style.setProperty("--loaded", percent);
    this.#pressed?.setAttribute("data-waits-for-engine", `${this.#texts["busy"]} ${percent}`);
  }

  fail(why: Failure, tryAgain = (): void => location.reload()): void {
    const retry = Object.assign(document.createElement("button"), {
      className: "chip small",
      textContent: this.#texts["retry"] ?? "",
      hidden: why !== "failed",
      onclick: () => tryAgain(),
    });
    this.#pressed?.setAttribute("data-waits-for-engine", "");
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
