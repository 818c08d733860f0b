// Frames around the entries that a card names, and their labels in the nearest free part of the table.

import type { Pointer, Scene } from "../../lesson/scene";
import type { State } from "../../wire/protocol";
import type { Model } from "../model";
import type { Box } from "../ring/geometry";
import { termOf } from "./colors";
import { centerOf, depth, type Placed, place } from "./placement";
import { staging } from "./staging";

/** With the ring hidden, the logs are `alone` and also carry the labels of servers. */
export function pointIntoLogs(host: HTMLElement, scene: Scene, { state, words }: Model, alone: boolean): void {
  const layer = host.querySelector(".log-pointers");
  const legend = host.querySelector<HTMLElement>(".log-legend");
  if (layer === null || legend === null) return;
  layer.replaceChildren();
  for (const hidden of host.querySelectorAll(".yields")) hidden.classList.remove("yields");
  const pointers = [
    ...scene.pointers.flatMap((pointer) => (pointer.kind === "entry" ? [pointer] : [])),
    ...scene.pointers.flatMap((pointer) => (pointer.kind === "server" && alone && pointer.label ? [pointer] : [])),
  ];
  if (pointers.length === 0) return;

  const origin = host.getBoundingClientRect();
  if (origin.width === 0) return;
  const boxOf = (element: Element): Box => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x - origin.x, y: y - origin.y, width, height };
  };
  const room = { x: 0, y: 0, width: origin.width, height: origin.height };
  const taken = [...host.querySelectorAll(".log-entry, .snapshot, .head, td > span, .log-alarm")].map(boxOf);
  const headings = [...host.querySelectorAll("th[scope=col]")];
  const header = headings.map(boxOf);
  const add = (className: string, text = ""): HTMLElement =>
    layer.appendChild(Object.assign(document.createElement("div"), { className, textContent: text }));

  const bottom = Math.max(...[...host.querySelectorAll("tr")].map(boxOf).map(({ y, height }) => y + height));

  for (const pointer of pointers) {
    const frames = joined(elementsOf(pointer, host, state).map(boxOf));
    for (const frame of pointer.kind === "entry" ? frames : []) {
      const element = add("outline");
      element.dataset["pointed"] = "entry";
      put(element, frame);
    }
    const target = [...frames].sort((a, b) => b.height - a.height)[0];
    if (!pointer.label || target === undefined) continue;
    const label = add("pointer-label", pointer.label);
    const ofColumn = pointer.kind === "entry" && pointer.server === undefined;
    let box: Placed = place(boxOf(label), target, ofColumn ? Math.PI / 2 : 0, [...taken, ...header], room, 3);
    const { y } = centerOf(box);
    const isAstray =
      pointer.kind === "server" ? y < target.y || y > target.y + target.height : sideOf(box, target) === undefined;
    if (box.covers || isAstray) {
      // A line to a distant target would cross other cells, so the label names its target instead. Above the first row it
      // takes the place of the column headings, and otherwise it goes below the table.
      const key = state.algorithm === undefined ? "ui.stage.entry" : "ui.stage.slot";
      const entry = pointer.kind === "entry" ? words.t(key, pointer) : undefined;
      const rename = (name: string): void => {
        label.textContent = words.t("ui.stage.labelOf", { name, label: pointer.label });
      };
      rename(entry ?? "");
      box = place(boxOf(label), { ...target, y: target.y + 2 }, -Math.PI / 2, taken, room, 3);
      if (entry === undefined || box.covers || box.y > target.y || staging.sharedEnd !== undefined) {
        rename([pointer.server, entry].filter(Boolean).join(" "));
        const x = ofColumn ? target.x : (header[0]?.x ?? 0);
        box = place(boxOf(label), { ...target, x, y: bottom - 4, height: 1 }, Math.PI / 2, [...taken, ...header], room);
      }
    }
    for (const other of [legend, ...headings]) if (depth(box, boxOf(other)) > 1) other.classList.add("yields");
    put(label, box);
    const side = sideOf(box, target);
    if (side !== undefined) label.dataset["tip"] = side;
    label.style.setProperty("--tip", `${centerOf(target).x - box.x}px`);
    taken.push(box);
  }
}

/** elementsOf finds the cells of an entry. For a server it finds the end of the row, where there's usually room. */
function elementsOf(
  pointer: Extract<Pointer, { kind: "entry" | "server" }>,
  host: HTMLElement,
  state: State,
): readonly Element[] {
  const rows = [...host.querySelectorAll<HTMLElement>("tr[data-row]")];
  const own = rows.filter((row) => (pointer.server ?? row.dataset["row"]) === row.dataset["row"]);
  const cells = own.flatMap((row) => [...row.querySelectorAll<HTMLElement>("th, td[data-index]")]);
  if (pointer.kind === "server") return cells.slice(-1);
  const term = termOf(pointer, state);
  return cells.filter(({ dataset, classList }) => {
    const index = Number(dataset["index"]);
    if (classList.contains("snapshot")) return index >= pointer.index;
    // In Multi-Paxos, copies of one value can have different ballots.
    const isCopy =
      state.algorithm === undefined
        ? term === undefined || Number(dataset["term"]) === term
        : dataset["type"] !== "gap";
    return index === pointer.index && (pointer.server !== undefined || isCopy || term === undefined);
  });
}

/** joined merges cells that are directly above each other. */
function joined(cells: readonly Box[]): readonly Box[] {
  const frames: Box[] = [];
  for (const cell of cells) {
    const above = frames.at(-1);
    const touches = above?.x === cell.x && above.width === cell.width && cell.y - above.y - above.height < 1;
    if (touches) frames[frames.length - 1] = { ...above, height: cell.y + cell.height - above.y };
    else frames.push(cell);
  }
  return frames;
}

/** sideOf is the side of a label that touches its target. Without a tip there, it could seem to name another cell. */
function sideOf(box: Box, target: Box): string | undefined {
  const { x, y } = centerOf(target);
  const reach = 12;
  const inColumn = box.x < x && x < box.x + box.width;
  const inRow = Math.abs(centerOf(box).y - y) <= target.height / 2;
  const gaps = {
    up: inColumn ? box.y - target.y - target.height : Number.NaN,
    down: inColumn ? target.y - box.y - box.height : Number.NaN,
    left: inRow ? box.x - target.x - target.width : Number.NaN,
    right: inRow ? target.x - box.x - box.width : Number.NaN,
  };
  return Object.entries(gaps).find(([, gap]) => Math.abs(gap) <= reach)?.[0];
}

function put({ style }: HTMLElement, { x, y, width, height }: Box): void {
  Object.assign(style, { left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` });
}
