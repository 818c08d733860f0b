// pg-logs: the log table of a run. It scrolls in a panel, where only the columns in view are in the document, and fits its
// box in a lesson.

import { html, type TemplateResult } from "lit-html";

import { settled } from "../../browser/layout";
import { lastIndex } from "../../run/logs";
import type { Server, ServerName, State } from "../../wire/protocol";
import { termColour } from "../../words/labels";
import type { Model } from "../model";
import { type Column, logTable } from "../picture/log";
import { opener } from "../shared/menu-opener";
import { sceneOf, staging } from "../stage/staging";
import type { LogLayout, Size } from "../stage/staging";
import { last, View } from "../view";
import { moved, nearest } from "./cursor";
import type { Place } from "./cursor";
import { showParting } from "./parting";
import { type LogRow, LogRows } from "./rows";

/** Width of a column with the gap beside it, in CSS pixels; the style sheet has the same. */
const columnWidth = 49;

/** Width of the column of names. */
const headWidth = 36;

/** Columns drawn beyond each edge of what is in sight. */
const margin = 4;

/** Empty columns shown where logs are short, so that the table doesn't grow at every entry. */
const fewest = 6;

export class Logs extends View {
  override readonly isRead = true;
  /** How many columns are left out before those that are drawn, and how many are drawn. */
  #first = 0;
  #count = 24;
  /** Width of the window on the table, in CSS pixels. */
  #width = 0;
  /** The column that the logs ended with when they were last drawn: the one for what came next. */
  #end = 0;
  /** Whether that is in sight, and is to stay so. */
  #follows = true;
  /** Where it was last scrolled to, for it to stay so. */
  #put = 0;
  /** The cell that last had the focus. */
  #place: Place | undefined;
  #focused = false;
  #opened = false;
  #size: Size = { width: 0, height: 0 };
  #layout: LogLayout | undefined;
  readonly #rows = new LogRows();
  readonly #columns = last((first: number, all: number, most: number) => Array.from({ length: Math.min(most, all - first) }, (_, i) => ({ index: first + i + 1 })));
  readonly #sizes = new ResizeObserver(([entry]) => {
    if (entry === undefined) return;
    this.#size = entry.contentRect;
    if (this.#layout !== undefined) return this.again();
    const box = this.querySelector<HTMLElement>(".logs");
    if (box === null) return;
    // Whole columns only, so that the last one isn't cut in half.
    this.#width = headWidth + Math.max(1, Math.floor((this.#size.width - headWidth) / columnWidth)) * columnWidth;
    box.style.maxWidth = `${this.#width - 4}px`;
    if (this.#follows) this.#scroll(box);
    this.#look(box);
  });

  disconnectedCallback(): void {
    this.#sizes.disconnect();
  }

  protected override inputs(model: Model): readonly unknown[] {
    const scene = sceneOf(model);
    return [scene, scene && model.state, staging.sharedEnd, model.words, model.selected, model.state.operations, model.past.firstSeq, ...model.state.servers.flatMap((s) => [s.log, s.former, s.snapshot, s.commitIndex, s.chosen, s.lastApplied, s.status, s.role, s.currentTerm, s.peers])];
  }

