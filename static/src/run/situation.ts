// How an election stands.

import type { Server, State } from "../wire/protocol";
import { isCandidate } from "./condition";
import { inForce } from "./membership";
import { connected, isOpen, reach, tally } from "./reach";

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

/** The candidates of the latest election, once every voter that they reach has entered its term and the votes cast leave
 *  nobody a majority (§5.2). This is Go's clusterfacts.SplitVote, and words/story.test.ts checks that the two agree. */
export function splitVote(state: State): readonly Server[] {
  // A candidate whose timer runs out in this very instant is leaving its term.
  const all = contenders(state).filter(
    ({ role, timers }) => role === "candidate" && timers["election"]?.deadline !== state.now,
  );
  const term = Math.max(...all.map(({ currentTerm }) => currentTerm));
  const rivals = all.filter(({ currentTerm }) => currentTerm === term);
  if (rivals.length < 2 || state.broken.length > 0) return [];
  const awaits = (rival: Server): boolean =>
    state.servers.some(
      (one) =>
        one.currentTerm < term && connected(state, one, rival) && inForce(rival, state).voters.includes(one.server),
    );
  // A vote on its way still counts, even if its sender has lost its disk since.
  const isOnItsWay = (voter: Server, rival: Server): boolean =>
    state.messages.some(
      (one) =>
        one.type === "RequestVoteReply" &&
        one.voteGranted === true &&
        one.term === term &&
        one.from === voter.server &&
        one.to === rival.server,
    );
  const mayVote = (voter: Server, rival: Server): boolean =>
    (rival.currentTerm === term && rival.votes.includes(voter.server)) ||
    isOnItsWay(voter, rival) ||
    (voter.currentTerm === term && voter.votedFor !== undefined
      ? voter.votedFor === rival.server
      : voter.status === "up" && (voter === rival || isOpen(state, voter.server, rival.server)));
  // A server that hasn't heard of this term can still run in it.
  const mayRun = (one: Server): boolean =>
    one.status !== "crashed" && (one.currentTerm < term || (one.currentTerm === term && one.role === "candidate"));
  const mayWin = (one: Server): boolean =>
    (one.currentTerm === term && one.role === "leader") ||
    (mayRun(one) && tally(state, one, (voter) => mayVote(voter, one)).reached);
  return rivals.some(awaits) || state.servers.some(mayWin) ? [] : rivals;
}

/** byDeadline lists the servers whose election timers are running, starting with the one that runs out first. */
export function byDeadline({ servers }: Pick<State, "servers">): readonly Server[] {
  const due = ({ status, role, timers }: Server): number =>
    status === "up" && role !== "leader" ? (timers["election"]?.deadline ?? Infinity) : Infinity;
  return servers.filter((server) => due(server) < Infinity).sort((a, b) => due(a) - due(b));
}
