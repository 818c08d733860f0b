// Finds room for a piece of text next to the object that it's about.

import { boxAround, kept } from "../ring/boxes";
import type { Box, Point, Size } from "../ring/geometry";

/** Something that text must not cover. A round one is the circle inside its box. */
export type Shape = Box & { readonly round?: boolean };

export type Placed = Box & {
  /** The distance from the target. */
  readonly gap: number;
  /** Whether there was no free spot. */
  readonly covers: boolean;
};

const directions = Array.from({ length: 24 }, (_, i) => (i * Math.PI) / 12);
const gaps = [3, 12, 24, 40, 60, 85, 115, 150, 200];

export function circle(at: Point, radius: number): Shape {
  return { ...boxAround(at, 2 * radius, 2 * radius), round: true };
}

export function centerOf({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 };
}

/**
 * place returns the free spot closest to the target, preferring the direction of an angle in radians. Text that has no
 * leader line is only understood right next to its target, so `farthest` limits the distance.
 */
export function place(
  size: Size,
  target: Shape,
  angle: number,
  taken: readonly Shape[],
  room: Box,
  farthest = Infinity,
): Placed {
  const center = centerOf(target);
  let best = { placed: { ...boxAround(center, size.width, size.height), gap: 0, covers: true }, cost: Infinity };
  for (const gap of gaps) {
    if (gap > farthest || 2 * gap > best.cost) break;
    for (const direction of directions) {
      const [dx, dy] = [Math.cos(direction), Math.sin(direction)];
      const [outX, outY] = target.round ? [dx, dy] : [snap(dx), snap(dy)];
      const x = center.x + outX * (target.width / 2 + gap) + (snap(dx) * size.width) / 2;
      const y = center.y + outY * (target.height / 2 + gap) + (snap(dy) * size.height) / 2;
      const at = {
        x: kept(x, size.width / 2, room),
        y: kept(y, size.height / 2, { ...room, x: room.y, width: room.height }),
      };
      const box = boxAround(at, size.width, size.height);
      const covered = [target, ...taken].reduce((sum, shape) => sum + depth(box, shape), 0);
      const cost = (covered > 0 ? 500 + 50 * covered : 0) + 2 * gap + 30 * (1 - Math.cos(direction - angle));
      if (cost < best.cost) best = { placed: { ...box, gap, covers: covered > 0 }, cost };
    }
  }
  return best.placed;
}

/** depth is how far a box reaches into a shape. */
export function depth(box: Box, shape: Shape): number {
  if (shape.round) {
    const center = centerOf(shape);
    const near = nearest(box, center);
    return Math.max(0, shape.width / 2 - Math.hypot(near.x - center.x, near.y - center.y));
  }
  const x = Math.min(box.x + box.width - shape.x, shape.x + shape.width - box.x);
  const y = Math.min(box.y + box.height - shape.y, shape.y + shape.height - box.y);
  return Math.max(0, Math.min(x, y));
}

/** nearest is the point of a box that is closest to another point. */
export function nearest(box: Box, { x, y }: Point): Point {
  return {
    x: Math.max(box.x, Math.min(box.x + box.width, x)),
    y: Math.max(box.y, Math.min(box.y + box.height, y)),
  };
}

/** Most directions put a corner or an edge of the text against the target, not its middle. */
function snap(part: number): number {
  return Math.max(-1, Math.min(1, 1.5 * part));
}