  protected override view(model: Model): TemplateResult {
    const { state, selected, words } = model;
    this.#focused = this.contains(document.activeElement);
    const scene = sceneOf(model);
    const layout = scene && staging.logs?.(model, scene, this.#size, this.#focused ? this.#place?.index : undefined);
    if ((layout === undefined) !== (this.#layout === undefined)) this.#sizes.disconnect(); // the other table is measured again
    this.#layout = layout;
    const common = { label: words.t("ui.logs"), corner: html`<span class="unseen">${words.t("ui.server")}</span>`, onCell: this.#onCell };
    if (layout !== undefined) {
      const { columns, extras } = layout;
      const cursor = this.#within(state.servers, selected, columns);
      const rows = [...this.#rows.of(model, columns, cursor, layout), ...layout.absent];
      return html`${logTable({ ...common, look: "log-grid", columns, extras, rows, grid: { cursor } })}${layout.legend}`;
    }
    const end = endOf(state);
    const columns = Math.max(fewest, end);
    if (this.#follows) this.#aim(this.#left(end));
    const first = Math.max(0, Math.min(this.#first, columns - this.#count));
    const shown = this.#columns(first, columns, this.#count);
    const cursor = this.#within(state.servers, selected, shown);
    const window = { before: first * columnWidth, after: (columns - first - shown.length) * columnWidth, columns };
    const rows = this.#rows.of(model, shown, cursor);
    return html`
      <h2 id="logs-title">${words.t("ui.logs")}</h2>
      <div class="logs" data-scrolls tabindex=${cursor === undefined ? 0 : -1} role="region" aria-labelledby="logs-title" @scroll=${this.#scrolled}>
        ${logTable({ ...common, look: "log", columns: shown, rows, window, grid: { cursor } })}
      </div>
      ${key(model, rows)}
    `;
  }

  protected override drawn({ state, lesson }: Model): void {
    if (this.#focused) this.#keepFocus();
    this.#sizes.observe(this);
    this.#layout?.finish(this);
    const box = this.querySelector(".logs");
    if (box === null) return;
    this.#follow(box, endOf(state));
    if (lesson !== undefined && !this.#opened) showParting(state, box);
    this.#opened = true;
  }

  /** The end of the logs comes into sight, if it was in sight before. */
  #follow(box: Element, end: number): void {
    if (end === this.#end) return;
    this.#end = end;
    if (this.#follows) settled(box, () => this.#scroll(box));
  }

  #scroll(box: Element): void {
    // Whole columns: what is cut off is at most the empty one at the end.
    this.#put = box.scrollLeft = Math.floor(this.#left(this.#end) / columnWidth) * columnWidth;
  }

  /** How far to scroll to have a column, and nothing after it, in sight. */
  #left(column: number): number {
    return Math.max(0, headWidth + column * columnWidth - this.#width);
  }

  readonly #scrolled = ({ currentTarget: box }: Event): void => {
    if (!(box instanceof Element)) return;
    box.toggleAttribute("data-scrolled", box.scrollLeft > 0);
    // That it was scrolled here is told a frame later: the logs may have grown since.
    if (!this.#follows || Math.abs(box.scrollLeft - this.#put) >= 1) this.#look(box);
  };

  /** look draws the columns that are in sight now, if they aren't there. */
  #look(box: Element): void {
    this.#follows = box.scrollLeft >= this.#left(this.#end) - columnWidth;
    if (this.#aim(box.scrollLeft)) this.again();
  }

  /** aim chooses the columns to draw for a place scrolled to; it tells whether they are others than before. */
  #aim(left: number): boolean {
    const inSight = Math.ceil(this.#width / columnWidth);
    const first = Math.max(0, Math.floor(left / columnWidth) - margin);
    if (Math.abs(first - this.#first) < margin && this.#count >= inSight + 2 * margin) return false;
    this.#first = first;
    this.#count = Math.max(24, inSight + 4 * margin);
    return true;
  }

  /** The place that Tab comes to: the last one of the focus, or where that is gone or out of sight, the end of the
   *  selected server's log, or of another one. */
  #within(servers: readonly Server[], selected: ServerName, columns: readonly Column[]): Place | undefined {
    const [first = 1, last = first] = [columns[0]?.index, columns.at(-1)?.index];
    const ours = (name: ServerName): readonly Server[] => servers.filter(({ server, log, snapshot }) => server === name && (log.length > 0 || snapshot !== undefined));
    const inSight = (place: Place | undefined): Place | undefined => (place !== undefined && place.index >= first && place.index <= last ? place : undefined);
    const was = this.#place;
    return (
      (was && inSight(nearest(ours(was.server), was.index))) ??
      inSight(nearest(ours(selected), last)) ??
      servers.flatMap(({ server }) => inSight(nearest(ours(server), last)) ?? [])[0]
    );
  }

  /** An empty cell's menu asks why its server is behind. The keyboard reaches the same question through the server's menu. */
  readonly #onCell = (server: ServerName, index: number, event: Event): void => {
    const servers = this.model?.state.servers ?? [];
    if (!servers.some((one) => one.server === server)) return;
    if (event.type === "focusin") return void (this.#place = placeOf(event.target) ?? this.#place);
    const to = event instanceof KeyboardEvent ? moved(servers, { server, index }, event.key) : undefined;
    if (to === undefined) return opener({ kind: "entry", server, index })(event);
    event.preventDefault();
    this.#place = to;
    this.#reveal(to.index);
    this.again();
    this.#cell(to)?.focus({ preventScroll: true });
  };

  /** reveal scrolls as far as needed to have a column in sight. */
  #reveal(index: number): void {
    const box = this.querySelector(".logs");
    if (box === null) return;
    box.scrollLeft = Math.max(this.#left(index), Math.min((index - 1) * columnWidth, box.scrollLeft));
    this.#look(box);
  }

  /** The focus stays on its entry while the cells around it change, and in the table when it is gone. */
  #keepFocus(): void {
    const { activeElement } = document;
    const there = this.contains(activeElement) ? placeOf(activeElement) : undefined;
    const was = this.#place;
    if (was === undefined || (there?.server === was.server && there.index === was.index)) return;
    if (this.contains(activeElement) && there === undefined) return; // on the table itself
    (this.#cell(was) ?? this.querySelector<HTMLElement>(".logs"))?.focus({ preventScroll: true });
  }

  #cell({ server, index }: Place): HTMLElement | null {
    return this.querySelector(`[data-server="${server}"][data-index="${index}"]`);
  }
}

/** The column after the longest log. */
function endOf({ servers }: State): number {
  return Math.max(...servers.map(lastIndex)) + 1;
}

function placeOf(target: EventTarget | null): Place | undefined {
  const cell = target instanceof Element ? target.closest<HTMLElement>("td[data-index]") : null;
  const { server, index } = cell?.dataset ?? {};
  return server === undefined ? undefined : { server, index: Number(index) };
}

/** The same key as in lessons, followed by the marks that come with the State panel. Multi-Paxos has gaps, and Raft has conflicts. */
function key({ state, words: { t } }: Model, rows: readonly LogRow[]): TemplateResult {
  const inPaxos = state.algorithm !== undefined;
  const term = Math.max(1, ...state.servers.map(({ log }) => log.find(({ type }) => type !== "noop")?.term ?? 0));
  const samples = [
    ["solid", "", t(inPaxos ? "ui.stage.knownChosen" : "ui.stage.known")],
    ["dashed", "", t("ui.stage.notKnown")],
    inPaxos ? ["open", "", t("ui.log.gap")] : ["differs", "≠", t("ui.log.conflict"), rows.some((row) => row.hasConflict) ? "" : "detail"],
    ...(rows.some((row) => row.hasVoid) ? [["number void", "x=1", t("ui.log.noEffect")]] : []),
    ["number", "", t(inPaxos ? "ui.stage.ballotKey" : "ui.stage.termKey")],
    ["solid applied", "", t("ui.log.applied"), "detail"],
    ...(inPaxos ? [] : [["number", "►", "nextIndex", "detail"], ["number", "▲", "matchIndex", "detail"]]),
  ];
  return html`<p class="key ${termColour(term)}">${samples.map(([look, sign, text, kind]) => html`<span class="item ${kind}"><b class="sample ${look}">${sign}</b>${text}</span>`)}</p>`;
}
