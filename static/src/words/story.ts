// A story in the page's language.

import type { Past } from "../run/past";
import { isRecovery } from "../run/recovery";
import { Chronicle, type Story } from "../run/story/chronicle";
import { endingOf } from "../run/story/ending";
import { type Claim, type Line, noPlot } from "../run/story/plot";
import type { Event, Operation, State } from "../wire/protocol";
import type { Args, Key, Translator } from "./i18n";
import { narrate, tone } from "./narration";
import { asked } from "./operation";

/** The last line has no event if it says how things stand. `look` is the class that colors its dot. */
export type ToldLine = { readonly text: string; readonly look: string; readonly event?: Event };

export type ToldStory = { readonly facts: Story; readonly title: string; readonly lines: readonly ToldLine[] };

/** Returns the story after an event. It stays the same object until its text changes. */
export type Storyteller = (past: Past, seq: number, state: State) => ToldStory;

/** Without `hasPlot`, there is only a headline about the state: lessons and traces have their own narrative. */
export function storyteller(words: Translator, hasPlot: boolean): Storyteller {
  let chronicle: Chronicle | undefined;
  let last: { seq: number; ending: string; told: ToldStory } | undefined;
  return (past, seq, state) => {
    if (!chronicle?.covers(past)) [chronicle, last] = [Chronicle.of(past), undefined];
    if (last?.seq === seq) return last.told;
    const story = hasPlot ? chronicle.storyAfter(seq, state) : { ...noPlot, ...endingOf(noPlot, state), remarks: [] };
    const ending = JSON.stringify([story.headline, story.remarks]);
    const same = last?.ending === ending && last.told.facts.lines === story.lines ? last.told : undefined;
    last = { seq, ending, told: same ?? tell(story, state, words) };
    return last.told;
  };
}

export function tell(facts: Story, state: State, words: Translator): ToldStory {
  const { headline, remarks } = facts;
  const about = headline.kind === "untouched" ? { ...headline, all: state.servers.length } : headline;
  const title = phrase(about, words, `ui.headline.${headline.kind}`, `ui.headline.${headline.kind}Plural`);
  const lines = facts.lines.map((line) => tellLine(line, words));
  const sentences = remarks.map((remark) =>
    phrase(remark, words, `ui.story.now.${remark.kind}`, `ui.story.now.${remark.kind}Plural`),
  );
  // Chinese puts no space between sentences.
  if (sentences.length > 0) lines.push({ text: sentences.join(" ").replaceAll("。 ", "。"), look: "now" });
  return { facts, title, lines };
}

function tellLine(line: Line, words: Translator): ToldLine {
  const { kind, event } = line;
  const text =
    kind === "event" || kind === "violation"
      ? (narrate(event, words)?.text ?? "")
      : phrase(line, words, `ui.story.${kind}`, `ui.story.${kind}Plural`);
  if (kind.startsWith("overwritten") || kind === "stranded") return { text, event, look: "fault" };
  return { text, event, look: isRecovery(event) ? "recovery" : event.kind === "sent" ? "client" : tone(event) };
}

/** Some texts have a second form, for several writes or several servers. */
function phrase(claim: Claim, words: Translator, key: Key, plural: string): string {
  const subjects = new Set(claim.requests?.map(requestText)).size || (claim.servers?.length ?? 0);
  return words.first(subjects > 1 ? [plural, key] : [key], holes(claim, words)) ?? key;
}

export function holes(claim: Claim, { list, t }: Translator): Args {
  const { requests = [], times, all } = claim;
  const texts = [...new Set(requests.map(requestText))];
  const what = texts.length > 3 ? t("ui.story.many", { what: texts[0], n: texts.length - 1 }) : list(texts);
  return { ...claim, what, n: times ?? all };
}

/** A request as the buttons write it: "x = 2". Its spaces don't break. */
function requestText(operation: Operation): string {
  return operation.op === "read" ? operation.key : asked(operation).replace("=", "\u00a0=\u00a0");
}
