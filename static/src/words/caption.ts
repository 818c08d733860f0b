// The caption of a story's chapter: the card at the chapter's end, cut down to its action, headline and point.

import type { Past } from "../run/past";
import type { Micros } from "../wire/protocol";
import { limits } from "../wire/story";
import type { Translator } from "./i18n";
import { narrate } from "./narration";
import { storyteller } from "./story";

/** The action is true from the start of the chapter, and the rest at its end. Each part may be empty. */
export type Caption = { readonly action: string; readonly headline: string; readonly detail: string };

export function captionOf(past: Past, from: Micros, until: Micros, words: Translator): Caption {
  const { facts, title, lines, point } = storyteller(words, true)(past, past.reached(until), past.stateAt(until));
  const deeds = facts.lines.filter(({ isDeed }) => isDeed).map(({ event }) => event);
  // The card says "you", but the reader didn't do it. A request's line is about its message, which follows the invocation.
  const actions = deeds
    .filter(({ at }) => at >= from)
    .map((deed) => (deed.kind === "sent" ? (past.event(deed.seq - 1) ?? deed) : deed))
    .map((event) => narrate(event, words, undefined, event.kind === "crashed")?.text ?? "");
  const results = lines.filter(({ event }) => event === undefined || (event.at >= from && !deeds.includes(event)));
  const whole = {
    action: joined(actions),
    headline: words.t("ui.chapters.headline", { title }),
    detail: (results.find((line) => line === point) ?? results.at(-1))?.text ?? "",
  };
  const fits = (caption: Caption): boolean => captionText(caption).length <= limits.caption;
  return [whole, { ...whole, detail: "" }].find(fits) ?? { ...whole, action: "", detail: "" };
}

export function captionText({ action, headline, detail }: Caption): string {
  return joined([action, headline, detail]);
}

/** Chinese puts no space between sentences. */
function joined(sentences: readonly string[]): string {
  return sentences.filter(Boolean).join(" ").replaceAll("。 ", "。");
}
