// Corrects the links that the server has rendered into a page, if it was wrong about the page's origin.

import { mistakenOrigin, withOwnOrigin } from "../wire/origin";
import { reachWarning } from "./share/reach";

export function correctRenderedLinks(): void {
  if (mistakenOrigin() === undefined) return;
  for (const field of document.querySelectorAll<HTMLInputElement>("input[readonly]")) {
    field.defaultValue = withOwnOrigin(field.defaultValue);
  }
  for (const link of document.querySelectorAll<HTMLAnchorElement>("a[href^=http]")) {
    link.href = withOwnOrigin(link.href);
  }
  for (const file of document.querySelectorAll<HTMLAnchorElement>('a[href^="data:text/plain"]')) {
    file.href = file.href.replace(/;base64,(.*)/, (_, content) => `;base64,${btoa(withOwnOrigin(atob(content)))}`);
  }
  if (reachWarning(location.href) !== "ui.share.reach.computer") document.getElementById("local-link")?.remove();
  // Only the server can draw a QR code.
  document.getElementById("mistaken-qr")?.removeAttribute("hidden");
}
