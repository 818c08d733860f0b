// pg-logs: the Logs panel. It's the table next to the ring, enlarged, with whole logs and what the leader knows of each.
// It scrolls, and only the columns in view are in the document.

import { html, nothing, type TemplateResult } from "lit-html";

import { settled } from "../../browser/layout";
import { lastIndex } from "../../run/logs";
import { ofHighestTerm } from "../../run/membership";
import type { State } from "../../wire/protocol";
import { termColour } from "../../words/labels";
import type { Model } from "../model";
import { logTable, type Row } from "../picture/log";
import { widthOfAll } from "./columns";
import { nameWidth } from "./fit";
import { lookOf, type Sheet } from "./rows";
import { factsOf, markedConflicts, subjectOf } from "./sheet";
import { linesUnder, TableView } from "./table-view";

/** Width of a column, in CSS pixels; the style sheet has the same. */
const columnWidth = 56;

/** Columns drawn beyond each edge of what is in sight. */
const margin = 4;

export class Logs extends TableView {
  /** How many columns are left out before those that are drawn, and how many are drawn. */
  #first = 0;
  #count = 24;
  /** Width of the panel, and of the columns that don't scroll, in CSS pixels. */
  #width = 0;
  #fixed = nameWidth(true);
  /** The column that the logs ended with when they were last drawn. */
  #end = 0;
  /** Whether that is in sight, and is to stay so. */
  #follows = true;
  /** Where it was last scrolled to, for it to stay so. */
  #put = 0;
  readonly #sizes = new ResizeObserver(([entry]) => {
    const box = this.querySelector<HTMLElement>(".logs");
    if (entry === undefined || box === null) return;
    this.#width = entry.contentRect.width;
    this.again();
    if (this.#follows) this.#scroll(box);
    this.#look(box);
  });

  protected override get ring(): Element | null {
    return document.querySelector("pg-ring");
  }

  disconnectedCallback(): void {
    this.#sizes.disconnect();
  }

  protected override inputs(model: Model): readonly unknown[] {
    if (!model.panels.includes("logs")) return [];
    return [model.selected, ...super.inputs(model), ...model.state.servers.map(({ peers }) => peers)];
  }

  protected override view(whole: Model): TemplateResult | typeof nothing {
    this.focusedIndex();
    if (!whole.panels.includes("logs")) return nothing;
    const subject = subjectOf(whole, false);
    const { model, marks } = subject;
    const { state, words } = model;
    const facts = factsOf(subject, true);
    this.#fixed = nameWidth(true) + widthOfAll(facts);
    const end = endOf(state);
    if (this.#follows) this.#aim(this.#left(end));
    const first = Math.max(0, Math.min(this.#first, end - this.#count));
    const indexes = Array.from({ length: Math.min(this.#count, end - first) }, (_, i) => first + i + 1);
    const columns = indexes.map((index) => ({ index, width: columnWidth, look: lookOf(index, marks) }));
    const sheet: Sheet = {
      ...subject,
      columns,
      facts,
      style: { isLarge: true, terms: "all" },
      conflicts: markedConflicts(model),
    };
    const cursor = this.cursorIn(model, columns);
    const window = {
      before: first * columnWidth,
      after: (end - first - columns.length) * columnWidth + this.#spare,
      columns: end,
    };
    const rows = subject.rows(sheet).map((row) => withProgress(row, model, end));
    const corner = html`<span>${words.t("ui.log.corner")}</span>`;
    return html`
      <h2 id="logs-title">${words.t("ui.logs")}</h2>
      <div class="logs" data-scrolls tabindex=${cursor === undefined ? 0 : -1} role="region" aria-labelledby="logs-title" @scroll=${this.#scrolled}
        .style=${`--last: ${facts.at(-1)?.width ?? 0}px; --rows: ${rows.length}`}>
        ${logTable({ label: words.t("ui.logs"), look: "log", corner, columns, fills: true, extras: facts, rows, window, onCell: this.onCell, grid: { cursor } })}
      </div>
      ${linesUnder(marks, true, () => undefined)}
      ${key(model, sheet, rows)}
    `;
  }

  protected override drawn(model: Model): void {
    super.drawn(model);
    this.#sizes.observe(this);
    const box = this.querySelector(".logs");
    const end = box === null ? 0 : endOf(model.state);
    // The end of the logs comes into sight, if it was in sight before.
    if (box !== null && end !== this.#end && this.#follows) settled(box, () => this.#scroll(box));
    this.#end = end;
  }

  /** What is left of the width after whole columns. */
  get #spare(): number {
    return Math.max(0, this.#width - this.#fixed) % columnWidth;
  }

  #scroll(box: Element): void {
    box.scrollLeft = this.#left(this.#end);
    this.#put = box.scrollLeft;
  }

  /** How far to scroll to have a column, and nothing after it, in sight. */
  #left(column: number): number {
    // Whole columns, so that no entry is half hidden behind the names.
    return columnWidth * Math.max(0, Math.ceil((this.#fixed + column * columnWidth - this.#width) / columnWidth));
  }

  readonly #scrolled = ({ currentTarget: box }: Event): void => {
    if (!(box instanceof Element)) return;
    box.toggleAttribute("data-scrolled", box.scrollLeft > 0);
    // That it was scrolled here is told a frame later: the logs may have grown since.
    if (!this.#follows || Math.abs(box.scrollLeft - this.#put) >= 1) this.#look(box);
  };

  /** look draws the columns that are in sight now, if they aren't there. */
  #look(box: Element): void {
    this.#follows = box.scrollLeft >= this.#left(this.#end) - columnWidth / 2;
    if (this.#aim(box.scrollLeft)) this.again();
  }

  /** aim chooses the columns to draw for a place scrolled to; it tells whether they are others than before. */
  #aim(left: number): boolean {
    const inSight = Math.ceil(this.#width / columnWidth);
    const first = Math.max(0, Math.floor(left / columnWidth) - margin);
    if (Math.abs(first - this.#first) < margin && this.#count === inSight + 3 * margin) return false;
    this.#first = first;
    this.#count = inSight + 3 * margin;
    return true;
  }

  protected override reveal(index: number): void {
    const box = this.querySelector(".logs");
    if (box === null) return;
    box.scrollLeft = Math.max(this.#left(index), Math.min((index - 1) * columnWidth, box.scrollLeft));
    this.#look(box);
  }
}

/** The column after the longest log, where the leader's nextIndex can point. */
function endOf({ servers }: State): number {
  return Math.max(...servers.map(lastIndex)) + 1;
}

/** Adds the leader's nextIndex and matchIndex for a server, and how far that server is behind. */
function withProgress(row: Row, { state, selected, words: { t } }: Model, end: number): Row {
  const { server } = row;
  const own = state.servers.find((one) => one.server === server);
  const leader = ofHighestTerm(state.servers);
  const { nextIndex, matchIndex } = leader?.peers[server] ?? {};
  const of = { leader: leader?.server, server };
  // The panel follows the longest log, so one that ends a few columns earlier would look empty.
  const lag = own ? end - 1 - lastIndex(own) : 0;
  return {
    ...row,
    look: `${row.look} ${server === selected ? "selected" : ""}`,
    head: lag < 3 ? row.head : html`<span data-lag=${lag} title=${t("ui.log.behind", { n: lag })}>${row.head}</span>`,
    marks: (index) => {
      const [match, next] = [index === matchIndex, index === nextIndex];
      if (!match && !next) return undefined;
      const label = [match && t("ui.log.match", of), next && t("ui.log.next", of)]
        .filter(Boolean)
        .join(t("ui.ring.comma"));
      return { signs: `${match ? "▲" : ""}${next ? "►" : ""}`, label };
    },
  };
}

/** Multi-Paxos has gaps, and Raft has conflicts. */
function key({ state, words: { t } }: Model, sheet: Sheet, rows: readonly Row[]): TemplateResult {
  const inPaxos = state.algorithm !== undefined;
  const term = Math.max(1, ...state.servers.map(({ log }) => log.find(({ type }) => type !== "noop")?.term ?? 0));
  const hasVoid = rows.some((row) => sheet.columns.some(({ index }) => row.cell(index)?.look?.includes("void")));
  const samples = [
    ["solid", "", t(inPaxos ? "ui.stage.knownChosen" : "ui.stage.known")],
    ["dashed", "", t("ui.stage.notKnown")],
    ...(inPaxos
      ? [["open", "", t("ui.log.gap")]]
      : sheet.conflicts.size > 0
        ? [["differs", "≠", t("ui.log.conflict")]]
        : []),
    ...(hasVoid ? [["number void", "x=1", t("ui.log.noEffect")]] : []),
    ["solid applied", "", t("ui.log.applied"), "detail"],
    ...(inPaxos
      ? [["number", "", t("ui.stage.ballotKey")]]
      : [
          ["number", "►", "nextIndex"],
          ["number", "▲", "matchIndex"],
        ]),
  ];
  return html`<p class="key ${termColour(term)}">${samples.map(([look, sign, text, kind]) => html`<span class="item ${kind}"><b class="sample ${look}">${sign}</b>${text}</span>`)}</p>`;
}
