// pg-stored: the table next to the ring, which shows what each server has stored. It shares its parent's box with the ring.

import { html, nothing, type TemplateResult } from "lit-html";

import { isWritten } from "../../run/logs";
import type { Model } from "../model";
import { logTable } from "../picture/log";
import { boldWidth } from "../ring/boxes";
import type { Size } from "../ring/geometry";
import { sceneOf } from "../stage/staging";
import { widthOfAll } from "./columns";
import { type Fit, fitTable, nameWidth } from "./fit";
import { mostHeadings, sidesIn } from "./marks";
import { fitSheet, type Subject, subjectOf } from "./sheet";
import { linesUnder, TableView } from "./table-view";

/** The lowest row that can be a control, in CSS pixels (WCAG 2.5.5 and 2.5.8). */
const lowestTarget = { finger: 44, mouse: 24 };

/** The width of a table without entries. */
const valuesWidth = 170;

export class Stored extends TableView {
  /** Shows the table in place of the ring, where only one of them fits. A story's chapter can ask for that. */
  isMain = false;
  #box: Size | undefined;
  /** Whether the visitor has switched to the other one, and for which scene. */
  #switched: { readonly scene: unknown } | undefined;
  readonly #observer = new ResizeObserver(([entry]) => {
    if (entry === undefined || entry.contentRect.height === 0) return;
    this.#box = entry.contentRect;
    // Drawing resizes the ring, whose observer would only hear of it in the next frame, with an error.
    requestAnimationFrame(() => this.again());
  });

  protected override get ring(): Element | null {
    return this.previousElementSibling;
  }

  connectedCallback(): void {
    if (this.parentElement) this.#observer.observe(this.parentElement);
  }

  disconnectedCallback(): void {
    this.#observer.disconnect();
  }

  protected override inputs(model: Model): readonly unknown[] {
    return [this.isMain, ...super.inputs(model)];
  }

  protected override view(model: Model): TemplateResult | typeof nothing {
    const focused = this.focusedIndex();
    const scene = sceneOf(model);
    const { t } = model.words;
    // A write that every server has lost leaves the table in place, to show that.
    const hasWrite =
      isWritten(model.state) || model.state.operations.some(({ op, outcome }) => op === "write" && outcome === "ok");
    const isAsked = scene?.members || (scene?.logs && model.state.servers.some(({ log }) => log.length > 0));
    const isWanted = this.isMain || model.viewpoint || isAsked || hasWrite;
    // The Logs panel is this table, enlarged.
    const box = isWanted && !model.panels.includes("logs") ? (this.#box ?? this.#measure()) : undefined;
    if (box === undefined) return this.#place(undefined);

    const isMain = this.isMain || scene?.main === "logs";
    const zoom = zoomFor(box);
    // An embed's link to the playground, as in embed.css.
    const corner = document.querySelector("a.whole") ? 24 : 0;
    const fitOf = (subject: Subject): Fit => {
      const size = { width: box.width / zoom, height: box.height / zoom };
      const fit = fitTable(size, subject.rowCount, linesOf(subject, size.width), isMain, corner);
      return model.hidden?.includes("logs") ? { ...fit, width: Math.min(fit.width, valuesWidth) } : fit;
    };
    let subject = subjectOf(model, false);
    const { place } = fitOf(subject);
    const isSwitched = this.#switched !== undefined && this.#switched.scene === scene;
    const isAlone = place === "folded" && isMain !== isSwitched;
    const flip = (): void => {
      this.#switched = isSwitched ? undefined : { scene };
      this.again();
    };
    const fold = html`<button class="fold" type="button" @click=${flip}>${t(isAlone ? "ui.log.showRing" : "ui.log.showTable")}</button>`;
    if (isAlone) subject = subjectOf(model, true);
    this.#place(isAlone ? "alone" : place, subject.marks.lines.length > 0);
    const table = place !== "folded" || isAlone ? this.#table(subject, fitOf(subject), zoom, focused) : nothing;
    return html`${table}${place === "folded" ? fold : nothing}`;
  }

  #table(subject: Subject, fit: Fit, zoom: number, focused: number | undefined): TemplateResult {
    const { model, marks } = subject;
    const { t } = model.words;
    const sheet = fitSheet(subject, fit, focused);
    const { columns } = sheet;
    const isControl = fit.row >= (matchMedia("(pointer: coarse)").matches ? lowestTarget.finger : lowestTarget.mouse);
    const controls = isControl && { onCell: this.onCell, grid: { cursor: this.cursorIn(model, columns) } };
    const centerOf = (index: number): number | undefined => {
      const at = columns.findIndex((one) => one.index === index && !one.hides);
      return at < 0
        ? undefined
        : nameWidth(fit.isLarge) + widthOfAll(columns.slice(0, at)) + (columns[at]?.width ?? 0) / 2;
    };
    const table = logTable({
      label: t("ui.logs"),
      look: `fitted ${fit.isLarge ? "" : "small"}`,
      corner: html`<span class=${model.hidden?.includes("logs") ? "unseen" : nothing}>${t("ui.log.corner")}</span>`,
      columns,
      fills: true,
      extras: sheet.facts,
      rows: subject.rows(sheet),
      ...controls,
    });
    return html`
      <div class="stored" ?data-card=${fit.isCard} ?data-large=${fit.isLarge} data-reason=${subject.reason ?? nothing}
        .style=${`width: ${fit.width}px; --row: ${fit.row}px; zoom: ${zoom}`}>
        ${table}${linesUnder(marks, fit.isLarge, centerOf)}
      </div>`;
  }

  #measure(): Size | undefined {
    const { clientWidth: width = 0, clientHeight: height = 0 } = this.parentElement ?? {};
    return height > 0 ? { width, height } : undefined;
  }

  #place(place: Fit["place"] | "alone" | undefined, hasLines = false): typeof nothing {
    const { parentElement: box } = this;
    if (box !== null && box.dataset["table"] !== (place ?? "none")) box.dataset["table"] = place ?? "none";
    box?.toggleAttribute("data-lines", hasLines);
    box?.style.setProperty("--picture-height", `${this.#box?.height ?? 0}px`);
    return nothing;
  }
}

/** The lines under and between the rows. One is always kept free, so that a count doesn't move the rows. */
function linesOf({ model, marks }: Subject, width: number): number {
  const sides = sceneOf(model) ? 0 : sidesIn(model.state).length;
  const under = marks.lines.reduce((sum, { text }) => sum + Math.ceil(boldWidth(text, 12) / (width - 20)), 0);
  return Math.max(1, under) + (sides <= mostHeadings ? sides : 0);
}

/** The table grows with the ring on a large screen, and for a projector. */
function zoomFor({ width, height }: Size): number {
  const isProjected = document.documentElement.dataset["type"] !== undefined;
  const zoom = Math.min(1.4, width / (isProjected ? 720 : 1000), height / (isProjected ? 420 : 700));
  return zoom > 1.15 && CSS.supports("zoom", "2") ? Math.floor(20 * zoom) / 20 : 1;
}
