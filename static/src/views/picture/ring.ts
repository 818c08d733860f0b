// pg-picture: a ring without a session behind it. It draws plain data with the playground's servers, logs, links and
// messages, and reports gestures. Messages wait on their links.

import { html, nothing, render, svg, type TemplateResult } from "lit-html";
import { repeat } from "lit-html/directives/repeat.js";

import { links, type Size, type Stage } from "../ring/geometry";
import { wire } from "../ring/link";
import { centerOf } from "../stage/placement";
import { logStrip } from "./log-strip";
import { heading, pill } from "./message";
import { type Cluster, layOut, lineHeight, type Seated, type Waiting } from "./ring-layout";
import { serverShape } from "./server";

export type { LogEntry } from "./log-strip";
export type { RingMessage, RingServer } from "./ring-layout";

export type Ring = Cluster & {
  readonly label: string;
  readonly cuts?: readonly (readonly [string, string])[] | undefined;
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
    readonly #observer = new ResizeObserver(([entry]) => {
      if (entry === undefined || entry.contentRect.height === 0) return;
      this.#size = entry.contentRect;
      if (this.#data !== undefined) this.data = this.#data;
    });

    set data(data: Ring) {
      this.#data = data;
      const focused = this.contains(document.activeElement) ? document.activeElement : null;
      render(draw(data, this.#size), this);
      if (focused === null || focused.isConnected) return;
      // The focus follows a delivered message to its receiver.
      this.querySelector<SVGElement>(`[data-server="${focused.getAttribute("data-to")}"]`)?.focus();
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

function draw(data: Ring, size: Size): TemplateResult {
  const { cuts = [], onServer } = data;
  const { on, strip, servers, messages } = layOut(data, size);
  const { box, radius } = on;
  const wires = links(on).map(({ a, b, line }) => {
    const state = cuts.some((cut) => cut.includes(a) && cut.includes(b)) ? "both" : "open";
    return svg`<g class="link ${state}">${wire(line, state)}</g>`;
  });
  const log = ({ server, at, log }: Seated): TemplateResult | undefined =>
    server.log && logStrip(server.name, strip, { x: at.x, y: log.y }, (index) => server.log?.[index - 1]);
  const disc = ({ server, at }: Seated): TemplateResult =>
    serverShape(server, { at, radius, small: true }, onServer && pressed((anchor) => onServer(server.name, anchor)));
  return html`
    <svg class="ring small" viewBox="${box.x} ${box.y} ${box.width} ${box.height}" role="group" aria-label=${data.label}>
      <g class="captions" aria-hidden="true">${wires}${servers.map(captions)}${servers.map(log)}</g>
      ${servers.map(disc)}
      ${repeat(
        messages,
        ({ id }) => id,
        (one) => message(one, on, data),
      )}
    </svg>`;
}

function captions({ server: { captions = [], role, status }, caption }: Seated): readonly TemplateResult[] {
  return captions.map(
    (text, i) =>
      svg`<text class="caption ${i === 0 && status !== "crashed" ? role : ""}" x=${centerOf(caption).x} y=${caption.y + 11 + i * lineHeight}>${text}</text>`,
  );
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
