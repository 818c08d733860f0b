// Mistakes with election timers: set anew too often, all alike, or shorter than leaders can keep up with.

import type { EventOf, Micros, ServerName } from "../../wire/protocol";
import type { Told } from "./finding";
import { showsHandling } from "./handling";
import type { Watch } from "./watch";

/** Watched is what sets a server's election timer anew by right, and what does not. */
type Watched = {
  /** Since when it has heard no leader, given no vote and begun no election. */
  since: Micros;
  /** Whether there was a reason since the timer was set last. */
  reason: boolean;
  /** The timer was set with no reason but a request for a vote that is not answered yet: by this event; 0 if it was not. */
  suspect: number;
  /** How often a refused candidate has set it, and how often nobody at all, with no leader there. */
  refused: number;
  idle: number;
};

/** So often it must be seen: lines of two requests can mix once. */
const enough = { refused: 2, idle: 3 };

/** An election is too late after so many times the longest wait before one in this run; or before there was one, after this time. */
const late = 2;
const longest: Micros = 1_500_000;
const usual: Micros = 150_000;
const often = 4;

/** The election timer is set anew by what is no reason for it: by a candidate that is refused, or a client (§5.2). Elections then come
 *  late, or never. */
export const eagerTimer: Watch = (cluster, court) => {
  const servers = new Map<ServerName, Watched>();
  let wait = 0;
  /** When the last leader ended. */
  let leaderless = 0;
  /** Whether there has been a leader, and the trace tells when leaders are heard. */
  let led = false;
  let arrivals = false;
  const of = (name: ServerName): Watched => {
    let own = servers.get(name);
    if (own === undefined) servers.set(name, (own = { since: 0, reason: true, suspect: 0, refused: 0, idle: 0 }));
    return own;
  };
  const right = (name: ServerName, at: Micros): void => {
    const own = of(name);
    own.since = at;
    own.reason = true;
    own.suspect = 0;
    own.idle = 0;
  };
  /** A server begins an election, and shows how long it takes for that. */
  const elects = (name: ServerName, at: Micros): void => {
    const { since } = of(name);
    if (since > 0) wait = Math.max(wait, at - since);
    right(name, at);
  };
  const mistake = (server: ServerName, told: Told, { since }: Watched): void => {
    court.mistake("eagerTimer", server, told, { waited: told.event.at - Math.max(since, leaderless) });
  };
  /** Whether a server that answers another was running already when it set its timer. */
  const ranFrom = (name: ServerName, to: ServerName, set: number): boolean => {
    const { mayRestart, votesAsked } = cluster.server(name);
    const asked = votesAsked.answeredBy(to);
    return !mayRestart || (asked.length > 0 && asked.every(({ seq }) => seq < set));
  };
  return {
    timerSet(event, told) {
      const { server, timer, at } = event;
      const { role, mayRestart, term, termTold } = cluster.server(server);
      if (timer !== "election" || role === "leader" || (led && !arrivals)) return;
      const own = of(server);
      const { reason } = own;
      own.reason = false;
      own.suspect = 0;
      if (reason) return;
      // A trace may leave out heartbeats, but those of an earlier term are no reason.
      for (const other of cluster.all) if (other.role === "leader" && other.up && (other.term >= term || !termTold)) return;
      own.suspect = event.seq;
      if (mayRestart) return; // which is a reason, too
      const quiet = at - Math.max(own.since, leaderless);
      if (quiet > (wait || usual)) own.idle++; // before that, heartbeats can still arrive that no line tells
      // Where no line tells of messages, a timer that runs out looks the same: then it must have been set much more often than that.
      if (own.idle < (arrivals ? enough.idle : (often * quiet) / (wait || usual))) return;
      if (quiet > late * (wait || longest)) mistake(server, told, own);
    },
    sent({ message: { type, from, to, voteGranted }, at }, told) {
      if (type === "RequestVote" || type === "PreVote") right(from, at);
      if (told.open === true && (type === "AppendEntries" || type === "InstallSnapshot")) right(to, at);
      if (type === "AppendEntriesReply" && !cluster.server(from).appends.awaits(to)) right(from, at); // it heard a leader, and no line tells that
      if (type !== "RequestVoteReply") return;
      const own = of(from);
      if (told.inferred) own.suspect = 0; // no line tells what it said
      if (voteGranted === true) right(from, at);
      else if (voteGranted === false && own.suspect > 0 && ranFrom(from, to, own.suspect) && ++own.refused >= enough.refused) mistake(from, told, own);
      own.suspect = 0;
    },
    delivered({ message: id, type, to, at }, { inferred }) {
      arrivals ||= type === "AppendEntries" && !inferred;
      if (type === "RequestVote" || type.endsWith("Reply") || type.startsWith("Client")) return;
      const term = type === "AppendEntries" ? cluster.message(id)?.term : undefined;
      if (term === undefined || term >= cluster.server(to).term) right(to, at);
    },
    vote({ server, granted, at }) {
      if (granted) right(server, at);
    },
    timerFired({ server, timer, at }) {
      if (timer === "election") elects(server, at);
    },
    term({ server, at, reason }) {
      if (reason === "campaign") elects(server, at);
    },
    role(event) {
      const { server, from, to, at } = event;
      if (from === "leader") leaderless = at;
      led ||= to === "leader";
      if (to === "candidate") elects(server, at);
      else right(server, at);
    },
    crashed({ server, at }) {
      if (cluster.server(server).role === "leader") leaderless = at;
    },
    restarted({ server, at }) {
      right(server, at);
    },
    thawed({ server, at }) {
      right(server, at);
    },
  };
};

