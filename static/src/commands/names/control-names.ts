// The names by which texts call the page's controls: whoever reads "press Play" can press it there.

import type { Context } from "../context";
import { currentNames } from "./former-names";
import { does } from "../menus/menus";
import type { Action } from "../menus/menus";
import { nextSteps } from "../menus/next-steps";
import { whyNot } from "../obstacles";
import { allActions } from "../menus/palette";
import { panelActions } from "../menus/panel-actions";

/** actionNamed gives the action of that name, also where it only comes later: S2 can be thawed when it is frozen. */
export function actionNamed(name: string, now: Context): Action | undefined {
  const all: Action = { label: now.words.t("ui.palette.open"), verb: "", intent: { kind: "dialog", dialog: "palette" }, why: undefined };
  const actions = moments(now)
    .flatMap((moment) => [all, ...nextSteps(moment, true), ...nextSteps(moment), ...panelActions([], now), ...allActions(moment)])
    .concat(joining(now));
  const [found] = [name, ...currentNames(name, now.words)].flatMap((label) =>
    actions.filter((action) => (action.name ?? action.label) === label),
  );
  return found?.intent.kind === "command" ? { ...found, why: whyNot(found.intent.command, now) } : found;
}

/** moments are this one, and those in which all servers have crashed, or are frozen, and all rules are kept, or broken. */
function moments(now: Context): readonly Context[] {
  const later = ([["crashed", []], ["frozen", Object.keys(now.sections)]] as const).map(([status, broken]) => ({
    ...now,
    playing: !now.playing,
    state: { ...now.state, broken, servers: now.state.servers.map((server) => ({ ...server, status })) },
  }));
  return [now, ...later];
}

/** joining is how a server becomes a member: a text names it before the server is there, and it stays named when that is done. */
function joining(now: Context): readonly Action[] {
  const { t } = now.words;
  return Array.from({ length: 9 }, (_, i) => ({ server: `S${i + 1}` })).flatMap((on) => [
    does(t("ui.act.addLearner", on), { do: "addServer", ...on, learner: true }, now),
    does(t("ui.menu.promote", on), { do: "promote", ...on }, now),
  ]);
}
