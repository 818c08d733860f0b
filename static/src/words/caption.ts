// The caption of a story's chapter: the card at the chapter's end, cut down to its action, headline and point.

import type { Past } from "../run/past";
import type { Line } from "../run/story/plot";
import type { Micros } from "../wire/protocol";
import { limits } from "../wire/story";
import type { Translator } from "./i18n";
import { narrate } from "./narration";
import { storyteller, type ToldStory } from "./story";

/** The action is true from the start of the chapter, and the rest at its end. Each part may be empty. */
export type Caption = { readonly action: string; readonly headline: string; readonly detail: string };

export function captionOf(past: Past, from: Micros, until: Micros, words: Translator): Caption {
  const tellAt = (at: Micros): ToldStory => storyteller(words, true)(past, past.reached(at), past.stateAt(at));
  const { facts, title, lines, point } = tellAt(until);
  const deeds = facts.lines.filter(({ isDeed }) => isDeed);
  const actions = deeds.filter(({ event }) => event.at >= from).flatMap((deed) => sentencesOf(deed, past, words));
  const news = lines.filter(({ event }) => event && event.at >= from && deeds.every((deed) => deed.event !== event));
  const results = lines.filter((line) => line.event === undefined || news.includes(line));
  // A point that the previous chapter has made is replaced by what has happened since.
  const isRepeated = from > past.first && tellAt(from - 1).point?.text === point?.text;
  // The story's switch or warning already says that a rule is off.
  const isRuleOff = facts.headline.kind === "ruleOff";
  const detail =
    (isRepeated || isRuleOff ? news.at(-1) : undefined) ?? results.find((line) => line === point) ?? results.at(-1);
  const whole = {
    action: joined(actions),
    headline: isRuleOff ? "" : words.t("ui.chapters.headline", { title }),
    detail: detail?.text ?? "",
  };
  const fits = (caption: Caption): boolean => captionText(caption).length <= limits.caption;
  return (
    [whole, isRuleOff ? { ...whole, action: "" } : { ...whole, detail: "" }].find(fits) ?? {
      ...whole,
      action: "",
      detail: "",
    }
  );
}

/** The card says "you", but the reader didn't do it. */
function sentencesOf({ kind, event, servers = [] }: Line, past: Past, words: Translator): readonly string[] {
  if ((kind === "timeout" || kind === "campaign") && servers.length > 0)
    return [words.t("ui.chapters.timedOut", { servers })];
  if (event.kind === "crashed") {
    return (servers.length > 0 ? servers : [event.server]).map((server) => words.t("ui.chapters.crashed", { server }));
  }
  // A request's line is about its message, which follows the invocation.
  return [narrate(event.kind === "sent" ? (past.event(event.seq - 1) ?? event) : event, words)?.text ?? ""];
}

export function captionText({ action, headline, detail }: Caption): string {
  return joined([action, headline, detail]);
}

/** Chinese puts no space between sentences. */
function joined(sentences: readonly string[]): string {
  return sentences.filter(Boolean).join(" ").replaceAll("。 ", "。");
}
