// Works out where the entries of a `log` field belong. Programs print the whole log or only its end, with or without a
// placeholder entry in front, and before or after a snapshot.

import type { Content } from "../parse/row";
import { contentOf, isRow, number } from "../parse/row";
import type { Chain } from "./chain";
import { baseOf, cutAt, entryOf, isSame, placeOf } from "./chain";
import type { Replica } from "./replica";

export type Placed = {
  /** The index of the first of `contents`. Entries before it are unchanged. */
  readonly from: number;
  readonly contents: readonly Content[];
  /** The snapshot from a leader with which this log begins, if the server has just installed one. */
  readonly snapshot?: { readonly index: number; readonly term: number };
};

/** placeLog reads a `log` field. `committed` is the highest index that the server is known to have committed. */
export function placeLog(
  server: Replica,
  log: readonly unknown[],
  given: number | undefined,
  committed: number,
): Placed {
  const head = contentOf(log[0]);
  // The labs keep an entry of term 0 before the first. After a snapshot, the snapshot's last entry takes that place.
  // An entry with a command at a given index is real, even if the program forgot its term.
  const isPlaceholder = head?.term === 0 && !((given ?? 0) > 0 && head.data !== undefined);
  const first = given ?? (isRow(log[0]) ? number(log[0]["index"] ?? log[0]["Index"]) : undefined);
  server.headed ||= isPlaceholder && first === undefined;
  const isShifted = server.headed && !isPlaceholder && first === undefined && head !== undefined;
  const offer = server.requests.find(({ message }) => message.type === "InstallSnapshot")?.message;
  const offered = offer?.lastIncludedIndex;

  let from = first ?? (isPlaceholder ? 0 : 1);
  if (isShifted) {
    const isOffered = log.length === 1 && offer?.lastIncludedTerm === head.term && (offered ?? 0) > server.commit;
    const place = isOffered ? offered : placeOf(server.log, contentsOf(log, 0));
    from = place ?? offered ?? Math.max(server.log.index + 1, committed);
  }
  if (offer !== undefined) {
    const hasLast = head !== undefined && head.data === undefined;
    const index = offered ?? (from > server.log.index + 1 ? from - Number(!hasLast) : -1);
    if (index > baseOf(server.log) && (from === index || from === index + 1)) {
      const term = offer.lastIncludedTerm ?? (from === index ? (head?.term ?? 0) : 0);
      return { from: index + 1, contents: contentsOf(log, index + 1 - from), snapshot: { index, term } };
    }
  }
  // An entry that stands for a snapshot keeps its term, but often not its command.
  const isCompacted =
    first !== undefined && from <= committed && head !== undefined && entryOf(server.log, from)?.term === head.term;
  const hasHead = from === 0 || isPlaceholder || isShifted || isCompacted;
  const skipped = Math.max(Number(hasHead), isShifted ? 0 : repeated(server, log, given));
  return { from: from + skipped, contents: contentsOf(log, skipped) };
}

/** firstDifference is the first index at which `contents` conflict with a log, or the index after their last. */
export function firstDifference(log: Chain, from: number, contents: readonly Content[]): number {
  let differs = from + contents.length;
  let at: Chain | undefined = cutAt(log, differs - 1);
  for (; at?.entry !== undefined && at.index >= from; at = at.before) {
    if (!isSame(at.entry, contents[at.index - from] as Content)) differs = at.index;
  }
  return differs;
}

/** repeated counts the terms at the start of a log that the server's previous line had, too. */
function repeated({ printed, log: known }: Replica, log: readonly unknown[], first: number | undefined): number {
  if (printed === undefined || printed.first !== first || printed.log !== known || typeof log[0] !== "number") return 0;
  const { entries } = printed;
  const { length } = log;
  let count = 0;
  while (count < length && log[count] === entries[count]) count++;
  return count;
}

function contentsOf(log: readonly unknown[], from: number): Content[] {
  const contents: Content[] = [];
  for (let i = from; i < log.length; i++) {
    const content = contentOf(log[i]);
    if (content !== undefined) contents.push(content);
  }
  return contents;
}
