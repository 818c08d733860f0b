// The value that each server has applied, as a tag on its edge. Copies visibly agree, lag or differ.

import { svg, type TemplateResult } from "lit-html";

import { contradiction } from "../../run/logs";
import type { Server, ServerName, State } from "../../wire/protocol";
import { centerOf, circle, depth, type Shape } from "../stage/placement";
import { boxAround, clipped, kept, widthOf } from "./boxes";
import { clientBoxes } from "./clients";
import { type Box, isSmall, logBox, type Stage } from "./geometry";

export type Value = {
  readonly server: ServerName;
  readonly text: string;
  /** Copies differ if their servers applied different entries, which Raft rules out (§5.4.3). */
  readonly look: "current" | "lags" | "differs";
};

const widestTag = 62;

/** The key that the visitor last used. Without one, it's x, or else the first key that a server has. */
export function shownKey({ operations, servers }: Pick<State, "operations" | "servers">): string | undefined {
  const used = operations.filter(({ workload, key }) => !workload && key !== "").at(-1)?.key;
  if (used !== undefined) return used;
  if (servers.some(({ machine }) => Object.hasOwn(machine, "x"))) return "x";
  return servers.flatMap(({ machine }) => Object.keys(machine)).sort()[0];
}

/** A crashed server has no value, because its state machine was in memory. Nor has one that has yet to join. */
export function valuesOf({ servers, algorithm }: State, key: string | undefined): readonly Value[] {
  if (key === undefined) return [];
  const running = servers.filter(
    ({ status, role, currentTerm }) => status !== "crashed" && (role !== "learner" || currentTerm > 0),
  );
  const applied = ({ machine }: Server): string | undefined => (Object.hasOwn(machine, key) ? machine[key] : undefined);
  const furthest = Math.max(...running.map(({ lastApplied }) => lastApplied));
  const diverge = (a: Server, b: Server): boolean => {
    if (a.lastApplied === b.lastApplied) return true;
    const shared = Math.min(a.lastApplied, b.lastApplied);
    // In Multi-Paxos, the same value can have different ballots.
    return algorithm === undefined && contradiction(a, b, shared - 1, shared) !== undefined;
  };
  const name = clipped(key, 12, widestTag / 2);
  return running.map((one) => {
    const value = applied(one);
    const others = running.filter((other) => applied(other) !== value);
    const lags = others.some(({ lastApplied }) => lastApplied === furthest);
    const look = others.some((other) => diverge(one, other)) ? "differs" : lags ? "lags" : "current";
    return { server: one.server, text: `${name}: ${value ?? "–"}`, look };
  });
}

/** All tags are equally wide, in steps, so that they stay put while the values change. */
export function tagWidth(values: readonly Value[]): number {
  const needed = Math.max(0, ...[...new Set(values.map(({ text }) => text))].map((text) => widthOf(text, 12)));
  return Math.min(widestTag, 8 * Math.ceil(needed / 8));
}

/** A tag goes to the right or left of its server's name, away from the messages if there is room. */
export function placeTags(on: Stage, width: number): ReadonlyMap<ServerName, Box> {
  const { radius, logs, box: room } = on;
  const size = isSmall(on) ? { width, height: 17 } : { width: 1.3 * width, height: 23 };
  const places = [...on.servers.values()];
  const fixed = [...places.map((at) => logs && logBox(at, radius, logs)), ...clientBoxes(on), on.covered];
  const tags = new Map<ServerName, Box>();
  for (const [name, at] of on.servers) {
    const discs = places.filter((other) => other !== at).map((other) => circle(other, radius + 5));
    const ownText = boxAround(at, isSmall(on) ? 26 : 50, 28);
    const taken: Shape[] = [...fixed.filter((box) => box !== undefined), ...discs, ...tags.values(), ownText];
    const outward = at.x < -1 ? -1 : 1;
    const spots = [
      { away: radius - 7, up: 7 },
      { away: radius - 9, up: 16 },
      { away: 0, up: radius + 2 },
      { away: -size.width / 2, up: radius + 2 },
    ].flatMap(({ away, up }) =>
      [outward, -outward].map((side) => {
        const x = kept(at.x + side * (away + size.width / 2), size.width / 2 + 1, room);
        return boxAround({ x, y: Math.max(at.y - up, room.y + size.height / 2) }, size.width, size.height);
      }),
    );
    const covered = (box: Box): number => taken.reduce((sum, shape) => sum + depth(box, shape), 0);
    const best = spots.find((box) => covered(box) === 0) ?? spots.reduce((a, b) => (covered(b) < covered(a) ? b : a));
    tags.set(name, best);
  }
  return tags;
}

export function drawValue({ server, text, look }: Value, box: Box | undefined): TemplateResult | undefined {
  if (box === undefined) return undefined;
  const { x, y } = centerOf(box);
  return svg`
    <g class="applied-value" data-of=${server} data-look=${look} role="img" aria-label="${server} ${text}">
      <rect x=${box.x} y=${box.y} width=${box.width} height=${box.height} rx=${look === "differs" ? 0 : box.height / 2} />
      <text x=${x} y=${y} dy="0.35em">${clipped(text, 12, widestTag)}</text>
    </g>`;
}
