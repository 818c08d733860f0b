// Where everything goes in a ring that is drawn from plain data. No DOM: data and a size in, positions out.

import { boxAround, widthOf } from "../ring/boxes";
import { arrange, type Box, middle, type Point, type Size, type Stage, usualSeats } from "../ring/geometry";
import { centerOf, circle, depth, place, type Shape } from "../stage/placement";
import { fitStrip, type LogEntry, type Strip, stripHeight } from "./log-strip";
import { type MessageLook, pillWidth } from "./message";
import type { ServerLook } from "./server";

export type RingServer = ServerLook & {
  readonly label: string;
  readonly captions?: readonly string[] | undefined;
  /** From index 1. */
  readonly log?: readonly (LogEntry | undefined)[] | undefined;
};

export type RingMessage = MessageLook & {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  /** For screen readers. */
  readonly label: string;
  readonly marked?: boolean | undefined;
  /** Its term is older than its receiver's. */
  readonly faded?: boolean | undefined;
  /** It crosses its link once, when its id is new, instead of waiting there. */
  readonly flies?: boolean | undefined;
};

export type Cluster = {
  readonly servers: readonly RingServer[];
  readonly messages?: readonly RingMessage[] | undefined;
  /** The server that sits at the bottom. Otherwise the first one sits at the top. */
  readonly bottom?: string | undefined;
  /** The text of the one pill for several messages with the same sender and receiver. */
  readonly several?: ((count: number, ids: readonly number[]) => string) | undefined;
};

export type Seated = { readonly server: RingServer; readonly at: Point; readonly caption: Box; readonly log: Box };
export type Waiting = RingMessage & { readonly ids: readonly number[]; readonly box: Box; readonly degrees: number };
export type Layout = {
  readonly on: Stage;
  readonly strip: Strip;
  readonly servers: readonly Seated[];
  readonly messages: readonly Waiting[];
};

export const lineHeight = 15;
const radius = 29;
const origin = { x: 0, y: 0 };

export function layOut(cluster: Cluster, size: Size): Layout {
  const { servers } = cluster;
  const zoom = Math.max(1, Math.min(1.5, size.width / 440, size.height / 400));
  const room = boxAround(origin, size.width / zoom, size.height / zoom);
  const longest = Math.max(0, ...servers.map(({ log }) => log?.length ?? 0));
  const logRoom = { width: 0.37 * Math.min(room.width, 520), height: stripHeight.indexed };
  const strip = fitStrip([1, longest], logRoom, (i) => servers.map(({ log }) => log?.[i - 1]));
  const on = seat(cluster, room, strip);
  const points = [...on.servers.values()];
  const height = longest > 0 ? stripHeight.indexed : 0;
  const logAt = ({ x, y }: Point): Box => ({ x: x - strip.width / 2, y: y + radius + 5, width: strip.width, height });
  const taken: Shape[] = [...points.map((at) => circle(at, radius + 2)), ...points.map(logAt)];
  const seated = servers.map((server, i): Seated => {
    const [at, lines] = [points[i] ?? origin, server.captions ?? []];
    const log = logAt(at);
    const width = Math.max(0, ...lines.map((line) => widthOf(line, 12.5)));
    const needs = { width, height: lines.length * lineHeight };
    // Outside the ring, a caption leaves the links to the messages.
    const [near, angle] = [circle(at, radius + 2), Math.atan2(at.y > 0 ? 1 : -1, Math.sign(at.x) / 3)];
    const below = at.y > 0 && height > 0 ? place(needs, log, Math.PI / 2, taken, on.box, 3) : undefined;
    const caption = below?.covers === false ? below : place(needs, near, angle, taken, on.box, 12);
    if (lines.length > 0) taken.push(caption);
    return { server, at, caption, log };
  });
  return { on, strip, servers: seated, messages: wait(cluster, on, taken) };
}

function seat({ servers, bottom }: Cluster, room: Box, strip: Strip): Stage {
  const names = servers.map(({ name }) => name);
  const usual = usualSeats(names);
  const turn = Math.PI / 2 - (usual.get(bottom ?? "") ?? Math.PI / 2);
  const seats = new Map([...usual].map(([name, angle]) => [name, angle + turn]));
  // There is room for two lines from the start, so that the servers stay put while captions come and go.
  const lines = Math.max(2, ...servers.map(({ captions }) => captions?.length ?? 0)) * lineHeight;
  const below = radius + 9 + lines + (servers.some(({ log }) => log !== undefined) ? stripHeight.indexed : 0);
  // In a low picture, the caption of the top server goes next to it.
  const above = radius + 6 + (room.height >= 380 || (bottom !== undefined && names.length % 2 === 1) ? lines : 0);
  const height = Math.max(0, Math.min(room.height - above - below, 0.85 * room.width, 340));
  const width = Math.min(room.width - Math.max(2 * radius + 24, strip.width + 6), Math.max(1.4 * height, 320));
  return arrange(names, [], seats, { ...room, y: room.y + (below - above) / 2 }, radius, { width, height });
}

/** One pill for each direction of a link. */
function pills({ messages = [], several }: Cluster): readonly (RingMessage & Pick<Waiting, "ids">)[] {
  return messages.flatMap((first) => {
    const all = messages.filter(({ from, to }) => from === first.from && to === first.to);
    if (all[0] !== first) return [];
    const ids = all.map(({ id }) => id);
    if (all.length === 1) return [{ ...first, ids }];
    const text = several?.(all.length, ids) ?? `×${all.length}`;
    const label = `${text}: ${all.map((one) => one.label).join("; ")}`;
    const faded = all.every((one) => one.faded);
    return [{ ...first, ids, text, label, faded, kind: undefined, marked: all.some(({ marked }) => marked) }];
  });
}

/** Each pill takes the free spot closest to the middle of its link. Later passes let early pills make way. */
function wait(cluster: Cluster, on: Stage, fixed: readonly Shape[]): readonly Waiting[] {
  const all = pills(cluster);
  const placed: Waiting[] = [];
  for (let pass = 0, isCrowded = true; pass < 3 && isCrowded; pass++) {
    isCrowded = false;
    for (const [i, message] of all.entries()) {
      const [from, to] = [on.servers.get(message.from) ?? origin, on.servers.get(message.to) ?? origin];
      const [dx, dy] = [to.x - from.x, to.y - from.y];
      const [length, width] = [Math.hypot(dx, dy) || 1, pillWidth(message)];
      const taken = [...fixed, ...placed.filter((_, j) => j !== i).map(({ box }) => box)];
      let best = { at: centerOf(on.box), cost: Infinity, covered: 0 };
      for (const aside of [0, 15, -15, 30, -30, 45, -45]) {
        for (let part = 0.2; part < 0.81; part += 0.05) {
          const away = Math.abs(aside - 1) + 40 * Math.abs(part - 0.55);
          if (away >= best.cost) continue;
          const at = { x: from.x + part * dx - (aside * dy) / length, y: from.y + part * dy + (aside * dx) / length };
          const [box, withArrow] = [boxAround(at, width + 2, 27), boxAround(at, width + 18, 43)];
          const outside = Math.max(0, Math.abs(at.x) + (width - on.box.width) / 2);
          const covered = taken.reduce((sum, shape) => sum + depth(box, shape), outside);
          const cost = taken.reduce((sum, shape) => sum + 1.5 * depth(withArrow, shape), away + 50 * covered);
          if (cost < best.cost) best = { at, cost, covered };
        }
      }
      isCrowded ||= best.covered > 0;
      placed[i] = { ...message, box: boxAround(best.at, width, 25), degrees: middle({ from, to }).degrees };
    }
  }
  return placed;
}
