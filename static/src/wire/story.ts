// Story files, and the requests that turn them into links. See internal/export/story.

import { address } from "./address";
import { checked, record, text } from "./json";
import type { Micros } from "./protocol";

export const limits = { chapters: 40, title: 80, caption: 240 } as const;

export type Language = "en" | "zh";

/** One text for all readers, or one for each language. */
export type Text = string | Readonly<Partial<Record<Language, string>>>;

/** `show` is "reason", "ring", "logs" or the name of a server. */
export type Chapter = {
  readonly until: Micros;
  readonly caption?: Text | undefined;
  readonly show?: string | undefined;
};

export type StoryFile = {
  readonly story: 1;
  readonly title?: Text | undefined;
  readonly from?: Micros;
  readonly chapters: readonly Chapter[];
  readonly scenario: { readonly until: Micros };
};

/** The value of the "story" parameter, or the server's reason for refusing. It has neither if the request failed. */
export type Published = { readonly story?: string; readonly url?: string; readonly detail?: string };

export function pageLanguage(): Language {
  return document.documentElement.lang.startsWith("zh") ? "zh" : "en";
}

export function textIn(given: Text | undefined, lang: Language): string {
  return typeof given === "object" ? given[lang] || given.en || given.zh || "" : (given ?? "");
}

export async function publish(file: string | Blob, short = false): Promise<Published> {
  const answer = await fetch(address(`/api/story${short ? "?short" : ""}`), { method: "POST", body: file })
    .then((response) => response.text())
    .catch(() => undefined);
  return checked(answer, record({}, { story: text, url: text, detail: text })) ?? {};
}
