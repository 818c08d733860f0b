// What a server has promised is on its disk (Figure 2, persistent state). A trace shows that only where the server begins again: what it
// said in a message before must be there then.

import type { Micros, ServerName } from "../../wire/protocol";
import { noteOf } from "./finding";
import type { Explanation, Saved, Told } from "./finding";
import { unknown } from "./log";
import { leaderOf } from "./replication";
import type { Request } from "./requests";
import type { Watch } from "./watch";

type Promises = {
  /** When it has entered its term, and whether it was in it for so long that it must have been saved. */
  entered: Micros;
  settled: boolean;
  vote?: { readonly candidate: ServerName; readonly term: number; readonly seq: number };
  entry?: { readonly index: number; readonly term: number; readonly seq: number };
  /** The last entry that it has acknowledged or committed, even if no line has shown it in its log, and the leader's term then. */
  held?: { readonly index: number; readonly term: number; readonly leaderTerm: number; readonly seq: number };
  /** Whether the server has begun again, and has done nothing yet but to say what it has. */
  fresh: boolean;
  /** Whether a leader's message has come to it since, which may have changed its log, and whether it has said whom its vote is for. */
  reached: boolean;
  named: boolean;
  /** What was in memory when it last persisted before it crashed, if the trace says. */
  saved?: Saved | undefined;
};

/** No program takes so long to save its term. */
const long: Micros = 1_000_000;

