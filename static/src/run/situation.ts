// How an election stands.

import type { Server, State } from "../wire/protocol";
import { isCandidate } from "./condition";
import { connected, reach, tally } from "./reach";

/** isUntouched reports whether nothing has happened yet: no election, and no fault. */
export function isUntouched({ servers, cuts }: State): boolean {
  return (
    cuts.length === 0 &&
    servers.every(({ currentTerm, role, status }) => currentTerm === 0 && role === "follower" && status === "up")
  );
}

/** The candidates that matter. One in a minority campaigns forever without changing anything. */
export function contenders(state: State): readonly Server[] {
  return state.servers.filter((one) => isCandidate(one) && reach(state, one).reached);
}

/** The candidates of one term, if the votes cast leave none of them a majority (§5.2). Paxos ballots are never shared. */
export function splitVote(state: State): readonly Server[] {
  const all = contenders(state).filter(({ role }) => role === "candidate");
  const term = Math.max(...all.map(({ currentTerm }) => currentTerm));
  const rivals = all.filter(({ currentTerm }) => currentTerm === term);
  const mayVote = (voter: Server, rival: Server): boolean =>
    (rival.currentTerm === term && rival.votes.includes(voter.server)) ||
    (voter.currentTerm === term && voter.votedFor !== undefined
      ? voter.votedFor === rival.server
      : connected(state, voter, rival));
  // A server that hasn't heard of this term can still run in it.
  const mayRun = (one: Server): boolean => one.currentTerm < term || (one.currentTerm === term && isCandidate(one));
  const mayWin = (one: Server): boolean =>
    (one.currentTerm === term && one.role === "leader") ||
    (mayRun(one) && tally(state, one, (voter) => mayVote(voter, one)).reached);
  return rivals.length < 2 || state.servers.some(mayWin) || state.broken.length > 0 ? [] : rivals;
}
