// The pages around the story player: a story's link, the form that opens a story file, and the essay.

import { themeAround, themeMessage } from "./embed/page-theme";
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

const field = document.querySelector<HTMLInputElement>("#story-file");
field?.addEventListener("change", async () => {
  const file = field.files?.[0];
  const ref = document.querySelector<HTMLInputElement>("main [name=story]");
  const alert = document.querySelector<HTMLElement>("main [role=alert]");
  if (!file || !ref || !alert) return;
  const { story, detail = "" } = await publish(file);
  field.value = ""; // so that the same file can be chosen again after a fix
  if (story === undefined) alert.textContent = `${alert.dataset["failed"]} ${detail}`;
  else {
    ref.value = story;
    ref.form?.submit();
  }
});
