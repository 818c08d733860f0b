// Paints the timeline's pills and its bands of folded time.

import { captionHeight } from "./arrow-room";
import type { Caption } from "./captions";
import type { Fonts, Labels, Palette } from "./palette";
import { foot, gutter, head, type Picture } from "./picture";

/** How far a duration may reach past either side of its band. */
const overhang = 14;

export const captionFont = ({ sans }: Fonts): string => `600 12px ${sans}`;

export function paintCaptions(
  ctx: CanvasRenderingContext2D,
  captions: readonly Caption[],
  palette: Palette,
  fonts: Fonts,
): void {
  ctx.font = captionFont(fonts);
  ctx.textAlign = "center";
  ctx.textBaseline = "middle";
  ctx.lineWidth = 1;
  ctx.setLineDash([]);
  const radius = captionHeight / 2;
  for (const { text, color, isFilled, left, right, y } of captions) {
    ctx.beginPath();
    ctx.arc(left + radius, y, radius, Math.PI / 2, -Math.PI / 2);
    ctx.arc(right - radius, y, radius, -Math.PI / 2, Math.PI / 2);
    ctx.closePath();
    ctx.fillStyle = isFilled ? palette[color] : palette.surface;
    ctx.strokeStyle = palette[color];
    ctx.fill();
    ctx.stroke();
    ctx.fillStyle = isFilled ? palette["on-colour"] : palette[color];
    ctx.fillText(text, (left + right) / 2, y + 0.5);
  }
}

export function paintBands(ctx: CanvasRenderingContext2D, { bands, size }: Picture, palette: Palette): void {
  ctx.fillStyle = palette["surface-2"];
  for (const { x1, x2 } of bands)
    ctx.fillRect(Math.max(gutter, x1), 0, Math.max(0, x2 - Math.max(gutter, x1)), size.height);
}

/** A band says what it held above the lanes, or below the first one if a caption is there, and how long it lasted below them. */
export function paintBandTexts(
  ctx: CanvasRenderingContext2D,
  { bands, size, lanes }: Picture,
  captions: readonly Caption[],
  palette: Palette,
  fonts: Fonts,
  labels: Labels,
): void {
  ctx.font = `12px ${fonts.sans}`;
  ctx.textAlign = "center";
  ctx.textBaseline = "middle";
  ctx.fillStyle = palette.muted;
  const underFirstLane = ((lanes[0]?.y ?? head) + (lanes[1]?.y ?? size.height)) / 2;
  let taken = 0;
  for (const { fold, x1, x2 } of bands) {
    if (x1 < gutter) continue;
    const middle = (x1 + x2) / 2;
    const held = fold.beats > 0 ? `♥ ×${fold.beats}` : labels.words.t("ui.spacetime.silence");
    const isFree = (at: number): boolean =>
      !captions.some(({ left, right, y }) => Math.abs(y - at) < captionHeight - 2 && left < x2 && x1 < right);
    const y = [head / 2, underFirstLane].find(isFree);
    const hasRoom = y !== undefined && ctx.measureText(held).width <= x2 - x1 + 4;
    if (hasRoom && (fold.beats > 0 || !fold.failed)) ctx.fillText(held, middle, y);
    // The plus sign tells a duration from the times of the axis, which keep clear of the bands.
    const lasted = `+${labels.duration(fold.end - fold.start)}`;
    const half = ctx.measureText(lasted).width / 2;
    if (middle - half < taken || middle + half > size.width || 2 * half > x2 - x1 + 2 * overhang) continue;
    ctx.fillText(lasted, middle, size.height - foot / 2);
    taken = middle + half + 4;
  }
}
