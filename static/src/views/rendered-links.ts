// Corrects the links that the server has rendered into a page, if it was wrong about the page's origin.

import { mistakenOrigin, publicUrl, withPublicOrigin } from "../wire/public-url";
import { reachWarning } from "./share/reach";

export function correctRenderedLinks(): void {
  const mistaken = mistakenOrigin();
  if (mistaken === undefined) return;
  const corrected = (text: string): string => text.split(`${mistaken}/`).join(withPublicOrigin("/"));
  for (const field of document.querySelectorAll<HTMLInputElement>("input[readonly]")) {
    field.defaultValue = corrected(field.defaultValue);
  }
  for (const link of document.querySelectorAll<HTMLAnchorElement>("a[href^=http]")) {
    link.href = corrected(link.href);
  }
  for (const file of document.querySelectorAll<HTMLAnchorElement>('a[href^="data:text/plain"]')) {
    file.href = file.href.replace(/;base64,(.*)/, (_, content) => `;base64,${btoa(corrected(atob(content)))}`);
  }
  const printed = document.querySelector(".qr p")?.lastChild;
  if (printed instanceof Text) printed.data = corrected(printed.data);
  if (reachWarning(publicUrl()) !== "ui.share.reach.computer") document.getElementById("local-link")?.remove();
  // Only the server can draw a QR code.
  document.getElementById("mistaken-qr")?.removeAttribute("hidden");
}
