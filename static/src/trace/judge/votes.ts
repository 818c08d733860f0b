// Mistakes with votes: given to a candidate with an older log, or counted though they don't count.

import type { Message, ServerName } from "../../wire/protocol";
import type { Told } from "./finding";
import type { Log } from "./log";
import type { Server } from "./server";
import type { Watch } from "./watch";

/** A server votes for a candidate whose log is older than its own (§5.4.1). */
export const voteOlderLog: Watch = (cluster, court) => {
  /** Some programs set votedFor and then refuse, so a vote waits here for its reply. The key is the voter and the candidate. */
  const unanswered = new Map<string, () => void>();
  return {
    vote(event, told) {
      const { server, for: candidate, term, granted, preVote } = event;
      if (!granted || preVote === true || candidate === server || told.inferred) return;
      const { logTold, votesAsked, sureLog: log } = cluster.server(server);
      if (!logTold || log.lastTerm < 0) return;
      const requests = votesAsked.answeredBy(candidate).flatMap(({ message }) => (message.term === term ? [message] : []));
      // The request may number entries differently, so the candidate's own log has the last word.
      const actual = requests[0] && cluster.candidateLog(requests[0]);
      if (actual !== undefined && !isOlder(endOf(actual), log)) return;
      const logs = requests.map(lastOf).filter(isLogged);
      const last = logs.length > 0 ? logs : lastOfCandidate(cluster.server(candidate), term);
      const [one] = last;
      if (one === undefined || !last.every((other) => isOlder(other, log))) return;
      const fields = { candidate, term, lastLogTerm: one.term, lastLogIndex: one.index, ownTerm: log.lastTerm, ownIndex: log.end };
      const report = (): void => court.mistake("voteOlderLog", server, told, fields);
      if (votesAsked.awaits(candidate)) unanswered.set(`${server} ${candidate}`, report);
      else if (!cluster.traced) report();
    },
    sent({ message: { type, from, to, voteGranted } }) {
      if (type !== "RequestVoteReply") return;
      if (voteGranted ?? !cluster.traced) unanswered.get(`${from} ${to}`)?.();
      unanswered.delete(`${from} ${to}`);
    },
    end() {
      // A trace that was printed by hand may have no replies.
      if (!cluster.traced) for (const report of unanswered.values()) report();
    },
  };
};

export type Last = { readonly term: number; readonly index: number };

export function lastOf({ lastLogIndex: index = Infinity, lastLogTerm: term = Infinity }: Message): Last {
  return { index: Math.max(index, 0), term: Math.max(term, 0) }; // an empty log is often sent as -1
}

export function endOf({ end, lastTerm }: Log): Last {
  return { index: end, term: lastTerm };
}

export function isLogged({ term, index }: Last): boolean {
  return term !== Infinity && index !== Infinity;
}

/** Where no line tells of requests, a candidate's log says the same. */
function lastOfCandidate({ role, term, log, logTold }: Server, asked: number): readonly Last[] {
  return role === "candidate" && term === asked && logTold && log.lastTerm >= 0 ? [{ index: log.end, term: log.lastTerm }] : [];
}

export function isOlder({ term, index }: Last, log: Log): boolean {
  return term < log.lastTerm || (term === log.lastTerm && index < log.end);
}

/** Ballots are those whom a candidate takes for voters, those who have been asked in its term, who voted for it, and late votes of earlier terms. */
type Ballots = { readonly term: number; readonly voters: Set<ServerName>; readonly asked: Set<ServerName>; readonly open: Set<ServerName>; readonly now: Set<ServerName>; readonly old: Map<ServerName, number> };

