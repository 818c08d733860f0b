// The moves that the card offers.

import { leading, membership, ofCluster } from "../../run/membership";
import { oldLeader, reach, wayOut, workingLeader } from "../../run/reach";
import { byDeadline, isUntouched } from "../../run/situation";
import type { LineKind, Plot } from "../../run/story/plot";
import type { Command, Server, State } from "../../wire/protocol";
import type { Key } from "../../words/i18n";
import type { Move, ToldStory } from "../../words/story";
import { type Action, does, offered } from "../action";
import type { Context } from "../context";
import { request } from "../sequences";

/** What a move does, whichever server it names. */
export type Kind =
  "timeout" | "crash" | "write" | "split" | "heal" | "restart" | "read" | "viewpoint" | "repair" | "story";

export type Step = Action & { readonly kind: Kind };

/** nextSteps returns the card's buttons. Before the first election there is one, which starts it. After that there are up to
 *  four: a write, two moves on servers, and one on the network. Each has a fixed place. The `basic` moves, which lessons use,
 *  include neither a restart nor a write to an old leader. */
export function nextSteps(now: Context, basic = false): readonly Step[] {
  const { state } = now;
  const step = (kind: Kind, label: Key, command: Command): Step => ({
    kind,
    ...does(now.words.t(label, command), command, now),
  });
  const on = (
    kind: Kind,
    label: Key,
    verb: "timeout" | "crash" | "restart" | "thaw",
    target?: Server,
  ): readonly Step[] =>
    target === undefined ? [] : offered([step(kind, label, { do: verb, server: target.server })], now);

  const [first] = byDeadline(state);
  if (first !== undefined && isUntouched(state)) return on("timeout", "ui.next.start", "timeout", first);

  const leader = leading(state);
  const challenger = bestPlaced(state);
  const down =
    wayOut(state)?.revive ??
    [...members(state), ...state.servers].find(({ status, former }) => status !== "up" && former === undefined);
  const revive = down?.status === "frozen" ? "thaw" : "restart";
  const old = basic ? undefined : oldLeader(state);
  const write =
    old && !hasOpenWrite(old)
      ? step("write", "ui.next.writeOld", { ...request(state), to: old.server, pinned: true })
      : step("write", "ui.next.write", request(state));
  const victim = leader ?? challenger ?? state.servers[0];
  const crash = on("crash", leader && !old ? "ui.next.crashLeader" : "ui.menu.crash", "crash", victim);
  const restart = basic ? [] : on("restart", `ui.menu.${revive}`, revive, down);
  const third = restart.length > 0 ? restart : on("timeout", "ui.next.timeout", "timeout", challenger);
  const onNetwork =
    state.cuts.length > 0
      ? step("heal", "ui.next.heal", { do: "healAll" })
      : step("split", "ui.next.split", { do: "partition", groups: sides(leader, state) });
  return offered([write, ...crash, ...third, onNetwork], now);
}

/** A move that opens another page. */
export type Link = { readonly kind: "fail"; readonly label: string; readonly path: string };

export type Moves = { readonly steps: readonly (Step | Link)[]; readonly best: Kind | "fail" | "course" | undefined };

/** cardMoves adapts the usual moves to the story. A move that the story calls for takes the place of a usual one. */
export function cardMoves(now: Context, story: ToldStory | undefined, viewpoint?: string): Moves {
  const {
    state,
    words: { t },
  } = now;
  const steps: (Step | Link)[] = [...nextSteps(now)];
  const place = (at: number, step: Step | Link): void => void steps.splice(at, 1, step);
  const server = story && now.only === undefined ? oldLeader(state)?.server : undefined;
  if (server !== undefined) {
    const label = t(viewpoint ? "ui.viewpoint.leave" : "ui.viewpoint.enter", { server });
    const intent = { kind: "viewpoint", server: viewpoint ? undefined : server } as const;
    place(1, { kind: "viewpoint", label, verb: "viewpoint", intent, why: undefined });
  }
  const finish: Move = { label: t("ui.members.leaveJoint"), commands: [{ do: "leaveJoint" }] };
  const move = story?.facts.headline.kind === "halfway" ? finish : story?.move;
  if (move && "path" in move) {
    place(2, { kind: "fail", ...move });
    return { steps, best: "fail" };
  }
  if (move && "rule" in move) {
    const intent = { kind: "dialog", dialog: "failure", rule: move.rule } as const;
    place(2, { kind: "story", label: move.label, verb: "failure", intent, why: undefined });
    return { steps, best: "story" };
  }
  if (move) {
    const { label, commands } = move;
    const [first] = commands;
    if (commands.length === 1 && first.do === "healAll") return { steps, best: "heal" };
    place(2, { ...does(label, first, now), kind: "repair", intent: { kind: "sequence", commands, name: label } });
    return { steps, best: "repair" };
  }
  const best = suggested(story?.facts ?? { seen: [] }, state);
  // Nothing new is suggested while something is wrong.
  if (story?.facts.isSurprise && best !== "heal" && best !== "restart") return { steps, best: undefined };
  if (best === "read") {
    const read = { do: "read", key: "x", to: workingLeader(state)?.server ?? "" } as const;
    place(0, { kind: "read", ...does(t("ui.next.read", read), read, now) });
  }
  return { steps, best };
}

