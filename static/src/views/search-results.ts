// A search result links to its section. A browser that knows text fragments can go on to the paragraph that the result
// quotes: it opens the <details> around it, scrolls there and highlights it.

/** Other pages choose what to show with :target, which a text fragment would override. */
const prose = /\/(lessons\/[^#]+#|intro|teaching|systems)/;

export function linkToParagraphs(): void {
  if (!("fragmentDirective" in document)) return;
  for (const link of document.querySelectorAll<HTMLAnchorElement>(".found li a")) {
    const href = link.getAttribute("href") ?? "";
    const quote = link.nextElementSibling?.textContent?.trim() ?? "";
    if (quote === "" || !prose.test(href) || href.endsWith("#summary")) continue;
    const text = encodeURIComponent(quote).replace(/-/g, "%2D");
    link.setAttribute("href", `${href}${href.includes("#") ? "" : "#"}:~:text=${text}`);
  }
}
