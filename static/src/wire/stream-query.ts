import type { Position } from "./protocol";

/** query asks for long frames in chunks, each of which is a word, for events before they happen, and for what comes after a position. */
export function query(position: Position | undefined): string {
  const after = position && `&${new URLSearchParams({ epoch: position.epoch, after: String(position.seq) })}`;
  return `?chunks=1&ahead=1${after ?? ""}`;
}