/** A phone's card has room for two moves: the first, and the suggested one or else the second. Its menu has them all. */
export function isSpare(index: number, { steps, best }: Moves): boolean {
  const suggestion = steps.findIndex(({ kind }) => kind === best);
  return index > 0 && index !== Math.max(suggestion, 1);
}

function hasOpenWrite({ log, commitIndex }: Server): boolean {
  return log.some(({ index, type }) => index > commitIndex && type === "write");
}

/** suggested is the way out of a stall, or else what the visitor hasn't tried yet: an election, a write, a crash, a read, a partition, a
 *  write to the old leader, the repair and the course. Nothing is suggested while the last move is still playing out. */
export function suggested({ seen }: Pick<Plot, "seen">, state: State): Kind | "course" | undefined {
  if (isUntouched(state)) return "timeout";
  const isDown = state.servers.some(({ status }) => status !== "up");
  const isSplit = state.cuts.length > 0;
  const stall = wayOut(state);
  if (stall) return isDown && (stall.revive || !stall.heal) ? "restart" : isSplit ? "heal" : undefined;
  const leader = workingLeader(state);
  if (leader === undefined) return undefined;
  const did = (...kinds: readonly LineKind[]): boolean => kinds.some((kind) => seen.includes(kind));
  const old = oldLeader(state);
  if (old && isSplit && hasOpenWrite(old)) return "heal";
  if (state.operations.some(({ returned, workload }) => returned === undefined && !workload)) return undefined;
  if (old) return isSplit ? "write" : undefined;
  if (!did("write", "writeOld")) return "write";
  if (isSplit) return "heal";
  if (did("crashLeader") && did("split")) return "course";
  if (did("crashLeader") && !did("read") && leader.machine["x"] !== undefined) return "read";
  // Both faults take the leader away, so the others must be a majority without it.
  const { have, all } = reach(state, leader);
  if (2 * (have - 1) <= all) return isDown ? "restart" : "course";
  return did("crashLeader") ? "split" : "crash";
}

/** bestPlaced is the server to time out, preferably one that can reach a majority. It doesn't depend on the timers, because
 *  the button's label would then change with every heartbeat. */
function bestPlaced(state: State): Server | undefined {
  const running = members(state).filter(
    ({ status, role }) => status === "up" && role !== "leader" && role !== "learner",
  );
  return running.find((server) => reach(state, server).reached) ?? running[0];
}

/** sides leaves the leader in the largest possible minority, with its neighbors on the ring so that the two sides move apart
 *  without crossing. It takes fewer neighbors if the other side needs them for a majority. */
export function sides(leader: Server | undefined, { servers }: State): string[][] {
  const names = servers.map(({ server }) => server);
  const at = leader === undefined ? 0 : servers.indexOf(leader);
  const around = [...names.slice(at), ...names.slice(0, at)];
  const running = (side: readonly string[]): number =>
    servers.filter(({ server, status }) => status === "up" && side.includes(server)).length;
  let few = Math.max(1, Math.ceil(names.length / 2) - 1);
  while (few > 1 && 2 * running(around.slice(few)) <= names.length) few--;
  return [around.slice(0, few), around.slice(few)];
}

function members(state: State): readonly Server[] {
  return state.servers.filter(({ server }) => membership(ofCluster(state), server) !== "outside");
}
