// The question behind a story's ending. Its answer has the cause of a surprise, and the details that the card links to.

import type { Story } from "../../run/story/chronicle";
import { lineOf } from "../../run/story/plot";
import type { Question } from "./question";
import { askOperation } from "./run-questions";

export function fittingQuestion(story: Story): Question | undefined {
  const { kind, server = "", requests } = story.headline;
  const request = requests?.at(-1);
  // While trouble recurs, a request is stuck because elections fail.
  if (story.brief && request) return { ask: "leader" };
  switch (kind) {
    case "violation":
    case "sameTerm":
    case "leaderLacks":
    case "appliedTwice":
    case "lost":
      if (story.isSurprise) return { ask: "violation" };
      break;
    // The card already says all that an answer would.
    case "committed":
    case "survivedCrash":
    case "twoLeaders":
      return undefined;
    case "slow":
      if (request?.outcome === "ok") return { ask: "slow", operation: request.id };
      break;
    case "stalled":
    case "allDown":
    case "cutOff":
    case "noWinner":
    case "splitVote":
    case "campaign":
    case "leaderless":
      return { ask: "leader" };
    case "unstable":
    case "unseatedAgain":
      return { ask: "changes" };
    case "led":
      if (story.brief) return { ask: "change" };
      break;
    case "behind":
      return { ask: "behind", server };
    case "unseated":
    case "reelected":
      return { ask: "change" };
  }
  if (request) return askOperation(request);
  return lineOf(story, "won", "wonJoint", "steppedDown") && { ask: "change" };
}
