// The question that the card offers: the one that a visitor most likely has about the current story.

import type { Story } from "../run/story/chronicle";
import { lineOf } from "../run/story/plot";
import type { Args, Key, Translator } from "../words/i18n";
import { holes } from "../words/story";
import type { Related } from "./follow-ups";
import type { Question } from "./question";
import { askOperation } from "./run-questions";

export function fittingQuestion(story: Story, words: Translator): Related | undefined {
  const { headline } = story;
  const { server = "" } = headline;
  const request = headline.requests?.at(-1);
  const ask = (key: Key, question: Question | undefined, more: Args = {}): Related | undefined =>
    question && { label: words.t(key, { ...holes(headline, words), ...more }), question };
  const aboutRequest = request && askOperation(request);
  const winner = lineOf(story, "won", "wonJoint", "wonAgain")?.leader;
  switch (headline.kind) {
    case "sameTerm":
      return ask("ui.ask.sameTerm", { ask: "leader" });
    case "overwritten":
      return ask("ui.ask.safe", aboutRequest);
    case "overwrittenRetried":
    case "overwrittenCopy":
    case "retried":
      return ask("ui.ask.twice", aboutRequest);
    case "requested":
    case "copying":
    case "stranded":
    case "uncommitted":
      return ask("ui.ask.committed", aboutRequest);
    case "lost":
    case "late":
    case "mismatch":
      return ask("ui.whyNot.write", aboutRequest);
    case "reading":
    case "unanswered":
    case "value":
    case "noValue":
    case "stale":
      return ask("ui.whyNot.read", aboutRequest);
    case "committed": {
      if (request?.returned === undefined) return ask("ui.whyNot.waits", aboutRequest, { client: request?.client });
      if (request.outcome !== "ok") return ask("ui.whyNot.write", aboutRequest);
      const took = Math.round((request.returned - request.invoked) / 1000) * 1000;
      return ask("ui.ask.took", { ask: "slow", operation: request.id }, { took });
    }
    case "stalled":
    case "cutOff":
    case "frozen":
      return server ? ask("ui.whyNot.progress", { ask: "progress" }) : ask("ui.whyNot.leader", { ask: "leader" });
    case "splitVote":
    case "campaign":
    case "race":
    case "leaderless":
      return ask("ui.whyNot.leader", { ask: "leader" });
    case "twoLeaders":
      return ask("ui.ask.oldLeader", { ask: "timeout", server });
    case "unstable":
      return ask("ui.whyNot.changes", { ask: "changes" });
    case "behind":
      return ask("ui.ask.behind", { ask: "behind", server });
    case "steppedDown":
      return ask("ui.whyNot.change", { ask: "change" });
    case "led":
    case "survived":
    case "survivedCrash":
      return winner === undefined ? undefined : ask("ui.ask.won", { ask: "change" }, { server: winner });
    default:
      return undefined;
  }
}
