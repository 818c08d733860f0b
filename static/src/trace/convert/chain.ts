// The logs of a run as chains: each entry knows the one before it. So a log as of any moment is one reference, and servers that hold the
// same entries share them.

import type { Entry } from "../../wire/protocol";
import type { Content } from "../parse/row";

/** Chain is a log by its last entry; of one that begins behind a snapshot the first link stands for that, and of an empty one there is only this. */
export type Chain = {
  readonly index: number;
  readonly entry: Entry | undefined;
  readonly before: Chain | undefined;
  /** An earlier link, chosen as in a skew-binary list, so that any index is found in logarithmic time. */
  readonly jump: Chain | undefined;
  /** What was put after it last: most often the next server's entry is the same. */
  next?: Chain;
};

export function emptyAt(index: number): Chain {
  return { index, entry: undefined, before: undefined, jump: undefined };
}

/** extended is a log with one more entry. */
export function extended(log: Chain, content: Content): Chain {
  const known = log.next;
  if (known?.entry !== undefined && isSame(known.entry, content) && known.entry.data === undefined === (content.data === undefined)) return known;
  const index = log.index + 1;
  const far = log.jump?.jump;
  const jump = far !== undefined && log.jump !== undefined && log.index - log.jump.index === log.jump.index - far.index ? far : log;
  return (log.next = { index, entry: { index, ...content }, before: log, jump });
}

/** cutAt is a log up to an index. */
export function cutAt(log: Chain, index: number): Chain {
  let at = log;
  while (at.index > index && at.before !== undefined) at = at.jump !== undefined && at.jump.index >= index ? at.jump : at.before;
  return at;
}

export function entryOf(log: Chain, index: number): Entry | undefined {
  const at = cutAt(log, index);
  return at.index === index ? at.entry : undefined;
}

/** entriesOf lists the entries from an index on. */
export function entriesOf(log: Chain, from = 0): readonly Entry[] {
  const entries: Entry[] = [];
  for (let at: Chain | undefined = log; at?.entry !== undefined && at.index >= from; at = at.before) entries.push(at.entry);
  return entries.reverse();
}

/** baseOf is the index before the first entry. */
export function baseOf(log: Chain): number {
  let at = log;
  while (at.jump !== undefined) at = at.jump;
  return at.index;
}

/** placeOf finds where a log that begins behind a snapshot goes on: the first index from which it is the end of the log known so far, and what
 *  follows that; undefined if it is nowhere. */
export function placeOf(log: Chain, contents: readonly Content[]): number | undefined {
  const base = baseOf(log);
  const known = [...(base === 0 ? [] : [undefined]), ...entriesOf(log)]; // the snapshot that the log begins with now stands for any
  const fits = (from: number): boolean =>
    known.length - from <= contents.length && known.slice(from).every((entry, i) => entry === undefined || (contents[i] !== undefined && isSame(entry, contents[i] as Content)));
  const found = known.findIndex((_, from) => fits(from));
  return found < 0 ? undefined : (known[found]?.index ?? base);
}

/** isSame tells whether an entry is what a line says; where one of the two names no command, the term decides. */
export function isSame(entry: Entry, { term, data }: Content): boolean {
  if (entry.term !== term) return false;
  return data === undefined || entry.data === undefined || (data.key === entry.data.key && data.value === entry.data.value);
}
