// The page of a class leads to the course by way of the class, which comes along. The server writes the header's links so; those
// of a lesson's guide, and of its text, know of no class.

import { address, here } from "../wire/address";

/** within is where a link to the course leads from the page of a class; undefined for any other link. */
export function within(link: string, page: string): string | undefined {
  if (!/^\/lessons(\/|$)/.test(link)) return undefined;
  return `${page.split("/").slice(0, 3).join("/")}${link}`;
}

/** keepWithin leads there whatever link of the page is followed while the class is on. */
export function keepWithin(isOn: () => boolean): void {
  const follow = ({ target }: Event): void => {
    const link = target instanceof Element ? target.closest("a") : null;
    if (link === null || link.origin !== location.origin || !isOn()) return;
    const top = address("");
    if (!link.pathname.startsWith(`${top}/`)) return; // another program of the same host
    const to = within(link.pathname.slice(top.length), here());
    if (to !== undefined) link.pathname = address(to);
  };
  // Before a browser follows a link, opens it elsewhere or copies its address.
  for (const kind of ["click", "auxclick", "contextmenu"]) document.addEventListener(kind, follow, { capture: true });
}

/** During a class, the logo leads to it, and the header's other links open new tabs. This undoes both. */
export function releaseHeader(): void {
  document.querySelector("header.bar .home")?.setAttribute("href", address("/"));
  for (const link of document.querySelectorAll("header.bar a[target]")) link.removeAttribute("target");
}
