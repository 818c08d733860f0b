// The room that text takes on the ring.

import type { Box, Point } from "./geometry";

export function boxAround({ x, y }: Point, width: number, height: number): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** kept is the center closest to x that keeps something of a given half width inside a box. */
export function kept(x: number, half: number, { x: left, width }: Box): number {
  return Math.max(left + half, Math.min(left + width - half, x));
}

/** widthOf estimates the width of text at a font size. Chinese characters are square. */
export function widthOf(text: string, size: number): number {
  return [...text].reduce(
    (sum, character) => sum + (character > "\u2e7f" ? size : (character === " " ? 0.34 : 0.6) * size),
    4,
  );
}

/** boldWidth is a closer estimate, for bold text whose box should fit it snugly. */
export function boldWidth(text: string, size: number): number {
  const share = (character: string): number => {
    if (character > "\u2e7f" || /[mwMW…∅%@]/.test(character)) return 1;
    if (/[ iljI.,:]/.test(character)) return 0.28;
    return /[frt/1-]/.test(character) ? 0.44 : /[a-z]/.test(character) ? 0.61 : 0.69;
  };
  return size * [...text].reduce((sum, character) => sum + share(character), 0);
}

/** Shortens a text to a width, as widthOf estimates it. */
export function clipped(text: string, size: number, width: number): string {
  if (widthOf(text, size) <= width) return text;
  const characters = [...text];
  // In a Chinese font, the ellipsis is square too.
  while (characters.length > 1 && widthOf(characters.join(""), size) + size > width) characters.pop();
  return `${characters.join("")}…`;
}
