// Where everything goes in a ring that is drawn from plain data. No DOM: data and a size in, positions out.

import { type Fit, ringRoom, roomsIn } from "../log/fit";
import { boxAround } from "../ring/boxes";
import { arrange, type Box, labelBox, middle, type Size, type Stage, usualSeats } from "../ring/geometry";
import { centerOf, circle, depth, type Shape } from "../stage/placement";
import { type Disks, fitDisks } from "./disks";
import { type MessageLook, pillWidth } from "./message";
import { labelWidth, type ServerLabel, type ServerLook } from "./server";

export type RingServer = ServerLook & { readonly label: string; readonly caption?: ServerLabel | undefined };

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
};

type Pill = RingMessage & { readonly ids: readonly number[] };
export type Waiting = Pill & { readonly box: Box; readonly degrees: number; readonly covers: boolean };
export type Layout = { readonly size: Size; readonly on: Stage; readonly messages: readonly Waiting[] };

const origin = { x: 0, y: 0 };

/** Shares a box between the ring and the table. The table folds if fewer waiting messages then cover something. */
export function share(
  cluster: Cluster,
  box: Size,
  canFold: boolean,
  run: readonly Disks[] = [],
): { readonly fit: Fit; readonly ring: Layout } {
  const rows = cluster.servers.length;
  const leaving = (least: Size): ReturnType<typeof share> => {
    const fit = fitDisks(run, roomsIn(box, { rows, lines: 0, ring: least })[0]);
    return { fit, ring: layOut(cluster, ringRoom(box, fit, rows)) };
  };
  const crowding = ({ messages }: Layout): number => messages.filter(({ covers, flies }) => covers && !flies).length;
  const both = leaving({ width: 340, height: rows > 3 ? 232 : 192 });
  if (!canFold || both.fit.place !== "below" || crowding(both.ring) === 0) return both;
  const folded = leaving(box);
  return crowding(folded.ring) < crowding(both.ring) ? folded : both;
}

export function layOut(cluster: Cluster, size: Size): Layout {
  const zoom = Math.max(1, Math.min(1.4, size.width / 420, size.height / 360));
  const on = seat(cluster, boxAround(origin, size.width / zoom, size.height / zoom));
  const taken = cluster.servers.flatMap(({ name, caption }): readonly Shape[] => {
    const at = on.servers.get(name) ?? origin;
    const disc = circle(at, on.radius + 2);
    return caption ? [disc, labelBox(at, on.radius, labelWidth(caption.text, on.radius))] : [disc];
  });
  const apart = wait(pills(cluster, 2), on, taken);
  return { size, on, messages: apart.some(({ covers }) => covers) ? wait(pills(cluster, 1), on, taken) : apart };
}

function seat({ servers, bottom }: Cluster, room: Box): Stage {
  const names = servers.map(({ name }) => name);
  const usual = usualSeats(names);
  const turn = Math.PI / 2 - (usual.get(bottom ?? "") ?? Math.PI / 2);
  const seats = new Map([...usual].map(([name, angle]) => [name, angle + turn]));
  const radius = room.height < 280 ? 26 : 29;
  const [above, below] = [radius + 6, radius + 13];
  const labels = servers.map(({ name, caption }) =>
    caption && name !== bottom ? labelWidth(caption.text, radius) : 0,
  );
  const height = Math.max(0, Math.min(room.height - above - below, room.width, 340));
  const width = Math.min(room.width - Math.max(2 * radius + 12, ...labels) - 2, Math.max(1.4 * height, 320));
  return arrange(names, [], seats, { ...room, y: room.y + (below - above) / 2 }, radius, { width, height });
}

/** If one direction of a link has more than `most` messages, the marked or the newest one stands for all of them. */
function pills({ messages = [] }: Cluster, most: number): readonly Pill[] {
  return messages.flatMap((one) => {
    const all = messages.filter(({ from, to }) => from === one.from && to === one.to);
    if (all.length <= most) return [{ ...one, ids: [one.id] }];
    if (one !== (all.find(({ marked }) => marked) ?? all.at(-1))) return [];
    const text = `${one.text} +${all.length - 1}`;
    const label = `${text}: ${all.map(({ label }) => label).join("; ")}`;
    return [{ ...one, ids: all.map(({ id }) => id), text, label, faded: all.every(({ faded }) => faded) }];
  });
}

/** Each pill takes the free spot closest to the middle of its link. Later passes let early pills make way. */
function wait(all: readonly Pill[], on: Stage, fixed: readonly Shape[]): readonly Waiting[] {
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
          const outside =
            Math.max(0, Math.abs(at.x) + (width - on.box.width) / 2) +
            Math.max(0, on.box.y - box.y, box.y + box.height - on.box.y - on.box.height);
          const covered = taken.reduce((sum, shape) => sum + depth(box, shape), outside);
          const cost = taken.reduce((sum, shape) => sum + 1.5 * depth(withArrow, shape), away + 50 * covered);
          if (cost < best.cost) best = { at, cost, covered };
        }
      }
      const covers = best.covered > 0;
      isCrowded ||= covers;
      placed[i] = { ...message, box: boxAround(best.at, width, 25), degrees: middle({ from, to }).degrees, covers };
    }
  }
  return placed;
}
