// The parts of the ring that no other text may cover.

import { labelWidth } from "../picture/server";
import { circle, type Shape } from "../stage/placement";
import { badgeBoxes } from "./badges";
import { clientBoxes } from "./clients";
import { labelBox, type Stage } from "./geometry";
import type { Standing } from "./standing";

export function obstacles(on: Stage, servers: readonly Standing[]): readonly Shape[] {
  const own = servers.flatMap(({ at, label, condition }) => [
    circle(at, on.radius + 4),
    label && labelBox(at, on.radius, labelWidth(label.text, on.radius)),
    ...badgeBoxes(condition, at, on),
  ]);
  return [...own, ...clientBoxes(on), on.covered].filter((shape) => shape !== undefined);
}
