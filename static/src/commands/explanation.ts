// Adds the server's answer to a story: a setting that explains it, and the move that repairs it.

import { isExplained } from "../run/story/ending";
import { isExported } from "../wire/address";
import type { Command, State } from "../wire/protocol";
import type { Translator } from "../words/i18n";
import type { Move, ToldStory } from "../words/story";
import type { Answer } from "./questions/answer";
import { rulesWithCounterexample, rulesWithStory } from "./rule-table";

type Repair = { readonly command: Command; readonly label: string };

/** These facts compare settings, so they stay true while time plays on. The story's lines tell the others. */
const lastingFacts = ["roundTrip", "heartbeat", "placement"];

/** A phone's button fits a label of this many letters. A Chinese character is as wide as two. */
const buttonWidth = 22;

/** Without an answer, the story keeps its own ending. */
export function explained(story: ToldStory, answer: Answer | undefined, state: State, words: Translator): ToldStory {
  const { t } = words;
  const aboutRule = ruleMove(state, words);
  const [first, ...rest] = answer && !aboutRule ? repairsIn(answer) : [];
  const steps = first && [first, ...rest].map(({ label }) => label).join(t("ui.ring.comma"));
  const fits = steps !== undefined && steps.replace(/\p{Script=Han}/gu, "..").length <= buttonWidth;
  const repair: Move | undefined = first && {
    label: fits ? steps : t("ui.next.fix"),
    commands: [first.command, ...rest.map(({ command }) => command)],
  };
  const isLasting = answer?.principle?.code === "principle" && lastingFacts.includes(answer.principle.reason ?? "");
  const reason = isLasting ? answer.summary.principle : undefined;
  const [why, fix] = [reason, steps && !fits && t("ui.story.fix", { steps })].map((text) =>
    text ? { text, look: "now" } : undefined,
  );
  const lines = [...story.lines, ...[why, fix].flatMap((line) => line ?? [])];
  return { ...story, lines, point: why && !isExplained(story.facts) ? why : story.point, move: aboutRule ?? repair };
}

function ruleMove({ broken, violations }: State, { t }: Translator): Move | undefined {
  const [first, ...rest] = broken.map((rule): Command => ({ do: "mend", rule }));
  if (first && violations.length > 0) return { label: t("ui.next.mend"), commands: [first, ...rest] };
  const rule = broken.find((one) => rulesWithCounterexample.includes(one));
  if (rule === undefined) return undefined;
  // An exported site has no server to fill a frame, so there the story opens as a separate page.
  const story = isExported() ? { path: `/story?story=fail-${rule}` } : { rule };
  const way = rulesWithStory.includes(rule) ? story : { path: `/counterexamples/${rule}` };
  return { label: t("ui.next.fail"), ...way };
}

/** The steps that the server tested together, or else its first alternative. */
function repairsIn({ claims }: Answer): readonly Repair[] {
  // A stale read repairs nothing, and needs a warning that a button has no room for.
  const offers = claims.filter(({ kind, code, remedies }) => kind !== "future" && code !== "readStale" && remedies);
  const steps = offers.filter(({ obstacle }) => obstacle);
  const sources = steps.length > 0 ? steps : offers.slice(0, 1);
  return sources.flatMap((source) => {
    const { remedies = [], deeds = [] } = source;
    const needed = remedies.slice(0, source.take);
    return needed.map((command, i) => ({ command, label: deeds[i] ?? command.do }));
  });
}
