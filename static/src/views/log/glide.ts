// Moves the ring smoothly when the table appears, grows or changes its place.

const timing = { duration: 300, easing: "ease-in-out" } as const;

/**
 * The ring is already in its new place. It goes back to the box that it came `from`, with margins that make up the
 * difference, so that nothing around it moves. It redraws itself for each size on the way, and the table follows its edge.
 */
export function glide(ring: Element, table: Element, from: DOMRect, isBelow: boolean): void {
  stopGlide(ring, table);
  const to = drawingOf(ring);
  const hint = ring.getBoundingClientRect().height - to.height;
  const [x, y] = [from.right - to.right, from.bottom - to.bottom];
  if (from.width === 0 || to.width === 0 || Math.hypot(x, y) < 1) return;
  const frame = ({ width, height, top, right, bottom, left }: DOMRect): Keyframe => ({
    flex: "none",
    maxWidth: "none",
    width: `${width}px`,
    height: `${height + hint}px`,
    margin: `${top - to.top}px ${to.right - right}px ${to.bottom - bottom}px ${left - to.left}px`,
  });
  ring.animate([frame(from), frame(to)], timing);
  // On a busy page, a transform would run ahead of the ring and cover it.
  const offset = isBelow ? { top: [`${y}px`, "0px"] } : { left: [`${x}px`, "0px"] };
  table.animate({ position: ["relative", "relative"], ...offset }, timing);
  table.parentElement?.animate({ overflow: ["clip", "clip"] }, timing);
}

/** The ring's box without the line for its hint, which it only has in some places. */
export function drawingOf(ring: Element): DOMRect {
  return (ring.querySelector(":scope > svg") ?? ring).getBoundingClientRect();
}

export function stopGlide(...parts: readonly (Element | null)[]): void {
  for (const animation of parts.flatMap((part) => part?.getAnimations() ?? [])) animation.cancel();
}
