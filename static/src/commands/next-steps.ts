// What the quiet page offers: the actions that a moment suggests.

import { isAskedToWrite, isWritten, lastIndex } from "../run/logs";
import { leading } from "../run/membership";
import { parts, wayOut } from "../run/partitions";
import type { Server, State } from "../wire/protocol";
import type { Context } from "./context";
import { does, offered } from "./menus";
import type { Action } from "./menus";
import { request } from "./sequences";

/** What a step is about, whichever server it names. */
export type Kind = "timeout" | "crash" | "write" | "split" | "heal" | "restart";

export type Step = Action & { readonly kind: Kind };

/** nextSteps gives the front page's buttons. Before the first election there is one, which starts it. From then on there are always
 *  the same four in the same order; one that is impossible right now stays in place and says why. */
export function nextSteps(now: Context): readonly Step[] {
  const { state } = now;
  const [first] = byDeadline(state);
  if (first !== undefined && isUntouched(state)) return offered([start(first, now)], now);
  const leader = leading(state);
  const revives = now.only?.some((verb) => verb === "restart" || verb === "thaw") ?? true;
  return offered([write(now), crash(leader, now), ...(revives ? [restart(now)] : []), heal(now) ?? split(leader, now)], now);
}

/** After so many different things a visitor knows what there is to learn here. */
export const enough = 3;

/** suggested is the way out of a stall, or else the step that shows something new: first what a leader is for, then that it can be done without. */
export function suggested(steps: readonly Step[], tried: readonly string[], state: State): Kind | undefined {
  const stall = wayOut(state);
  if (stall !== undefined) return stall.heal && stall.revive === undefined ? "heal" : "restart";
  if (tried.length >= enough) return undefined;
  const leader = leading(state);
  const isStuck = leader !== undefined && !parts(state).some(({ part, can }) => can && part.includes(leader.server));
  if (!isStuck && isAskedToWrite(state) && !isKept(state)) return undefined;
  const kinds: readonly Kind[] = isStuck ? ["heal", "restart"] : isWritten(state) ? ["crash", "restart", "split", "heal"] : ["timeout", "write"];
  return kinds.find((kind) => !tried.includes(kind) && steps.some((step) => step.kind === kind && step.why === undefined));
}

/** Whether the leader has committed all that it was given. */
function isKept(state: State): boolean {
  const leader = leading(state);
  return leader !== undefined && isWritten(state) && leader.commitIndex === lastIndex(leader);
}

/** isUntouched reports whether nothing has happened yet: no election, and no fault. */
export function isUntouched({ servers, cuts }: State): boolean {
  return cuts.length === 0 && servers.every(({ currentTerm, role, status }) => currentTerm === 0 && role === "follower" && status === "up");
}

/** byDeadline lists the servers whose election timers run, the one that expires first at the beginning. */
export function byDeadline({ servers }: Pick<State, "servers">): readonly Server[] {
  const due = ({ status, role, timers }: Server): number => (status === "up" && role !== "leader" ? (timers["election"]?.deadline ?? Infinity) : Infinity);
  return servers.filter((server) => due(server) < Infinity).sort((a, b) => due(a) - due(b));
}

function restart(now: Context): Step {
  const { t } = now.words;
  const down = wayOut(now.state)?.revive ?? now.state.servers.find(({ status }) => status !== "up");
  if (down === undefined) return impossible("restart", t("ui.next.restart"), t("ui.why.allRun"));
  const { server } = down;
  const verb = down.status === "frozen" ? "thaw" : "restart";
  return { kind: "restart", ...does(t(`ui.menu.${verb}`, { server }), { do: verb, server }, now) };
}

function heal(now: Context): Step | undefined {
  const { state, words: { t } } = now;
  return state.cuts.length === 0 ? undefined : { kind: "heal", ...does(t("ui.next.heal"), { do: "healAll" }, now) };
}

function crash(leader: Server | undefined, now: Context): Step {
  const { t } = now.words;
  if (leader === undefined) return impossible("crash", t("ui.next.crashLeader"), t("ui.next.noLeader"));
  return { kind: "crash", ...does(t("ui.next.crashLeader"), { do: "crash", server: leader.server }, now) };
}

function start({ server }: Server, now: Context): Step {
  return { kind: "timeout", ...does(now.words.t("ui.next.start"), { do: "timeout", server }, now) };
}

function impossible(kind: Kind, label: string, why: string): Step {
  return { kind, label, verb: kind, why, intent: { kind: "why", text: why } };
}

function write(now: Context): Step {
  const command = request(now.state);
  return { kind: "write", ...does(now.words.t("ui.next.write", { key: command.key, value: command.value }), command, now) };
}

/** split leaves the leader with the smaller part, which can't commit any more. */
function split(leader: Server | undefined, now: Context): Step {
  if (leader === undefined) return impossible("split", now.words.t("ui.next.split"), now.words.t("ui.next.noLeader"));
  const { server } = leader;
  // Starting with its neighbors on the ring, so that the two sides move apart without crossing.
  const names = now.state.servers.map((one) => one.server);
  const at = names.indexOf(server);
  const all = [...names.slice(at + 1), ...names.slice(0, at)];
  const few = Math.max(0, Math.ceil((all.length + 1) / 2) - 2);
  const groups = [[server, ...all.slice(0, few)], all.slice(few)];
  return { kind: "split", ...does(now.words.t("ui.next.split"), { do: "partition", groups }, now) };
}
