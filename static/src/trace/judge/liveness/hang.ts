// A server does nothing at all any more. That is a deadlock, or an endless loop that holds the lock.

import type { Micros, ServerName } from "../../../wire/protocol";
import type { Goroutine } from "../../parse/tests";
import type { Explanation, Note, Told } from "../finding";
import { noteOf } from "../finding";
import type { Probe, Stall } from "./probe";
import { patienceOf } from "./probe";

/** The requests that a server has received since it last did anything. */
type Waiting = { readonly since: Told; readonly type: string; requests: number; last: Micros };

/** Handlers that were already running can still reply this long after a server has begun to hang. */
const handlingTime: Micros = 5_000;

/** Even on a busy machine, a handler replies within this time. */
const slowReply: Micros = 200_000;

/** A call that blocks its server for this long costs an election. */
const longCall: Micros = 300_000;

/** A leader sends something within this time, even if it waits for a call to a disconnected server. */
const longestSilence: Micros = 8_000_000;

/** A list of goroutines doesn't say which one holds a lock, so these are only the places where one usually does. */
function suspectsAmong(goroutines: readonly Goroutine[]): readonly Note[] {
  const callerOf = ({ stack }: Goroutine): string | undefined => /\(\*Raft\).*?\(\*Raft\)\.([\w.]+)/.exec(stack)?.[1];
  const sending = goroutines.filter(({ state }) => state === "chan send");
  // The goroutines that merely queue for the lock come in crowds.
  const nested = goroutines.filter((one) => /Lock|semacquire/.test(one.state) && one.count === 1 && callerOf(one));
  return [
    ...sending.slice(0, 2).map(({ name, place }) => noteOf("blockedSending", { name, place })),
    ...(sending.length > 0 ? [] : nested)
      .slice(0, 2)
      .map((one) => noteOf("blockedLocking", { name: one.name, place: one.place, caller: callerOf(one) ?? "" })),
  ];
}

export const hangs: Probe = (cluster, trial, court) => {
  const waiting = new Map<ServerName, Waiting>();
  /** What each server did last, and the last entry that it applied. */
  const acts = new Map<ServerName, Told>();
  const applies = new Map<ServerName, Told>();
  /** The first reply that each server has received since. */
  const received = new Map<ServerName, Told>();
  /** The types of reply that any server has logged. */
  const replies = new Set<string>();
  const alive = ({ server }: { readonly server: ServerName }, told: Told): void => {
    if (told.inferred) return;
    const act = acts.get(server);
    const waited = told.event.at - (act?.event.at ?? 0);
    if (act?.locked === true && act.event.kind === "sent" && waited > longCall) {
      const { type, to: peer } = act.event.message;
      if (!cluster.reaches(server, peer)) court.observe("lockedDuringCall", server, act, { type, peer });
    }
    waiting.delete(server);
    received.delete(server);
    acts.set(server, told);
  };

  const explain = (server: ServerName, notes: readonly Note[]): Explanation => {
    const act = acts.get(server);
    const apply = applies.get(server);
    // The labs' service calls Snapshot after every tenth entry, and reads no more entries until that call returns.
    const isLast = apply?.event.kind === "apply" && apply.event.at >= (act?.event.at ?? 0) - handlingTime;
    if (isLast && cluster.traced && apply.event.index % 10 === 9 && cluster.snapshotOf(server) < apply.event.index)
      return { notes, cause: noteOf("applyBlocks", { server, index: apply.event.index }, apply) };
    const running = trial.goroutines?.find(({ state }) => state.startsWith("runn"));
    if (running !== undefined && act?.locked !== true)
      return { notes, cause: noteOf("stillRunning", { name: running.name, place: running.place }) };
    const later = [...notes, ...suspectsAmong(trial.goroutines ?? [])];
    const reply = received.get(server);
    if (reply?.event.kind === "delivered") {
      const { type, from: peer } = reply.event;
      return { notes: [noteOf("lastReceived", { server, type, peer }, reply), ...later] };
    }
    if (act?.event.kind !== "sent") return { notes: later };
    const { type, to: peer } = act.event.message;
    if (act.locked === true) return { notes, cause: noteOf("lockedDuringCall", { server, type, peer }, act) };
    return { notes: [noteOf("lastSent", { server, type, peer }, act), ...later] };
  };
  const unresponsive = (at: Micros): readonly Stall[] =>
    [...waiting].flatMap(([server, { since, type, requests, last }]): readonly Stall[] => {
      // The tracer shows every reply, so it also vouches for the time after the last request.
      const isVouched = cluster.traced && trial.failure !== undefined && at - since.event.at >= slowReply;
      const waited = (isVouched ? Math.max(at, trial.duration) : last) - since.event.at;
      const isStuck = cluster.server(server).up && requests >= (isVouched ? 2 : 3) && waited >= patienceOf(trial);
      if (!isStuck || court.hasNamed("applyLocked", server)) return [];
      const explanation = explain(server, [noteOf("firstUnanswered", { server, type }, since)]);
      return [{ code: "stopsReplying", server, since, fields: { requests, waited }, ...explanation }];
    });
  /** If all servers hang at once, no requests pile up. The trace just ends long before the test does. */
  const silent = (at: Micros): readonly Stall[] => {
    const leader = [...cluster.all].find(({ role, up }) => role === "leader" && up);
    const [server = leader?.name] = waiting.keys();
    const since = acts.get(server ?? "");
    if (!cluster.traced || trial.failure === undefined || server === undefined || since === undefined) return [];
    const latest = Math.max(...[...acts.values()].map(({ event }) => event.at));
    const waited = Math.max(at, trial.duration) - latest;
    if (waited < longestSilence || !cluster.server(server).up) return [];
    return [{ code: "goesSilent", server, since, fields: { waited }, ...explain(server, []) }];
  };

  return {
    ...{ timerSet: alive, term: alive, append: alive, commit: alive, restarted: alive, thawed: alive },
    apply({ server }, told) {
      applies.set(server, told);
    },
    sent({ message }, told) {
      alive({ server: message.from }, told);
      if (!told.inferred && told.request !== undefined) replies.add(told.request.type);
    },
    delivered({ message: id, type, to, at }, told) {
      const act = acts.get(to);
      const isLocked = act?.locked && act.event.kind === "sent" && act.event.message !== cluster.requestOf(id);
      if (!told.inferred && type.endsWith("Reply") && !received.has(to) && !isLocked) received.set(to, told);
      if (told.inferred || !replies.has(type)) return;
      const open = waiting.get(to) ?? { since: told, type, requests: 0, last: at };
      open.requests++;
      open.last = at;
      waiting.set(to, open);
    },
    stalls(at) {
      const stalls = unresponsive(at);
      return stalls.length > 0 ? stalls : silent(at);
    },
  };
};
