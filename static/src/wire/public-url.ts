// The URLs that people print, copy and embed. A page's own requests and links use address instead, because this browser may not be
// able to reach the public URL.

import { address } from "./address";

/** Returns the URL of one of the playground's paths. Its origin is -url if the operator has set it, and otherwise this page's. */
export function publicUrl(path = ""): string {
  const base = document.documentElement.dataset["url"] ?? location.origin + address("");
  return base + path;
}

/** Gives a link from the server, or a path that includes the base path, the origin of publicUrl. */
export function withPublicOrigin(link: string): string {
  return new URL(publicUrl()).origin + link.replace(/^https?:\/\/[^/]+/, "");
}

/**
 * Returns the origin of the server's links and QR codes if it isn't that of publicUrl. Without -url, the server infers it from each
 * request's Host and X-Forwarded-Proto, which a proxy may have rewritten or dropped.
 */
export function mistakenOrigin(): string | undefined {
  const inferred = document.documentElement.dataset["origin"];
  return inferred === undefined || new URL(inferred).origin === location.origin ? undefined : inferred;
}
