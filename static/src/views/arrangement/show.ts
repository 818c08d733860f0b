// Passes an arrangement to arrangement.css. Nothing comes back.

import type { Panel } from "../../browser/panels";
import type { Arrangement, Situation } from "./arrange";
import { inInspector } from "./inspector-needs";

/** A narrow window has no arrangement. */
export function showArrangement(arrangement: Arrangement | undefined): void {
  const { dataset, style } = document.documentElement;
  if (arrangement === undefined) {
    delete dataset["arrangement"];
    delete dataset["behind"];
    return;
  }
  const { name, margin, card, zoom, boxes, tabs, traits } = arrangement;
  const own = Object.entries(traits).flatMap(([trait, has]) => (has ? trait : []));
  dataset["arrangement"] = [name, ...own, ...Object.keys(boxes)].join(" ");
  dataset["behind"] = tabs.slice(0, -1).join(" ");
  style.setProperty("--page-margin", `${margin}px`);
  style.setProperty("--card-column", `${card}px`);
  style.setProperty("--table-zoom", String(zoom));
  for (const [part, { x, y, width, height }] of Object.entries(boxes)) {
    style.setProperty(`--${part}-at`, `${y}px 0 0 ${x}px`);
    style.setProperty(`--${part}-w`, `${width}px`);
    style.setProperty(`--${part}-h`, `${height}px`);
  }
}

/** A new cluster between the usual header and time bar. The first paint assumes it, because the page isn't there yet. */
export function usualSituation(panels: readonly Panel[]): Situation {
  const table = panels.includes("logs") ? { lines: 1, small: 0, large: 0 } : undefined;
  return {
    width: innerWidth,
    height: innerHeight - 114,
    panels,
    inspected: inInspector(panels),
    servers: 5,
    clients: 1,
    table,
  };
}
