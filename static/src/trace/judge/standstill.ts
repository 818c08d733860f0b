// A server that stands still while it applies: it holds a lock that its state machine needs, or nobody takes what it hands over.

import type { Micros, ServerName } from "../../wire/protocol";
import type { Told } from "./finding";
import type { Watch } from "./watch";

type Signs = {
  /** When it showed a sign of life, and with which commit or apply last. */
  at: Micros;
  last: Told | undefined;
  /** Whether it sends anything as long as it lives, and how many requests it has left without an answer since. */
  speaks: boolean;
  waiting: number;
};

/** So many messages must wait; and while the trace goes on, so long, since a crash that no line tells looks the same until the start. */
const enough = 5;
const long: Micros = 2_000_000;
const short: Micros = 300_000;

export const applyLocked: Watch = (cluster, court) => {
  const servers = new Map<ServerName, Signs>();
  /** Whether a server tells all that it applies: else it may have applied more than its last line says. */
  let whole = false;
  /** When any server showed a sign of life last, and how often clients have asked since. */
  let latest = 0;
  let asked = 0;
  const of = (name: ServerName): Signs => {
    let own = servers.get(name);
    if (own === undefined) servers.set(name, (own = { at: 0, last: undefined, speaks: false, waiting: 0 }));
    return own;
  };
  const alive = (name: ServerName, at: Micros): Signs => {
    const own = of(name);
    own.at = latest = at;
    own.waiting = asked = 0;
    return own;
  };
  const judge = (name: ServerName, own: Signs, at: Micros): void => {
    const { up, applied, commit, mayRestart } = cluster.server(name);
    // The labs' service blocks only while it takes a snapshot, after every tenth entry.
    if (cluster.traced && (applied % 10 !== 9 || cluster.snapshotOf(name) >= applied)) return;
    if (!(whole || own.last?.event.kind === "apply") || !up || mayRestart || applied >= commit || own.last === undefined || !own.speaks) return;
    const messages = Math.max(own.waiting, asked); // where all stand still, only clients are left to ask
    if (messages < enough || at - own.at < short) return;
    court.mistake("applyLocked", name, own.last, { index: applied, commitIndex: commit, waited: at - own.at, messages });
  };
  return {
    sent({ message: { type, from, to }, at }, { inferred }) {
      if (!inferred) alive(from, at).speaks = true;
      if (type !== "AppendEntries" && type !== "RequestVote") return;
      const peer = of(to);
      peer.waiting++;
      if (at - peer.at > long) judge(to, peer, at);
    },
    lost({ type, to }, { inferred }) {
      if (!inferred && (type === "AppendEntries" || type === "RequestVote")) of(to).waiting--;
    },
    invoke({ at }) {
      asked++;
      if (at - latest > long) for (const [name, own] of servers) judge(name, own, at);
    },
    commit({ server, at }, one) {
      alive(server, at).last = one;
    },
    apply({ server, index, at }, one) {
      alive(server, at).last = one;
      whole ||= index === cluster.server(server).commit;
    },
    frozen({ server }) {
      of(server).last = undefined;
    },
    crashed({ server }) {
      of(server).last = undefined;
    },
    end(at) {
      for (const [name, own] of servers) judge(name, own, at);
    },
  };
};
