// What every page does until its scripts have run. Their controls are unavailable, and a file that fails is retried and
// then reported. css/loading.css has the look.

const root = document.documentElement;
const scripted = "button[type=button], #story-file, #trace-open button";

export function navigationType(): string | undefined {
  return (performance.getEntriesByType("navigation") as PerformanceNavigationTiming[])[0]?.type;
}

/** Call it from the head, before the body has been parsed. */
export function watchLoading(): void {
  const controls = new Set<Element>();
  const parsed = new MutationObserver(() => {
    for (const control of document.querySelectorAll(scripted)) controls.add(control);
    for (const control of controls) control.toggleAttribute("inert", true);
  });
  parsed.observe(root, { childList: true, subtree: true });
  document.addEventListener("readystatechange", () => parsed.disconnect());

  const loading = new AbortController();
  const meanwhile = { capture: true, signal: loading.signal };
  let mayReload = true;
  // A reload would lose what was typed. Firefox also reports the requests that it cancels when the visitor leaves.
  for (const type of ["input", "beforeunload"]) addEventListener(type, () => (mayReload = false), meanwhile);
  addEventListener("error", ({ target }) => target instanceof HTMLScriptElement && recover(mayReload), meanwhile);

  root.dataset["loading"] = "";
  // This event follows the last module and deferred script.
  addEventListener("DOMContentLoaded", () => {
    if (root.dataset["loading"] !== "") return;
    loading.abort();
    delete root.dataset["loading"];
    for (const control of controls) control.removeAttribute("inert");
  });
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
