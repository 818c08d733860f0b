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
  // A candidate whose timer runs out in this very instant is leaving its term.
  const all = contenders(state).filter(
    ({ role, timers }) => role === "candidate" && timers["election"]?.deadline !== state.now,
  );
  const term = Math.max(...all.map(({ currentTerm }) => currentTerm));
  const rivals = all.filter(({ currentTerm }) => currentTerm === term);
  // A request that is already in flight can outlive its link.
  const isAsked = (voter: Server, rival: Server): boolean =>
    voter.status === "up" &&
    state.messages.some(({ from, to, dies }) => from === rival.server && to === voter.server && dies === undefined);
  const mayVote = (voter: Server, rival: Server): boolean =>
    (rival.currentTerm === term && rival.votes.includes(voter.server)) ||
    (voter.currentTerm === term && voter.votedFor !== undefined
      ? voter.votedFor === rival.server
      : connected(state, voter, rival) || isAsked(voter, rival));
  // A server that hasn't heard of this term can still run in it.
  const mayRun = (one: Server): boolean => one.currentTerm < term || (one.currentTerm === term && isCandidate(one));
  const mayWin = (one: Server): boolean =>
    (one.currentTerm === term && one.role === "leader") ||
    (mayRun(one) && tally(state, one, (voter) => mayVote(voter, one)).reached);
  return rivals.length < 2 || state.servers.some(mayWin) || state.broken.length > 0 ? [] : rivals;
}
