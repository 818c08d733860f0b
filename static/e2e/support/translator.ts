// Imitations of the browsers' translators. They "translate" into capitals. No real translator runs in the tests.
//
// - Chrome replaces each text node with nested <font> elements: https://github.com/preactjs/preact/issues/948
// - Firefox empties an element, and puts back only its elements and merged text nodes: `merge` in translations-document.sys.mjs.

/** Runs in a page. */
export async function translateLike(browser: "Chrome" | "Firefox"): Promise<void> {
  // Both change the page's language at once, and its text when the translation arrives.
  document.documentElement.lang = "de";
  await new Promise((arrived) => setTimeout(arrived));
  const hasWords = (node: Node): node is Text => node instanceof Text && /[a-z]{2}/.test(node.data);
  for (const element of document.body.querySelectorAll("*")) {
    const children = [...element.childNodes];
    if (element.closest("svg, script, style, code, [translate=no]") || !children.some(hasWords)) continue;
    if (browser === "Chrome") {
      for (const node of children.filter(hasWords)) {
        const font = document.createElement("font");
        font.appendChild(document.createElement("font")).textContent = node.data.toUpperCase();
        node.replaceWith(font);
      }
      continue;
    }
    for (const node of children) node.remove();
    for (const node of children) {
      if (node instanceof Text) node.data = node.data.toUpperCase();
      if (node instanceof Text && element.lastChild instanceof Text) element.lastChild.data += node.data;
      else if (!(node instanceof Comment)) element.append(node);
    }
  }
}
