// pg-picture: a ring and its table without a session behind them. It draws plain data with the playground's servers,
// links, messages and logs, and reports gestures. Messages wait on their links.

import { html, nothing, render, svg, type TemplateResult } from "lit-html";
import { repeat } from "lit-html/directives/repeat.js";

import type { Translator } from "../../words/i18n";
import { links, type Point, type Size, type Stage } from "../ring/geometry";
import { wire } from "../ring/link";
import { centerOf } from "../stage/placement";
import { contents, type Disks, diskTable } from "./disks";
import { heading, pill } from "./message";
import { type Cluster, type Layout, layOut, type RingServer, share, type Waiting } from "./ring-layout";
import { RowLinks } from "./row-links";
import { serverLabel, serverShape } from "./server";

export type { RingMessage, RingServer } from "./ring-layout";

export type Ring = Cluster & {
  readonly label: string;
  /** The table appears once a server has stored something. */
  readonly disks: Disks;
  /** Every moment of a run that is known in advance. They share one layout. */
  readonly run?: readonly Disks[];
  readonly words: Translator;
  /** On paper, nobody can unfold the table. */
  readonly isPrinted?: boolean | undefined;
  readonly onServer?: ((name: string, anchor: Element) => void) | undefined;
  /** `wantsMenu` is true for a right click, a long press or the menu key. */
  readonly onMessages?: ((ids: readonly number[], anchor: Element, wantsMenu: boolean) => void) | undefined;
};

/** The caller's style sheet gives the picture its width and height. */
export function ring(data: Ring): TemplateResult {
  if (customElements.get("pg-picture") === undefined) define();
  return html`<pg-picture .data=${data}></pg-picture>`;
}

function define(): void {
  class Picture extends HTMLElement {
    #data: Ring | undefined;
    #size: Size = { width: 360, height: 340 };
    #stored: readonly string[] = [];
    #links: RowLinks | undefined;
    /** Whether the learner has put the folded table in the ring's place. */
    #isUnfolded = false;
    readonly #observer = new ResizeObserver(([entry]) => {
      if (entry === undefined || entry.contentRect.height === 0) return;
      this.#size = { width: entry.contentRect.width, height: entry.contentRect.height };
      if (this.#data !== undefined) this.data = this.#data;
    });

    set data(data: Ring) {
      const before = this.#stored;
      this.#data = data;
      this.#stored = contents(data.disks);
      const focused = this.contains(document.activeElement) ? document.activeElement : null;
      render(this.#view(data), this);
      this.#links ??= new RowLinks(this, this);
      for (const [i, { name }] of data.servers.entries())
        if ((before[i] ?? this.#stored[i]) !== this.#stored[i]) this.#links.light(name);
      if (focused === null || focused.isConnected) return;
      // The focus follows a delivered message to its receiver.
      this.querySelector<SVGElement>(`.server[data-server="${focused.getAttribute("data-to")}"]`)?.focus();
    }

    #view(data: Ring): TemplateResult {
      const run = [data.disks, ...(data.run ?? [])];
      const { fit, ring } = run.some((one) => contents(one).some(Boolean))
        ? share(data, this.#size, !data.isPrinted, run)
        : { fit: undefined, ring: layOut(data, this.#size) };
      const isFolded = fit?.place === "folded";
      this.#isUnfolded &&= isFolded;
      const flip = (): void => {
        this.#isUnfolded = !this.#isUnfolded;
        this.data = data;
      };
      const other = data.words.t(this.#isUnfolded ? "ui.log.showRing" : "ui.log.showTable");
      return html`<div class="cluster-picture" data-table=${this.#isUnfolded ? "alone" : (fit?.place ?? "none")}>
        ${this.#isUnfolded ? nothing : draw(data, ring)}
        ${fit && isFolded === this.#isUnfolded ? diskTable(data.servers, data.disks, run, fit) : nothing}
        ${isFolded ? html`<button class="fold" type="button" @click=${flip}>${other}</button>` : nothing}
      </div>`;
    }

    connectedCallback(): void {
      this.#observer.observe(this);
    }

    disconnectedCallback(): void {
      this.#observer.disconnect();
    }
  }
  customElements.define("pg-picture", Picture);
}

function draw(data: Ring, { size, on, messages }: Layout): TemplateResult {
  const { servers, onServer } = data;
  const { box, radius } = on;
  const seatOf = (name: string): Point => on.servers.get(name) ?? centerOf(box);
  const wires = links(on).map(({ line }) => svg`<g class="link open">${wire(line, "open")}</g>`);
  const disc = (server: RingServer): TemplateResult => {
    const open = onServer && pressed((anchor) => onServer(server.name, anchor));
    return serverShape(server, { at: seatOf(server.name), radius, small: true }, open);
  };
  const labels = servers.map(({ name, caption }) => caption && serverLabel(name, caption, seatOf(name), radius));
  return html`
    <svg class="ring small" viewBox="${box.x} ${box.y} ${box.width} ${box.height}" role="group" aria-label=${data.label}
      .style=${`width: ${size.width}px; height: ${size.height}px`}>
      <g aria-hidden="true">${wires}</g>
      ${servers.map(disc)}
      <g aria-hidden="true">${labels}</g>
      ${repeat(
        messages,
        ({ id }) => id,
        (one) => message(one, on, data),
      )}
    </svg>`;
}

function message(one: Waiting, on: Stage, { onMessages }: Ring): TemplateResult {
  const press = onMessages && pressed((anchor, wantsMenu) => onMessages(one.ids, anchor, wantsMenu));
  const points = { at: centerOf(one.box), from: on.servers.get(one.from), to: on.servers.get(one.to) };
  const style = Object.entries(points).map(([name, at]) => `--${name}: translate(${at?.x}px, ${at?.y}px)`);
  const width = Math.max(44, one.box.width + 10);
  return svg`
    <g class="message ${one.family} ${one.flies ? "flies" : ""}" data-message=${one.id} data-from=${one.from} data-to=${one.to}
      ?data-marked=${one.marked} ?data-faded=${one.faded} .style=${style.join(";")} role=${press ? "button" : "img"} tabindex=${press ? 0 : nothing}
      aria-label=${one.label} @click=${press} @keydown=${press} @contextmenu=${press}>
      <rect class="reach" x=${-width / 2} y="-18" width=${width} height="36" rx="18" />
      ${pill(one)}${heading(one, one.degrees)}
    </g>`;
}

/** An SVG button gets no click from the keyboard, so this handles Enter and Space too. */
function pressed(report: (anchor: Element, wantsMenu: boolean) => void): (event: Event) => void {
  return (event) => {
    if (event instanceof KeyboardEvent && event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    event.stopPropagation();
    if (event.currentTarget instanceof Element) report(event.currentTarget, event.type === "contextmenu");
  };
}