/** So many terms in a row without a leader, each with several candidates. */
const split = 3;

/** Programs check their timers about this often. A wait that is shorter, and much shorter than the first, is no timeout. */
const tick: Micros = 60_000;

/** All servers wait equally long, so that they ask for votes at the same time, again and again (§5.2). */
export const sameTimeouts: Watch = (cluster, court) => {
  /** By server, when it became a candidate last. */
  const began = new Map<ServerName, { readonly at: Micros; readonly term: number }>();
  let waits: Micros[] = [];
  let times = new Map<ServerName, number>();
  let terms = new Map<number, number>();
  let found = false;
  let firstTimeout: Micros | undefined;
  const again = (): void => {
    began.clear();
    waits = [];
    times = new Map();
    terms = new Map();
  };
  return {
    role(event) {
      if (event.to === "leader") again();
    },
    sent({ message: { type } }) {
      if (type === "AppendEntries" && terms.size > 0) again();
    },
    manual: again,
    timerFired({ reason }) {
      if (reason === "forced") again();
    },
    vote(event, told) {
      const { server, for: candidate, term, at, preVote } = event;
      if (server !== candidate || preVote === true) return;
      firstTimeout ??= at;
      const before = began.get(server);
      began.set(server, { at, term });
      terms.set(term, (terms.get(term) ?? 0) + 1);
      if (before?.term !== term - 1) return;
      const waited = at - before.at;
      const isRushed = waited < Math.min(tick, firstTimeout / 4);
      if (isRushed) court.observe("campaignLeavesTimer", server, told, { waited, high: firstTimeout });
      waits.push(waited);
      times.set(server, (times.get(server) ?? 0) + 1);
      const low = Math.min(...waits);
      const high = Math.max(...waits);
      if (high - low > high / 50) return again();
      const splits = [...terms.values()].filter((candidates) => candidates > 1).length;
      // A machine that stands still lets all timers run out at once, but not twice after the same time.
      const steady = [...times.values()].filter((n) => n > 1).length;
      if (found || splits < split || steady < 2) return;
      found = true; // one server stands for all
      const cause = isRushed ? court.causeAmong(["campaignLeavesTimer"], at) : undefined;
      court.mistake("sameTimeouts", server, told, { waited: low, terms: splits, term: cluster.server(server).term }, { cause });
    },
  };
};

/** How a leader has been heard: when last, and how long it was between the last times. */
type Heard = { leader: ServerName; term: number; at: Micros; pauses: [Micros, Micros, Micros]; reset: boolean; handled: boolean };

/** A server takes its leader for dead before the next heartbeat can come (§5.6). */
export const shortTimeout: Watch = (cluster, court) => {
  const servers = new Map<ServerName, Heard>();
  let times = 0;
  let resetsLogged = false;
  let repliesLogged = false;
  /** When the first election began. No heartbeat can have delayed it, so it shows how long timeouts really are. */
  let firstTimeout: Micros | undefined;
  return {
    timerSet({ server, timer }) {
      resetsLogged ||= timer === "election";
      const heard = servers.get(server);
      if (heard !== undefined && timer === "election" && cluster.server(server).appends.awaits(heard.leader)) heard.reset = heard.handled = true;
    },
    sent({ message: { type, from, to } }, told) {
      if (told.open === true && type === "AppendEntries") servers.delete(to);
      const heard = servers.get(from);
      if (heard === undefined || !showsHandling(cluster, told, heard.term)) return;
      heard.handled = true;
      repliesLogged = true;
    },
    delivered({ message: id, type, from, to, at }: EventOf<"delivered">, { inferred }) {
      if (inferred) return; // when it came is a guess then
      if (type === "TimeoutNow") servers.delete(to);
      const term = type === "AppendEntries" ? cluster.message(id)?.term : undefined;
      if (term === undefined) return;
      const heard = servers.get(to);
      if (heard?.leader !== from || heard.term !== term) {
        servers.set(to, { leader: from, term, at, pauses: [0, 0, 0], reset: false, handled: false });
        return;
      }
      const { pauses } = heard;
      pauses[0] = pauses[1];
      pauses[1] = pauses[2];
      pauses[2] = at - heard.at;
      heard.at = at;
      heard.handled = false;
    },
    timerFired({ server, reason }) {
      if (reason === "forced") servers.delete(server);
    },
    role(event, told) {
      const { server, to, at } = event;
      const heard = servers.get(server);
      if (to === "candidate") firstTimeout ??= at;
      if (to !== "candidate" || heard === undefined) return;
      servers.delete(server);
      const leader = cluster.server(heard.leader);
      const pause = Math.min(...heard.pauses);
      const waited = at - heard.at;
      if (repliesLogged && !heard.handled) return;
      if (leader.role !== "leader" || !leader.up || leader.term !== heard.term || waited > pause * 1.2) return;
      // A longer timeout doesn't help a server that ignores heartbeats. One that has outlasted three pauses doesn't time out in half of one,
      // or much sooner than in the first election.
      if (resetsLogged ? !heard.reset : waited < pause / 2 || (firstTimeout ?? 0) > 1.7 * waited) return;
      if (++times > 1) court.mistake("shortTimeout", server, told, { leader: heard.leader, waited, pause });
    },
  };
};