export const durableBeforeReply: Watch = (cluster, court) => {
  const promises = new Map<ServerName, Promises>();
  const of = (server: ServerName): Promises => {
    let own = promises.get(server);
    if (own === undefined) promises.set(server, (own = { entered: 0, settled: false, fresh: false, reached: false, named: false }));
    return own;
  };
  const votes = (own: Promises, candidate: ServerName, term: number, seq: number): void => {
    if (term > 0 && (own.vote === undefined || own.vote.term <= term)) own.vote = { candidate, term, seq };
  };
  /** If the server did persist after the change, then persisting more often won't help. */
  const explain = (server: ServerName, has: (saved: Saved) => boolean, what: string): Explanation => {
    const { saved } = of(server);
    return saved !== undefined && has(saved) ? { cause: noteOf("notReloaded", { server, what }) } : {};
  };
  /** After a start the vote must be there, or a later term. */
  const voteIsThere = (told: Told, server: ServerName, currentTerm: number, votedFor: ServerName | undefined): void => {
    const { vote } = of(server);
    if (!cluster.server(server).termTold) return; // its vote may be of a term that no line tells yet
    if (vote === undefined || vote.term < currentTerm || (vote.term === currentTerm && vote.candidate === votedFor)) return;
    const { candidate, term } = vote;
    const about = { servers: [server], term, earlier: vote.seq };
    const fields = { server, candidate, term };
    if (term > currentTerm) {
      court.violation(told.event, "durableBeforeReply", "voteNotOnDisk", { ...fields, currentTerm }, about);
      court.mistake("termNotSaved", server, told, { term, currentTerm }, explain(server, (saved) => (saved.term ?? 0) >= term, "currentTerm"));
      return;
    }
    if (votedFor === undefined) court.violation(told.event, "durableBeforeReply", "voteUnwritten", fields, about);
    else court.violation(told.event, "durableBeforeReply", "voteForAnother", { ...fields, votedFor }, about);
    court.mistake("voteNotSaved", server, told, { other: candidate, term }, explain(server, (saved) => saved.term === term && saved.votedFor === candidate, "votedFor"));
  };
  /** Whether the trace logs requests as they arrive. Otherwise one may have changed a log unseen. */
  let arrivals = false;
  const entryIsThere = (told: Told, server: ServerName, lastIndex: number, entry = of(server).entry): void => {
    if (entry === undefined || entry.index <= lastIndex) return;
    const { index, term, seq } = entry;
    const about = { servers: [server], index, term, earlier: seq };
    court.violation(told.event, "durableBeforeReply", "entryNotOnDisk", { server, index, term, lastIndex }, about);
    court.mistake("logNotSaved", server, told, { index, lastIndex }, explain(server, (saved) => (saved.lastIndex ?? 0) >= index, "log"));
  };
  /** Whether the entry at an index was gone already when the server began, not replaced by a leader since: after a message that is sure only if
   *  its leader has the same entry; where no line tells of messages, if nobody has another. */
  const wasGone = (name: ServerName, index: number): boolean => {
    const server = cluster.server(name);
    const term = server.log.termAt(index);
    if (of(name).reached) return term > 0 && leaderOf(cluster.all, server)?.log.termAt(index) === term;
    for (const { name: other, log } of cluster.all) if (other !== name && log.termAt(index) > 0 && log.termAt(index) !== term) return false;
    return true;
  };
  return {
    delivered({ message: id, type, to }, { inferred }) {
      if (type !== "AppendEntries" && type !== "InstallSnapshot") return;
      const own = of(to);
      own.reached = true;
      arrivals ||= !inferred;
      // A later leader may replace everything after the entry that its request builds on.
      const { held } = own;
      const request = held === undefined ? undefined : cluster.message(id);
      if (held !== undefined && request?.term !== held.leaderTerm && (request?.prevLogIndex ?? 0) < held.index) delete own.held;
    },
    commit({ server, index, term, seq }, { inferred }) {
      const { role, term: leaderTerm } = cluster.server(server);
      const own = of(server);
      if (!inferred && role === "leader" && index > (own.held?.index ?? 0)) own.held = { index, term: term || leaderTerm, leaderTerm, seq };
    },
    sent({ message, seq }, { inferred, request }) {
      const { type, from, to } = message;
      if (type !== "RequestVote" && type !== "RequestVoteReply" && type !== "AppendEntriesReply") return;
      if (inferred) return;
      const term = message.term ?? cluster.server(from).term;
      const own = of(from);
      own.fresh = false;
      if (type === "RequestVote") votes(own, from, term, seq);
      else if (message.voteGranted === true) votes(own, to, message.term ?? 0, seq);
      else if (message.success === true) {
        const last = request?.prevLogIndex === undefined ? undefined : request.entries?.at(-1);
        if (last !== undefined && last.index > (own.held?.index ?? 0)) own.held = { index: last.index, term: last.term, leaderTerm: request?.term ?? 0, seq };
        const index = message.matchIndex ?? leastOf(cluster.server(from).appends.answeredBy(to));
        const entry = cluster.server(from).log.termAt(index);
        if (entry !== unknown && index > (own.entry?.index ?? 0)) own.entry = { index, term: entry, seq };
      }
    },
    vote({ server, for: candidate, term, seq, granted, preVote }, { inferred }) {
      const own = of(server);
      if (inferred || own.fresh || !granted || preVote === true || own.vote?.term !== term) return;
      own.vote = { candidate, term, seq }; // a second one, which voteOnce judges
    },
    truncate(event, told) {
      const { server, fromIndex } = event;
      const own = of(server);
      if (own.fresh && !told.inferred && wasGone(server, fromIndex)) entryIsThere(told, server, fromIndex - 1);
      if (own.entry !== undefined && own.entry.index >= fromIndex) own.entry = { ...own.entry, index: fromIndex - 1 };
    },
    wiped({ server }) {
      promises.delete(server);
    },
    restarted(event, told) {
      const { server, hardState, lastIndex } = event;
      const own = of(server);
      if (told.guess !== true) voteIsThere(told, server, hardState.currentTerm, hardState.votedFor);
      if (told.guess !== true) entryIsThere(told, server, lastIndex);
      own.fresh = true;
      own.reached = own.named = false;
    },
    crashed({ server, at }, { saved }) {
      const own = of(server);
      own.saved = saved;
      own.settled = at - own.entered > long;
    },
    // What a program says of itself after its start is what it has found.
    term(event, told) {
      const { server, to, at } = event;
      const own = of(server);
      own.entered = at;
      const { term } = cluster.server(server);
      if (!own.fresh || told.inferred || to >= term) return;
      if (own.vote !== undefined && own.vote.term > to) voteIsThere(told, server, to, undefined);
      else if (own.settled) court.mistake("termNotSaved", server, told, { term, currentTerm: to }, explain(server, (saved) => saved.term === term, "currentTerm"));
    },
    persisted(event, told) {
      const { server, hardState } = event;
      const own = of(server);
      // A program that logs its log only when it persists it shows a forgotten persist only here, after the restart.
      if (told.reloaded === true && arrivals && !own.reached && own.held !== undefined) entryIsThere(told, server, event.lastIndex, own.held);
      if (!own.fresh || own.named || told.inferred) return;
      own.named = true;
      voteIsThere(told, server, hardState.currentTerm, hardState.votedFor);
    },
  };
};

/** The last entry of which a follower surely speaks when it agrees. */
function leastOf(requests: readonly Request[]): number {
  const lasts = requests.map(({ message }) => (message.prevLogIndex ?? 0) + (message.entries?.length ?? 0));
  return lasts.length === 0 ? 0 : Math.min(...lasts);
}
