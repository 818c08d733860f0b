// Large type, for a projector: chosen like the theme, and kept in this browser. What makes it large is a style of its own.

import { here } from "../wire/address";
import { recall, remember } from "./storage";

const place = "type";

/** Large text can hide the site's header, so it outlasts a page only where the class's bar can turn it off. */
function hasButton(): boolean {
  return here().startsWith("/teach/");
}

export function isLarge(): boolean {
  return document.documentElement.dataset["type"] === "large";
}

/**
 * Large text is laid out for a window of 1280 by 720 pixels. This is how much larger the window is, so that a wall shows the
 * same at every resolution. A laptop's window can be a little lower. large.css has this as `--screen`.
 */
export function screenScale(): number {
  return Math.min(Math.max(1, innerWidth / 1280), Math.max(innerWidth < 1024 ? 1 : 0.85, innerHeight / 720));
}

/** The zoom at which the smallest text of the ring and the table is 2.5% of a screen's height, or 0 without large text. */
export function pictureZoom(): number {
  return isLarge() ? 1.5 * screenScale() : 0;
}

function showScale(): void {
  document.documentElement.style.setProperty("--screen", String(screenScale()));
}

/** showLarge shows the page in large type, or no more, and remembers it. */
export function showLarge(on: boolean): void {
  const { dataset } = document.documentElement;
  if (on) dataset["type"] = "large";
  else delete dataset["type"];
  if (on) {
    fetchStyle();
    showScale();
    addEventListener("resize", showScale);
  }
  if (hasButton()) remember(place, on ? "large" : "");
}

/** showKept shows it where it was chosen before. */
export function showKept(): void {
  if (hasButton() && recall(place) === "large") showLarge(true);
}

/** The style lies beside the page's own. */
function fetchStyle(): void {
  const own = document.querySelector<HTMLLinkElement>('link[rel=stylesheet]');
  if (own === null || document.querySelector("#large") !== null) return;
  const link = document.createElement("link");
  link.id = "large";
  link.rel = "stylesheet";
  link.href = own.href.replace(/[^/]+$/, "large.css");
  document.head.append(link);
}
