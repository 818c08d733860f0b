// Places one word for each fan of arrows, in the outermost free gap between lanes. The word is on a lone arrow, and
// otherwise left of requests and right of replies. A short arrow can also have it just past its outer end.

import { isReply } from "../shared/glyph";
import type { Fan } from "./fans";
import { colorOf } from "./palette";
import { barHeight, type DrawnArrow, foot, gutter, type Picture } from "./picture";
import type { Caption, Extent, Row } from "./row";
import { messageText, type Writer } from "./wordings";

/** With more in view than this, a picture is about the pattern, and words would hide it. */
const mostArrows = 160;

const lineHeight = 12;

/** Closer words would read as one phrase, such as "x=6 rejected" for a write next to an unrelated refusal. */
const wordGap = 18;

type Spot = Extent & { readonly y: number };

/** The rows must have their own captions already. Requests choose before replies. */
export function arrowCaptions(picture: Picture, rows: readonly Row[], { words, widthOf }: Writer): readonly Caption[] {
  const { lanes, size } = picture;
  const news = picture.arrows.filter(({ faint }) => !faint);
  if (news.length > mostArrows) return [];
  const gaps = lanes.slice(1).map(({ y }, i) => Math.round((y + (lanes[i]?.y ?? 0)) / 2));
  const placed: Caption[] = [];
  const isFree = (spot: Spot): boolean => {
    const { left, right, y } = spot;
    if (left <= gutter || right >= size.width || y > size.height - foot - 4) return false;
    if (placed.some((one) => Math.abs(one.y - y) < lineHeight && touch(one, spot, wordGap))) return false;
    if (rows.some((row) => isInTheWay(row, spot))) return false;
    return news.filter((one) => passesThrough(one, spot)).length <= 1;
  };

  const rank = ({ arrow }: DrawnArrow): number => Number(isReply(arrow.glyph));
  for (const [fan, longest] of [...longestByFan(news)].sort(([, a], [, b]) => rank(a) - rank(b))) {
    const text = messageText(fan.message, words);
    if (text === "") continue;
    const spot = spotsFor(longest, fan.peers.length === 1, widthOf(text), gaps).find(isFree);
    if (spot) placed.push({ ...spot, text, color: colorOf(longest.arrow.glyph), since: longest.x1, isOnArrow: true });
  }
  return placed;
}

function spotsFor(drawn: DrawnArrow, isLone: boolean, width: number, gaps: readonly number[]): readonly Spot[] {
  const { arrow, x1, y1, x2, y2 } = drawn;
  const [outer, inner] = isReply(arrow.glyph) ? [y1, y2] : [y2, y1];
  const beside = (x: number, y: number, distance: number): Spot => {
    const left = isReply(arrow.glyph) ? x + distance : x - distance - width;
    return { left, right: left + width, y };
  };
  const crossed = gaps.filter((y) => crosses(drawn, y)).sort((a, b) => Math.abs(a - outer) - Math.abs(b - outer));
  // A flat arrow needs more distance to clear the word's corner.
  const clearance = 2 + Math.min(12, (5 * (x2 - x1)) / Math.abs(y2 - y1));
  const distances = isLone && crossed.length > 1 ? [-width / 2, clearance] : [clearance];
  const spots = distances.flatMap((distance) => crossed.map((y) => beside(xAt(drawn, y), y, distance)));
  if (crossed.length > 2) return spots;
  return [...spots, beside(isReply(arrow.glyph) ? x1 : x2, outer + lineHeight * Math.sign(outer - inner), 4)];
}

/** A word may touch the faint bar of a crashed server. */
function isInTheWay({ y, boxes, symbols, captions }: Row, spot: Spot): boolean {
  const distance = Math.abs(y - spot.y);
  if (distance < lineHeight && [...captions, ...symbols].some((one) => touch(one, spot))) return true;
  return distance < barHeight && boxes.some((one) => one.kind !== "crashed" && touch(one, spot));
}

function longestByFan(arrows: readonly DrawnArrow[]): ReadonlyMap<Fan, DrawnArrow> {
  const fans = new Map<Fan, DrawnArrow>();
  for (const one of arrows) {
    const { fan, fate } = one.arrow;
    if (fan === undefined || fate !== "arrives") continue;
    const other = fans.get(fan);
    if (other === undefined || Math.abs(one.y2 - one.y1) > Math.abs(other.y2 - other.y1)) fans.set(fan, one);
  }
  return fans;
}

function touch(a: Extent, b: Extent, gap = 3): boolean {
  return a.left < b.right + gap && b.left < a.right + gap;
}

function passesThrough(arrow: DrawnArrow, { left, right, y }: Spot): boolean {
  const top = Math.max(y - lineHeight / 3, Math.min(arrow.y1, arrow.y2));
  const bottom = Math.min(y + lineHeight / 3, Math.max(arrow.y1, arrow.y2));
  if (top >= bottom) return false;
  const xs = [xAt(arrow, top), xAt(arrow, bottom)];
  return Math.min(...xs) < right && left < Math.max(...xs);
}

function crosses({ y1, y2 }: DrawnArrow, y: number): boolean {
  return (y - y1) * (y - y2) < 0;
}

function xAt({ x1, y1, x2, y2 }: DrawnArrow, y: number): number {
  return x1 + ((x2 - x1) * (y - y1)) / (y2 - y1);
}
