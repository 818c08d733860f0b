// What the first picture does without: the table, menus, notices and the palette. A file of its own, fetched right after it.

import "../page/start"; // all that is there already stays in one file: see static/bundle.ts
import "../views/ring/later";

import { render } from "lit-html";

import { reloadAfterUpgrade } from "../browser/upgrade";
import type { Opening } from "../commands/intent";
import { entryGroups } from "../commands/menus/entry-menu";
import { lateMenus } from "../commands/menus/late-menus";
import { handOver, takeDrops } from "../page/drops";
import { hiddenParts } from "../page/hidden-parts";
import { keepDialog } from "../page/kept-dialog";
import { listen } from "../page/page-intents";
import { Chronicle } from "../run/story/chronicle";
import { Ask } from "../views/controls/ask";
import { Menu } from "../views/controls/menu";
import { Palette } from "../views/controls/palette";
import { wayOut } from "../views/controls/restore";
import { SetupLabel } from "../views/controls/setup-label";
import { Undo } from "../views/controls/undo";
import { Dialog } from "../views/dialogs/dialog";
import { Language } from "../views/header/language";
import { Stored } from "../views/log/stored";
import type { Model } from "../views/model";
import { Announcements } from "../views/notices/announcements";
import { NoticeBoard } from "../views/notices/notice";
import { Gestures } from "../views/ring/gestures";
import { Terms, fetchGlossary, marker } from "../views/shared/glossary-tooltip";
import { rove } from "../views/shared/roving-tabindex";
import { Track } from "../views/spacetime/track";
import { ViewSwitch } from "../views/table/view-switch";
import type { View } from "../views/view";
import type { Read } from "../wire/request";
import type { Translator } from "../words/i18n";
import { type Storyteller, storyteller as tellerOf } from "../words/story";

export { readBy } from "../wire/request";
/** A story that hides terms comes before the words that the playground's card uses. */
export const storyteller = (words: Translator, hasPlot: boolean): Storyteller =>
  tellerOf(words, hasPlot, hiddenParts(undefined)?.includes("terms"));
export const { backfill } = Chronicle;

customElements.define("pg-ask", Ask);
customElements.define("pg-announcer", Announcements);
customElements.define("pg-language", Language);
customElements.define("pg-terms", Terms);
customElements.define("pg-views", ViewSwitch);
customElements.define("pg-menu", Menu);
customElements.define("pg-gestures", Gestures);
customElements.define("pg-setup", SetupLabel);
customElements.define("pg-stored", Stored);
customElements.define("pg-track", Track);
customElements.define("pg-undo", Undo);
lateMenus.entry = entryGroups;
NoticeBoard.wayOut = wayOut;

/** The page's dialogs stand at its end, wherever they are opened from. */
customElements.define("pg-palette", Palette);
document.body.append(document.createElement("pg-palette"));

/** explain fetches the glossary; it gives what marks the terms in texts, or leaves them as they are if there is none. */
export async function explain(views: readonly View[], language: string): Promise<Model["marked"]> {
  const glossary = await fetchGlossary(language).catch(() => undefined);
  if (glossary === undefined) return (texts) => texts;
  find(views, "pg-terms", Terms)?.take(glossary);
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

// In a low window, the panels are below the fold.
document.querySelector(".switches")?.addEventListener("click", ({ target }) => {
  const name = (target as Element).closest<HTMLElement>("[data-opens]")?.dataset["opens"];
  document.querySelector(`.panel[data-name="${name}"]`)?.scrollIntoView({ block: "nearest" });
});

listen();
reloadAfterUpgrade(import.meta.url);
keepDialog();
if (document.getElementById("trace-open") === null && parent === window) takeDrops(({ files }) => void handOver([...files]));

/** open shows the menu or the dialog that is asked for, among the page's views. */
export function open(views: readonly View[], asked: Opening, read: Read): void {
  switch (asked.kind) {
    case "menu":
      find(views, "pg-menu", Menu)?.open(asked.subject, asked.anchor);
      break;
    case "dialog":
      find(views, `pg-${asked.dialog}`, Dialog)?.open(asked, read);
  }
}

function find<V extends View>(views: readonly View[], name: string, type: abstract new () => V): V | undefined {
  const found = views.find((view) => view.localName === name);
  return found instanceof type ? found : undefined;
}
