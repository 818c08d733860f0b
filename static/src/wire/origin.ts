// Without -url, the server builds links from each request's Host and X-Forwarded-Proto. A proxy may have rewritten or dropped those,
// and only the page can tell.

/** Returns the origin of the server's links if the server has inferred it, and it isn't this page's. */
export function mistakenOrigin(): string | undefined {
  const inferred = globalThis.document?.documentElement.dataset["origin"];
  return inferred === undefined || new URL(inferred).origin === location.origin ? undefined : inferred;
}

/** Corrects a link or an embed code from the server. */
export function withOwnOrigin(text: string): string {
  const mistaken = mistakenOrigin();
  return mistaken === undefined ? text : text.split(`${mistaken}/`).join(`${location.origin}/`);
}
