// Makes the terms on a session's page explain themselves.

import { render } from "lit-html";

import type { Model } from "../views/model";
import { fetchGlossary, marker, type Terms } from "../views/shared/glossary-tooltip";
import { rove } from "../views/shared/roving-tabindex";

/** Resolves to the function that marks terms in texts. Without a glossary, it leaves them as they are. */
export async function loadGlossary(language: string): Promise<Model["marked"]> {
  const glossary = await fetchGlossary(language).catch(() => undefined);
  if (glossary === undefined) return (texts) => texts;
  document.querySelector<Terms>("pg-terms")?.take(glossary);
  const marked = marker(glossary);
  for (const line of document.querySelectorAll<HTMLElement>("#help form > p, #help li")) {
    if (line.childElementCount > 0) continue;
    const text = line.textContent ?? "";
    line.replaceChildren();
    line.addEventListener("keydown", rove);
    render(marked([text]), line);
  }
  return marked;
}
