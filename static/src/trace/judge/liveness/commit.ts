// An entry of the leader's own term is on a majority, and is never committed.

import type { Message, Micros, ServerName } from "../../../wire/protocol";
import { bits } from "../../parse/inference";
import type { Explanation, Told } from "../finding";
import { noteOf } from "../finding";
import type { Probe } from "./probe";
import { patienceOf } from "./probe";

/** How a leader can be known to have copies, from the strongest evidence to the weakest: a reply reached it, a follower
 *  sent a reply, or a follower appended the entry. Only the strongest kind that the trace logs is used. */
const kinds = ["received", "sent", "appended"] as const;
type Kind = (typeof kinds)[number];

type Copies = {
  readonly matched: Map<ServerName, number>;
  /** The first uncommitted entry that a majority was seen to have. */
  ready: { readonly index: number; readonly have: number; readonly told: Told } | undefined;
};

type Reign = {
  readonly leader: ServerName;
  readonly term: number;
  readonly copies: Readonly<Record<Kind, Copies>>;
  /** When it last sent leaderCommit, and when it stopped leading. */
  announced: Micros | undefined;
  ended: Micros | undefined;
};

export const neverCommitted: Probe = (cluster, trial) => {
  const reigns = new Map<number, Reign>();
  const logged = new Set<Kind>();
  /** The highest index that any line shows to be committed. */
  let committed = 0;
  let logsMatchIndex = false;
  /** By server, when it last sent anything, and when it last received a request. */
  const spoke = new Map<ServerName, Micros>();
  const asked = new Map<ServerName, Micros>();

  const copy = (kind: Kind, term: number, follower: ServerName, index: number, told: Told): void => {
    logged.add(kind);
    const reign = index > committed ? reigns.get(term) : undefined;
    if (reign === undefined || reign.ended !== undefined || follower === reign.leader) return;
    const copies = reign.copies[kind];
    copies.matched.set(follower, Math.max(index, copies.matched.get(follower) ?? 0));
    if (copies.ready !== undefined && copies.ready.index > committed) return;
    const have = 1 + [...copies.matched.values()].filter((matched) => matched >= index).length;
    if (have >= cluster.majority(cluster.size)) copies.ready = { index, have, told };
  };
  const acknowledge = (kind: Kind, request: Message | undefined, told: Told): void => {
    if (request?.prevLogIndex === undefined || request.term === undefined) return;
    const count = request.entries?.length ?? 0;
    const index = request.prevLogIndex + count;
    // An entry of an earlier term rightly waits for one of the leader's own (§5.4.2).
    const term = count === 0 ? request.prevLogTerm : cluster.server(request.from).log.termAt(index);
    copy(kind, request.term, request.to, term === request.term ? index : 0, told);
  };
  const stepDown = ({ server, at }: { readonly server: ServerName; readonly at: Micros }): void => {
    const reign = reigns.get(cluster.server(server).term);
    if (reign?.leader === server) reign.ended ??= at;
  };
  const reach = ({ index }: { readonly index: number }): void => {
    committed = Math.max(committed, index);
  };

  /** Did the leader record the replies, and did it apply the commit rule to what it recorded? */
  const explain = ({ leader: server, term, ended, copies }: Reign, kind: Kind, index: number): Explanation => {
    const notes = [noteOf("ownTerm", { index, term })];
    if (kind !== "received") return { notes: [...notes, noteOf("repliesUnseen", { server })] };
    // A leader that can't get its lock records no replies, whatever its code would do with them.
    const waited = (asked.get(server) ?? 0) - (spoke.get(server) ?? 0);
    if (cluster.traced && ended === undefined && waited >= patienceOf(trial) / 2)
      return { notes, cause: noteOf("leaderHangs", { server, waited }) };
    const { progress } = cluster.server(server);
    if (ended !== undefined || !(logsMatchIndex || (cluster.traced && progress.size > 0)))
      return { notes, cause: noteOf("commitRuleSkipped", { server, index }) };
    const counted = 1 + [...progress.values()].filter(({ matchIndex }) => matchIndex >= index).length;
    if (counted >= cluster.majority(cluster.size))
      return { notes, cause: noteOf("majorityNotCounted", { server, index, counted, size: cluster.size }) };
    const matchOf = (peer: ServerName): number => progress.get(peer)?.matchIndex ?? 0;
    const missed = [...copies.received.matched].find(([peer, matched]) => matched >= index && matchOf(peer) < index);
    const [peer = "", acknowledged = 0] = missed ?? [];
    return { notes, cause: noteOf("matchNotUpdated", { server, peer, acknowledged, matchIndex: matchOf(peer) }) };
  };

  return {
    progress({ matchIndex }) {
      logsMatchIndex ||= matchIndex > 0;
    },
    role(event) {
      if (event.to !== "leader") return stepDown(event);
      const none = (): Copies => ({ matched: new Map(), ready: undefined });
      const copies = { received: none(), sent: none(), appended: none() };
      reigns.set(event.term, {
        leader: event.server,
        term: event.term,
        copies,
        announced: undefined,
        ended: undefined,
      });
    },
    term: stepDown,
    crashed: stepDown,
    frozen: stepDown,
    commit: reach,
    apply: reach,
    append({ server, index, entries }, told) {
      const term = entries.at(-1)?.term;
      if (!told.inferred && term === cluster.server(server).term) {
        copy("appended", term, server, index + entries.length - 1, told);
      }
    },
    sent({ message, at }, told) {
      spoke.set(message.from, at);
      if (message.success === true) acknowledge("sent", told.request, told);
      else if (message.leaderCommit !== undefined) {
        if (message.leaderCommit > committed) committed = message.leaderCommit;
        const reign = reigns.get(message.term ?? -1);
        if (reign !== undefined) reign.announced = at;
      }
    },
    delivered({ message: id, type, to, at }, told) {
      if (!type.endsWith("Reply") && !told.inferred) asked.set(to, at);
      if (type !== "AppendEntriesReply" || told.inferred) return;
      if (cluster.message(id)?.success === true) acknowledge("received", cluster.requestOf(id), told);
    },
    stalls(at) {
      const kind = kinds.find((one) => logged.has(one));
      if (kind === undefined || cluster.changed) return [];
      // Without leaderCommit, the only sign is a missing line. That counts if the test failed for want of a commit.
      const { failure, says } = trial;
      const trustsSilence = failure !== undefined && ((says & bits.commit) !== 0 || /agree|commit/i.test(failure));
      for (const reign of reigns.values()) {
        const { leader, term, copies, announced, ended } = reign;
        const { ready } = copies[kind];
        const until = trustsSilence ? (ended ?? at) : Math.min(ended ?? at, announced ?? 0);
        if (ready === undefined || ready.index <= committed || until - ready.told.event.at < patienceOf(trial))
          continue;
        const fields = { term, index: ready.index, have: ready.have, size: cluster.size };
        const waited = until - ready.told.event.at;
        const stall = { server: leader, since: ready.told, fields: { ...fields, waited } };
        return [{ code: "neverCommitted", ...stall, ...explain(reign, kind, ready.index) }];
      }
      return [];
    },
  };
};
