// The moments that decide an election, which the state alone doesn't show: a leader stepped down, or the vote is split.
// They depend only on the run and the moment shown, so seeking gives the same picture as playing.

import { votesOf } from "../../run/condition";
import { briefly, mostEvents } from "../../run/losses";
import { splitVote } from "../../run/situation";
import type { Micros, ServerName } from "../../wire/protocol";
import type { Model } from "../model";
import type { Wordings } from "./standing";

type StepDown = { readonly at: Micros; readonly server: ServerName };

type Moment = Pick<Model, "state" | "past" | "shown" | "words">;

/** Each event is read once while the run plays. */
let read = { lineage: 0, first: 0, last: 0, stepDowns: [] as StepDown[] };

export function turningPoints(moment: Moment): ReadonlyMap<ServerName, Wordings> {
  const { state, words } = moment;
  const { t } = words;
  const points = new Map<ServerName, Wordings>();
  for (const one of splitVote(state)) {
    points.set(one.server, [t("ui.ring.splitVote", votesOf(one, state)), t("ui.ring.split")]);
  }
  for (const { server } of recentStepDowns(moment)) {
    const now = state.servers.find((one) => one.server === server);
    if (now?.role === "follower" && now.status !== "crashed") {
      points.set(server, [t("ui.ring.steppedDown"), t("role.follower")]);
    }
  }
  return points;
}

function recentStepDowns({ state, past, shown }: Moment): readonly StepDown[] {
  const last = past.reached(state.now);
  const first = Math.max(past.reached(shown - briefly), last - mostEvents);
  const continues = read.lineage === past.lineage && read.first <= first && read.last <= last;
  const stepDowns = continues ? read.stepDowns.filter(({ at }) => at > shown - briefly) : [];
  for (let seq = Math.max(first, continues ? read.last : 0) + 1; seq <= last; seq++) {
    const event = past.event(seq);
    if (event?.kind === "role" && event.from === "leader") stepDowns.push(event);
  }
  read = { lineage: past.lineage, first, last, stepDowns };
  return stepDowns;
}
