// Where the columns of the Logs panel are. No DOM: a subject and a width in, positions out.

import { lastIndex } from "../../run/logs";
import type { Style } from "./cells";
import { widthOfAll } from "./columns";
import { Contents } from "./contents";
import { factsOf } from "./facts";
import { nameWidth } from "./fit";
import { range } from "./layout";
import type { Fact } from "./rows";
import type { Subject } from "./subject";

const largeColumn = 56;

/** After this many columns, all have the same width, so that long logs cost no more than short ones. */
const measured = 48;

/** The panel has large entries while all of them fit. After that, none is wider than in the table next to the ring. */
export class Ruler {
  readonly style: Style;
  readonly facts: readonly Fact[];
  readonly matters: Contents["matters"];
  /** The width of the columns that don't scroll. */
  readonly fixed: number;
  /** The column after the longest log, where the leader's nextIndex can point. */
  readonly end: number;
  /** How wide the panel must be to show all entries. */
  readonly needed: number;
  readonly #edges: number[] = [0];
  readonly #later: number;
  readonly #endWidth: number;

  constructor(subject: Subject, width: number) {
    const contents = new Contents(subject);
    const fixed = (isLarge: boolean): number => nameWidth(isLarge) + widthOfAll(factsOf(subject, isLarge));
    const end = Math.max(...subject.model.state.servers.map(lastIndex)) + 1;
    const small: Style = { isLarge: false, isStacked: true, terms: "decide" };
    const widths = (first: number, last: number): number[] => range(first, last).map((i) => contents.widthAt(i, small));
    const own = widths(1, Math.min(end, measured));
    const isLarge = fixed(true) + end * largeColumn <= width;
    this.style = isLarge ? { isLarge, terms: "all" } : small;
    this.facts = factsOf(subject, isLarge);
    this.matters = contents.matters;
    this.fixed = fixed(isLarge);
    this.end = end;
    this.#endWidth = contents.widthAt(end, small);
    this.needed = own.reduce((sum, one) => sum + one, fixed(false));
    this.#later = end > measured ? Math.min(largeColumn, Math.max(...widths(end - 16, end))) : largeColumn;
    for (const one of own) this.#edges.push((this.#edges.at(-1) ?? 0) + (isLarge ? largeColumn : one));
  }

  /** The width of the first `count` columns. */
  edge(count: number): number {
    if (count === this.end && count > measured) return this.edge(count - 1) + this.#endWidth;
    const known = Math.min(count, this.#edges.length - 1);
    return (this.#edges[known] ?? 0) + (count - known) * this.#later;
  }

  /** How many columns it takes to cover a width. */
  covering(width: number): number {
    const [found, known] = [this.#edges.findIndex((edge) => edge >= width), this.#edges.length - 1];
    return found >= 0 ? found : known + Math.ceil((width - this.edge(known)) / this.#later);
  }
}
