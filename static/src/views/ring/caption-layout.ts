// Where the playground's captions go. They prefer the outside of the ring, where no message covers them.

import { nothing, svg, type TemplateResult } from "lit-html";

import { isCandidate } from "../../run/condition";
import { centerOf, circle, depth, place, type Shape } from "../stage/placement";
import type { Standing } from "../stage/staging";
import { boxAround, kept, widthOf } from "./boxes";
import { clientBoxes } from "./clients";
import { type Box, logBox, type Stage } from "./geometry";

/** As in ring.css. */
const captionSize = 13;

type Captioned = Pick<Standing, "server" | "at" | "caption" | "turn">;

/** A server without a box has no room for a caption. `taken` is all that the ring shows, other than messages. */
export type Captions = { readonly boxes: readonly (Box | undefined)[]; readonly taken: readonly Shape[] };

/** `countdown` is the longest text that may take the place of an empty caption. */
export function placeCaptions(
  servers: readonly Captioned[],
  on: Stage,
  hasLogs: boolean,
  countdown: string,
  reserved: readonly Box[] = [],
): Captions {
  const { radius, box: room } = on;
  const disc = ({ at, server }: Captioned): Shape => circle(at, radius + (isCandidate(server) ? 9 : 3));
  const log = ({ at }: Captioned): Box | undefined => (hasLogs ? on.logs && logBox(at, radius, on.logs) : undefined);
  const taken = [...servers.map(disc), ...servers.map(log), ...clientBoxes(on), on.covered, ...reserved].filter(
    (one) => one !== undefined,
  );
  const boxes: (Box | undefined)[] = [];
  for (const one of [...servers].sort((a, b) => weight(b) - weight(a))) {
    const { x, y } = one.at;
    const text = one.caption || countdown;
    if (text === "") continue;
    const size = { width: widthOf(text, captionSize) * (/^[ -~]{8}/.test(text) ? 0.92 : 1), height: 13 };
    const outward = Math.abs(x) < radius ? 0 : Math.sign(x) * Math.max(0, size.width / 2 - 0.6 * radius);
    const [around, below] = [disc(one), log(one)];
    const edge = y < 0 ? around.y - 8 : below ? below.y + below.height + 8 : around.y + around.height + 8;
    let box = boxAround(
      { x: kept(x + (y >= 0 && below ? 0 : outward), size.width / 2 + 2, room), y: edge },
      size.width,
      size.height,
    );
    if (depth(box, room) < size.height || taken.some((shape) => depth(box, shape) > 0)) {
      const other = place(size, around, Math.atan2(y, x), taken, room, 20 * weight(one) + 3);
      if (other.covers) continue;
      box = other;
    }
    boxes[servers.indexOf(one)] = box;
    taken.push(box);
  }
  return { boxes, taken };
}

/** Where there isn't room for all, "follower" is the first to go. */
export function weight({ server, turn }: Captioned): number {
  return turn ? 2 : Number(server.role !== "follower" || server.status !== "up");
}

export function drawCaption({ server, caption, turn }: Standing, box: Box | undefined): TemplateResult {
  const { x, y } = box ? centerOf(box) : { x: 0, y: 0 };
  return svg`<g transform="translate(${x} ${y + 4.5})" display=${box ? nothing : "none"}><text class="caption ${server.role} ${server.status} ${turn && "turning"}">${caption}</text><text class="left"></text></g>`;
}
