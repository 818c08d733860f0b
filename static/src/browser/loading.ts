// What every page does until its scripts have run. Their controls are unavailable, and a file that fails is retried and
// then reported. css/loading.css has the look.

const root = document.documentElement;
const scripted = "button[type=button], #story-file, #trace-open button";

export function navigationType(): string | undefined {
  return (performance.getEntriesByType("navigation") as PerformanceNavigationTiming[])[0]?.type;
}

/** The time until a page's scripts have run. */
export class Loading {
  readonly #controls = new Set<Element>();
  readonly #ended = new AbortController();

  constructor() {
    const meanwhile = { capture: true, signal: this.#ended.signal };
    let mayReload = true;
    // A reload would lose what was typed. Firefox also reports the requests that it cancels when the visitor leaves.
    for (const type of ["input", "beforeunload"]) addEventListener(type, () => (mayReload = false), meanwhile);
    addEventListener("error", ({ target }) => target instanceof HTMLScriptElement && recover(mayReload), meanwhile);
    root.dataset["loading"] = "";
  }

  /** Disables the controls that the page has so far. */
  disableControls(): void {
    for (const control of document.querySelectorAll(scripted)) this.#controls.add(control);
    for (const control of this.#controls) control.toggleAttribute("inert", true);
  }

  /** Enables the controls, unless a script has failed. */
  end(): void {
    if (root.dataset["loading"] !== "") return;
    this.#ended.abort();
    delete root.dataset["loading"];
    for (const control of this.#controls) control.removeAttribute("inert");
  }

  /** For a page that the browser is loading. Call it from the head, before the body has been parsed. */
  followParser(): void {
    const parsed = new MutationObserver(() => this.disableControls());
    parsed.observe(root, { childList: true, subtree: true });
    document.addEventListener("readystatechange", () => parsed.disconnect());
    // This event follows the last module and deferred script.
    addEventListener("DOMContentLoaded", () => this.end());
  }
}

/** A browser never fetches a failed module again, so the retry is a reload. If that fails too, the page says so. */
export function recover(mayReload = true): void {
  if (root.dataset["loading"] === "failed") return;
  root.dataset["loading"] = "failed";
  if (mayReload && navigationType() !== "reload") {
    location.reload();
    return;
  }
  root.removeAttribute("data-opening");
  const notice = document.querySelector<HTMLTemplateElement>("#not-loaded")?.content;
  notice?.querySelector("button")?.addEventListener("click", () => location.reload());
  document.body.prepend(notice ?? "");
}
