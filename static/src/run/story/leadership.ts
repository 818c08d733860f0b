// What happens to the leadership: who campaigns, who wins and who steps down.

import type { EventOf, Server, State } from "../../wire/protocol";
import { isCandidate } from "../condition";
import { lastIndex } from "../logs";
import { connected, reach, tally } from "../reach";
import { splitVote } from "../situation";
import { lineOf, names, type Plot, type Step, say, sayAgain, serverOf } from "./plot";

export function followLeadership(plot: Plot, { event, after }: Step): Plot {
  switch (event.kind) {
    case "timerFired":
      return event.timer === "election"
        ? { ...plot, timedOut: event.reason === "expired" ? event.server : undefined }
        : plot;
    case "role":
      return roleChange(plot, event, after);
    case "vote": {
      if (lineOf(plot, "won", "wonJoint")) return plot;
      if (event.reason === "logOlder" && isOutdated(serverOf(after, event.for), after))
        return say(plot, { kind: "denied", servers: [event.for], event });
      const rivals = splitVote(after);
      const term = rivals[0]?.currentTerm;
      if (term === undefined || term === lineOf(plot, "splitVote")?.term) return plot;
      return sayAgain(plot, { kind: "splitVote", servers: names(rivals), term, event });
    }
    case "violation":
      return say(plot, { kind: "violation", event });
    default:
      return plot;
  }
}

/** Whether too few of the voters that a candidate reaches would accept its log (§5.4.1). */
function isOutdated(candidate: Server | undefined, state: State): boolean {
  if (candidate === undefined || !isCandidate(candidate)) return false;
  const lastTerm = ({ log, snapshot }: Server): number => log.at(-1)?.term ?? snapshot?.lastIncludedTerm ?? 0;
  const accepts = (voter: Server): boolean =>
    connected(state, voter, candidate) &&
    (lastTerm(voter) - lastTerm(candidate) || lastIndex(voter) - lastIndex(candidate)) <= 0;
  return !tally(state, candidate, accepts).reached;
}

function roleChange(plot: Plot, event: EventOf<"role">, after: State): Plot {
  const { server, term, reason } = event;
  const hasWinner = lineOf(plot, "won", "wonJoint") !== undefined;
  if (event.to === "leader") {
    const won = { leader: server, term, event };
    if (hasWinner) return sayAgain(plot, { kind: "wonAgain", ...won });
    if (event.outgoing !== undefined) return say(plot, { kind: "wonJoint", ...won });
    return say(plot, { kind: "won", have: event.votes?.length, all: event.voters, ...won });
  }
  // Once the leadership keeps changing, one line counts the changes.
  if (lineOf(plot, "wonAgain")) return plot;
  if (event.from === "leader") {
    if (reason === "noQuorum") return say(plot, { kind: "noQuorum", server, event });
    return say(plot, { kind: reason?.startsWith("higher") ? "steppedDown" : "left", server, event });
  }
  const candidate = serverOf(after, server);
  // With PreVote, the timeout starts the first round, and the election follows without another one.
  const campaigns = event.to === "preCandidate" || (event.to === "candidate" && event.from !== "preCandidate");
  if (!campaigns || candidate === undefined || hasWinner || plot.timedOut !== server) return plot;
  if (reach(after, candidate).reached) return say(plot, { kind: "campaign", servers: [server], event });
  // A candidate in a minority tries again and again, but only its first try is news.
  return event.from === "follower" ? say(plot, { kind: "futile", servers: [server], event }) : plot;
}
