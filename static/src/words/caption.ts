// The caption of a story's chapter: the card at the chapter's end, cut down to its action, headline and point.

import type { Past } from "../run/past";
import type { Headline } from "../run/story/ending-kinds";
import type { Claim, Line } from "../run/story/plot";
import type { Micros } from "../wire/protocol";
import { limits } from "../wire/story";
import type { Translator } from "./i18n";
import { narrate } from "./narration";
import { storyteller, type ToldStory } from "./story";

/** The action is true from the start of the chapter, and the rest at its end. Each part may be empty. */
export type Caption = { readonly action: string; readonly headline: string; readonly detail: string };

/** These headlines only say that something is still in progress. */
const interim: readonly Headline[] = ["requested", "copying", "behind"];

export function captionOf(past: Past, from: Micros, until: Micros, words: Translator): Caption {
  const tellAt = (at: Micros): ToldStory => storyteller(words, true)(past, past.reached(at), past.stateAt(at));
  const { facts, title, lines, point } = tellAt(until);
  const deeds = facts.lines.filter(({ isDeed }) => isDeed);
  const actions = deeds.filter(({ event }) => event.at >= from).flatMap((deed) => sentencesOf(deed, past, words));
  const news = lines.filter(({ event }) => event && event.at >= from && deeds.every((deed) => deed.event !== event));
  const results = lines.filter((line) => line.event === undefined || news.includes(line));
  // A point that the previous chapter has made is replaced by what has happened since.
  const previous = from > past.first ? tellAt(from - 1) : undefined;
  const isOld = previous?.title === title;
  const isRepeated =
    previous && (previous.point?.text === point?.text || (isOld && previous.facts.point?.kind === facts.point?.kind));
  // The story's switch or warning already says that a rule is off.
  const isRuleOff = facts.headline.kind === "ruleOff";
  const detail =
    (isRepeated || isRuleOff ? news.at(-1) : undefined) ?? results.find((line) => line === point) ?? results.at(-1);
  const line = detail && facts.lines[lines.indexOf(detail)];
  const isAside = line && (isOld || interim.includes(facts.headline.kind)) && isUnrelated(facts.headline, line);
  const repeatsAction = facts.headline.kind === "requested" && actions.length === 1 && deeds.at(-1)?.requests;
  const whole = {
    action: joined(actions),
    headline: isRuleOff || isAside || repeatsAction ? "" : words.t("ui.chapters.headline", { title }),
    detail: detail?.text ?? "",
  };
  // The card names a new leader in its list of lines, which a caption doesn't have.
  const isNamed = facts.won && (whole.headline + whole.detail).includes(facts.won.server);
  const win = isNamed ? undefined : news.find(({ event }) => event === facts.won);
  const versions = [
    { ...whole, detail: joined([win?.text ?? "", whole.detail]) },
    whole,
    whole.headline ? { ...whole, detail: "" } : { ...whole, action: "" },
  ];
  return versions.find((one) => captionText(one).length <= limits.caption) ?? { ...whole, action: "", detail: "" };
}

/** Whether a headline is about servers or requests that a line doesn't mention. */
function isUnrelated(headline: Claim, line: Claim): boolean {
  const subjects = ({ server, leader, servers = [], requests = [] }: Claim): readonly unknown[] =>
    [server ?? leader, ...servers, ...requests.map(({ id }) => id)].filter(Boolean);
  const own = subjects(headline);
  return own.length > 0 && !subjects(line).some((one) => own.includes(one));
}

/** The card says "you", but the reader didn't do it. */
function sentencesOf({ kind, event, servers = [], times = 1 }: Line, past: Past, words: Translator): readonly string[] {
  if (kind === "drop" && times > 1) return [words.t("ui.chapters.dropped", { times, servers })];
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
