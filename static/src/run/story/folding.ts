// Which lines of a long story the card shows until it is unfolded.

import type { Line, LineKind } from "./plot";

const [routine, minor, ordinary, major, essential] = [0, 1, 2, 3, 4];

const priorities: Partial<Record<LineKind, number>> = {
  campaign: routine,
  futile: routine,
  absent: minor,
  appended: minor,
  caughtUp: minor,
  duplicate: minor,
  denied: essential,
  stillLed: essential,
  // The first retry explains why a write is in the logs twice, or late.
  retry: major,
};

export function priorityOf(line: Line, all: readonly Line[]): number {
  const { kind, isDeed } = line;
  if (kind === "retry" && line !== all.find((one) => one.kind === kind)) return minor;
  return isDeed ? essential : (priorities[kind] ?? ordinary);
}

const usualLines = 3;

/** The visitor's actions and the refused votes always stay. Of the other lines, the latest win a tie. */
export function unfolded<T extends { readonly priority?: number }>(lines: readonly T[]): readonly T[] {
  const ranked = [...lines].reverse().sort((a, b) => (b.priority ?? ordinary) - (a.priority ?? ordinary));
  return lines.filter((line) => line.priority === essential || ranked.indexOf(line) < usualLines);
}
