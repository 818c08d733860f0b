// The jagged line between the sides of a partition.

import type { Point, Stage } from "./geometry";
import { rays, type Sides } from "./sides";

/** crack returns the path of a jagged line between the sides. */
export function crack(on: Stage, sides: Sides): string {
  return rays(on, sides)
    .map(({ from, to }) => zigzag(from, to, 1.5 * on.radius))
    .join("");
}

function zigzag(from: Point, through: Point, beyond: number): string {
  const length = Math.hypot(through.x - from.x, through.y - from.y) || 1;
  const [x, y] = [(through.x - from.x) / length, (through.y - from.y) / length];
  let path = `M${from.x} ${from.y}`;
  for (let i = 1, way = 9; way < length + beyond; i++, way += 18) {
    const side = (i % 2 ? 1 : -1) * (3 + (i % 3) * 2);
    path += `L${from.x + x * way - y * side} ${from.y + y * way + x * side}`;
  }
  return path;
}
