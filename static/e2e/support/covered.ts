import type { Page } from "playwright-core";

/** The servers of the ring that are out of view, or whose center is under another part of the page. */
export function coveredServers(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
    const ring = document.querySelector("pg-ring");
    await new Promise(requestAnimationFrame);
    await Promise.allSettled(ring?.getAnimations().map(({ finished }) => finished) ?? []);
    const servers = [...(ring?.querySelectorAll("g.server") ?? [])];
    if (servers.length === 0) return ["there is no ring"];
    return servers.flatMap((server) => {
      const { x, y, width, height } = server.getBoundingClientRect();
      const top = document.elementFromPoint(x + width / 2, y + height / 2);
      return ring?.contains(top) ? [] : `${server.getAttribute("data-server")} under ${top?.outerHTML.slice(0, 80)}`;
    });
  });
}
