// Leaving a page cancels its downloads, and the next page starts them over. So a lesson's text page creates the session while
// the player's files arrive, and leaves only when it has both.

import { post } from "../browser/post";
import { isExported } from "../wire/address";
import { fetch } from "../wire/fetch";

/** Like post, but replaces this page in the history. */
export async function postAfterPreloads(url: string, fields: Readonly<Record<string, string>> = {}): Promise<void> {
  // An exported site stays in its window.
  if (isExported()) return post(url, fields);
  const request = { method: "POST", body: new URLSearchParams(fields), headers: { "Playground-Redirect": "manual" } };
  const response = await fetch(url, request, { maxRetries: 0 }).catch(() => undefined);
  const target = response?.headers.get("Location");
  // The server's page says what went wrong, and retries if the server is busy.
  if (!target) return post(url, fields);
  await Promise.all([...document.querySelectorAll<HTMLLinkElement>("link[rel=modulepreload]")].map(finished));
  location.replace(target);
}

/** A link may have fired its event before this script ran. A copy fires its own, and shares the download. */
function finished(link: HTMLLinkElement): Promise<unknown> | undefined {
  if (!link.relList.supports("modulepreload")) return undefined;
  return new Promise((done) => link.after(Object.assign(link.cloneNode(), { onload: done, onerror: done })));
}