/** A candidate wins with fewer votes than a majority, or with those of an earlier term (§5.2). */
export const countVotes: Watch = (cluster, court) => {
  const ballots = new Map<ServerName, Ballots>();
  /** Those of whom the trace tells how they answer; the others may have voted without a line that says so. */
  const answering = new Set<ServerName>();
  /** Whether the trace tells when requests arrive. */
  let arrivals = false;
  /** By candidate, a term in which it asked for votes before the trace showed that term. Those votes can't be counted. */
  const early = new Map<ServerName, number>();
  const of = (server: ServerName): Ballots => {
    const { term } = cluster.server(server);
    let own = ballots.get(server);
    if (own?.term !== term) ballots.set(server, (own = { term, voters: new Set(), asked: new Set(), open: new Set(), now: new Set(), old: new Map() }));
    return own;
  };
  const wins = (server: ServerName, term: number, told: Told, size = Infinity): void => {
    const { voters, asked, open, now, old } = of(server);
    const needed = cluster.majority(cluster.exact ? cluster.size : Math.min(size, voters.size + 1));
    const votes = 1 + now.size;
    const mayHave = ({ name, speaks }: Server): boolean =>
      !now.has(name) && !answering.has(name) && (asked.has(name) || !arrivals || (open.has(name) && (answering.size === 0 || !speaks)));
    const unknown = [...cluster.all].filter((one) => one.name !== server && mayHave(one)).length;
    if (votes + unknown >= needed || early.get(server) === term) return;
    const stale = [...old].filter(([peer]) => !now.has(peer));
    const [late] = stale;
    // Stale votes explain the win only if they complete the majority.
    if (late !== undefined && votes + unknown + stale.length >= needed) court.mistake("countOldVote", server, told, { peer: late[0], oldTerm: late[1], term, votes, needed });
    else court.mistake("winMinority", server, told, { term, votes, needed });
  };
  const disputed = cluster.traced ? Number(/term (\d+) has \d+ .*leaders/.exec(cluster.failure ?? "")?.[1]) : NaN;
  return {
    sent({ message: { type, from, to, voteGranted, term } }, told) {
      const { inferred, open = false } = told;
      // The tracer learns the leader's role from a proper election. Without one, only the test and the heartbeats show who leads.
      if (type === "AppendEntries" && term === disputed) {
        const sender = cluster.server(from);
        if (sender.role === "candidate" && sender.term === term) wins(from, term, told);
      }
      if (type === "RequestVote") of(from).voters.add(to);
      if (type === "RequestVote" && term !== undefined && term > cluster.server(from).term) early.set(from, term);
      if (type === "RequestVote" && open) of(from).open.add(to);
      if (type !== "RequestVoteReply") return;
      const own = of(to);
      if (inferred || voteGranted === undefined) return void own.now.add(from); // it came, and no line tells what it said
      answering.add(from);
      if (voteGranted === true && (term ?? own.term) === own.term) own.now.add(from);
    },
    delivered({ message: id, type, from, to }, { inferred }) {
      if (type === "RequestVote") {
        arrivals ||= !inferred;
        of(from).asked.add(to);
      }
      if (type !== "RequestVoteReply") return;
      const message = cluster.message(id);
      const own = of(to);
      if (message?.voteGranted === true && message.term !== undefined && message.term < own.term) own.old.set(from, message.term);
    },
    role(event, told) {
      if (event.to !== "leader" || cluster.changed) return;
      if (event.from !== "candidate" && !(cluster.exact && cluster.logs("term"))) return;
      if (!cluster.isDoubtful(told)) wins(event.server, event.term, told, event.voters);
    },
  };
};

/** A server gives up in an election, since another leads or for another reason, and wins it all the same by votes that come late (§5.2). */
export const countLateVote: Watch = (cluster, court) => {
  /** By server, the term in which it has given up. */
  const gaveUp = new Map<ServerName, number>();
  return {
    role(event, told) {
      const { server, from, to, term } = event;
      const { heardLeader, termAt } = cluster.server(server);
      // The tracer calls a role "follower" until it has learned what the value means.
      const isSure = !told.inferred && (!cluster.traced || heardLeader >= termAt);
      if (to === "candidate") gaveUp.delete(server);
      else if (from === "candidate" && to === "follower" && isSure) gaveUp.set(server, term);
      else if (to === "leader" && !told.inferred && gaveUp.get(server) === term) court.mistake("countLateVote", server, told, { term });
    },
    crashed({ server }) {
      gaveUp.delete(server);
    },
  };
};
