// The pages around the story player: a story's link, the form that opens a story file, and the essay.

import { versionsOf } from "./class/figures";
import { themeAround, themeMessage } from "./embed/page-theme";
import { address } from "./wire/address";
import { publish } from "./wire/story";

function shareTheme(): void {
  const theme = themeAround(document.body);
  for (const frame of document.querySelectorAll("iframe")) {
    if (theme) frame.contentWindow?.postMessage(themeMessage(theme), "*");
  }
}

shareTheme();
new MutationObserver(shareTheme).observe(document.documentElement, { attributeFilter: ["data-theme"] });
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", shareTheme);
addEventListener("message", () => {
  shareTheme();
  // A lecturer's remote should work without a click, also after it has gone past the last chapter.
  document.querySelector<HTMLElement>(".told iframe")?.focus();
});
document.querySelector<HTMLElement>(".told iframe")?.focus();

/** A link to a chapter names it in its fragment, which the server doesn't see. */
function openChapter(): void {
  const frame = document.querySelector<HTMLIFrameElement>(".told iframe");
  if (location.hash) frame?.contentWindow?.location.replace(frame.src + location.hash);
}

openChapter();
addEventListener("hashchange", openChapter);

/** Editing a story makes a new one, which only this browser knows of. */
function offerVersions(): void {
  const note = document.querySelector<HTMLElement>(".told .edited");
  if (note === null) return;
  const links = versionsOf(note.dataset["story"] ?? "").map(({ story, title }) =>
    Object.assign(document.createElement("a"), {
      href: address(`/story?story=${encodeURIComponent(story)}`),
      textContent: title || document.querySelector("h1")?.textContent,
    }),
  );
  note.replaceChildren(note.firstChild ?? "", ...links);
  note.hidden = links.length === 0;
}

offerVersions();
addEventListener("pageshow", offerVersions);

/** A figure file has its story in a script element, with every "<" escaped. Returns undefined for other HTML. */
async function storyIn(file: File): Promise<Blob | string | undefined> {
  if (!/^\s*</.test(await file.slice(0, 256).text())) return file;
  return /<script id="story"[^>]*>([^<]*)</.exec(await file.text())?.[1];
}

const field = document.querySelector<HTMLInputElement>("#story-file");
field?.addEventListener("change", async () => {
  const file = field.files?.[0];
  const ref = document.querySelector<HTMLInputElement>("main [name=story]");
  const alert = document.querySelector<HTMLElement>("main [role=alert]");
  if (!file || !ref || !alert) return;
  const content = await storyIn(file);
  const { story, detail = "" } = content ? await publish(content) : { detail: alert.dataset["noStory"] };
  field.value = ""; // so that the same file can be chosen again after a fix
  if (story === undefined) alert.textContent = `${alert.dataset["failed"]} ${detail}`;
  else {
    ref.value = story;
    ref.form?.submit();
  }
});
