// Clip paths that keep the playhead, and the veil over what is yet to come, off the timeline's texts.

import { barHeight } from "./picture";
import { type Caption, indent } from "./row";

/** The captions that were painted, and how far the picture has moved left since. */
type Painted = { readonly captions: readonly Caption[]; readonly glide: number };

/** For the playhead's line at `x`: it has a gap for each text that it would strike through. */
export function lineCutouts(painted: Painted, x: number): string {
  const struck = onScreen(painted).filter(({ left, right }) => left - 2 < x && x < right + 2);
  return without(struck, x);
}

/** For the veil that begins at `edge`: it spares the texts of what has happened by the playhead. */
export function veilCutouts(painted: Painted, playhead: number, edge: number): string {
  const begun = onScreen(painted).filter(({ since, right }) => since <= playhead + 1 && right + indent > edge);
  return without(begun, edge);
}

type Place = Pick<Caption, "since" | "left" | "right" | "y">;

function onScreen({ captions, glide }: Painted): readonly Place[] {
  return captions.map(({ since, left, right, y, isPinned }) => {
    const shift = isPinned ? 0 : glide;
    return { since: since - shift, left: left - shift, right: right - shift, y };
  });
}

function without(places: readonly Place[], origin: number): string {
  if (places.length === 0) return "";
  const holes = places.map(({ left, right, y }) => {
    const from = Math.max(0, Math.round(left - indent - origin));
    const to = Math.round(right + indent - origin);
    const top = y - barHeight / 2;
    const bottom = y + barHeight / 2;
    return `${from}px ${top}px, ${to}px ${top}px, ${to}px ${bottom}px, ${from}px ${bottom}px, ${from}px ${top}px, 0 0`;
  });
  return `polygon(evenodd, 0 0, 100% 0, 100% 100%, 0 100%, 0 0, ${holes.join(", ")})`;
}
