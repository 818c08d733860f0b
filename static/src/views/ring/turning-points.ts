// The moments that decide a story, which the state alone no longer shows: an entry was overwritten, a leader stepped down,
// or the vote is split. They depend only on the run and the moment shown, so seeking gives the same picture as playing.

import { votesOf } from "../../run/condition";
import { entryAt } from "../../run/entries";
import type { Past, Recorded } from "../../run/past";
import { splitVote } from "../../run/situation";
import type { Entry, Micros, ServerName, State } from "../../wire/protocol";
import { entryText } from "../../words/labels";
import type { Model } from "../model";
import type { TurningPoint } from "../stage/staging";

/** How long an event stays in the picture, in simulated time. */
const lasts: Micros = 40_000;

/** A trace can have any number of events in that time. */
const mostEvents = 2_000;

/** A server lost these entries, or else its leadership. */
type Loss = { readonly at: Micros; readonly server: ServerName; readonly entries?: readonly Entry[] };

type Moment = Pick<Model, "state" | "past" | "shown" | "words">;

/** Each event is read once while the run plays. */
let read = { lineage: 0, first: 0, last: 0, losses: [] as Loss[] };

export function turningPoints(moment: Moment): ReadonlyMap<ServerName, TurningPoint> {
  const { state, words } = moment;
  const points = new Map<ServerName, TurningPoint>();
  for (const one of splitVote(state)) {
    points.set(one.server, { caption: words.t("ui.ring.splitVote", votesOf(one, state)) });
  }
  for (const { server, entries } of recentLosses(moment)) {
    const now = state.servers.find((one) => one.server === server);
    if (now === undefined || now.status === "crashed") continue;
    // Stepping can stop between the events of one instant.
    const struck = entries?.filter((entry) => !isSame(entry, entryAt(now, entry.index), state)) ?? [];
    const all = [...(points.get(server)?.struck ?? []), ...struck];
    const named = all.some(({ type }) => type !== "noop") ? all.filter(({ type }) => type !== "noop") : all;
    if (named[0] !== undefined) {
      const text = entryText(named[0], words);
      const caption =
        text.length > 8 && named.length === 1
          ? words.t("ui.ring.entryOverwritten", named[0])
          : words.t(named.length === 1 ? "ui.ring.overwritten" : "ui.ring.allOverwritten", { text, n: named.length });
      points.set(server, { caption, struck: all });
    } else if (entries === undefined && now.role === "follower") {
      points.set(server, { caption: words.t("ui.ring.steppedDown") });
    }
  }
  return points;
}

function recentLosses({ state, past, shown }: Moment): readonly Loss[] {
  const last = past.reached(state.now);
  const first = Math.max(past.reached(shown - lasts), last - mostEvents);
  const continues = read.lineage === past.lineage && read.first <= first && read.last <= last;
  const losses = continues ? read.losses.filter(({ at }) => at > shown - lasts) : [];
  for (let seq = Math.max(first, continues ? read.last : 0) + 1; seq <= last; seq++) {
    const loss = lossIn(past.event(seq), past);
    if (loss !== undefined) losses.push(loss);
  }
  read = { lineage: past.lineage, first, last, losses };
  return losses;
}

function lossIn(event: Recorded | undefined, past: Past): Loss | undefined {
  if (event?.kind === "role") return event.from === "leader" ? { at: event.at, server: event.server } : undefined;
  if (event?.kind !== "truncate" && event?.kind !== "accept" && event?.kind !== "chosen") return undefined;
  const state = past.stateAfter(event.seq - 1);
  const before = state.servers.find(({ server }) => server === event.server);
  if (before === undefined || (event.kind === "accept" && !event.granted)) return undefined;
  const entries =
    event.kind === "truncate"
      ? before.log.filter(({ index }) => index >= event.fromIndex)
      : (event.entries ?? []).flatMap((entry) => {
          const old = entryAt(before, entry.index);
          return old === undefined || old.type === "gap" || isSame(old, entry, state) ? [] : [old];
        });
  return entries.length > 0 ? { at: event.at, server: event.server, entries } : undefined;
}

/** In Raft, an index and a term identify an entry (§5.3). Multi-Paxos accepts the same value again with a new ballot. */
function isSame(a: Entry, b: Entry | undefined, { algorithm }: State): boolean {
  if (algorithm === undefined) return a.term === b?.term;
  return a.type === b?.type && JSON.stringify(a.data) === JSON.stringify(b.data);
}
