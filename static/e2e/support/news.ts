// What no page of this run has shown before. Two elements are alike if they are of one kind, in one state, of one colour
// and size of text, and stand within the same kinds and colours: whatever the numbers and words in them, axe finds the same.

import { createHash } from "node:crypto";
import { appendFile, mkdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import type { JSHandle, Page } from "playwright-core";

/** One file for a run of the tests, which lies beside their bundles: tests that run side by side share it. */
const seen = join(dirname(fileURLToPath(import.meta.url)), "seen", "elements");

export type News = {
  /** The elements within which something is new: it is judged with what is beside it. */
  readonly around: JSHandle<readonly Element[]>;
  readonly elements: boolean;
  /** Whether the page as a whole is: how its parts follow each other. */
  readonly whole: boolean;
};

/** isNewKind tells whether a page has a part in sight that no test has left there before, such as a dialog or a menu that is open. */
export async function isNewKind(page: Page): Promise<boolean> {
  const parts = await page.evaluate(() => {
    const all = [...document.querySelectorAll("*")].filter((element) => element.localName.includes("-") || element.matches("dialog[open], [popover]:popover-open, section, form"));
    return all.filter((element) => element.checkVisibility()).map(({ localName, id, classList }) => [localName, id, ...classList].join("."));
  });
  const name = await nameOf(page);
  return areNew([...new Set(parts)].map((part) => `part: ${name} ${part}`));
}

/** isNewPage tells whether no test has been at such a page before, in any language or window. */
export async function isNewPage(page: Page): Promise<boolean> {
  const name = await page.evaluate(() => `${location.pathname.replace(document.documentElement.dataset["base"] ?? "", "").split("/")[1]} ${document.body.className}`);
  return areNew([`page: ${name}`]);
}

/** nameOf is what a page's looks depend on. In a narrow window, each panel has its own layout. In a wide one, it's one more part. */
async function nameOf(page: Page): Promise<string> {
  return page.evaluate(() => {
    const { dataset } = document.documentElement;
    return [innerWidth < 1024 ? dataset["panel"] : "panel" in dataset, document.body.className, innerWidth < 700].join(" ");
  });
}

/** areNew tells whether there are names among these that nobody has asked for yet. */
async function areNew(names: readonly string[]): Promise<boolean> {
  const known = new Set((await readFile(seen, "utf8").catch(() => "")).split("\n"));
  const fresh = names.filter((name) => !known.has(name));
  await mkdir(dirname(seen), { recursive: true });
  await appendFile(seen, fresh.map((name) => `${name}\n`).join(""));
  return fresh.length > 0;
}

/** news gives what is new on a page, and remembers it. */
export async function news(page: Page): Promise<News> {
  const shown = await page.evaluateHandle(look);
  const { kinds: looks, outline } = await shown.evaluate(({ kinds, outline }) => ({ kinds, outline }));
  await mkdir(dirname(seen), { recursive: true });
  const known = new Set((await readFile(seen, "utf8").catch(() => "")).split("\n"));
  const digest = (text: string): string => createHash("sha256").update(text).digest("base64").slice(0, 12);
  const contexts: string[] = [];
  const names: string[] = [];
  const fresh: number[] = [];
  for (const [i, { within, kind, data }] of looks.entries()) {
    contexts.push(digest(`${contexts[within] ?? ""}>${kind}`));
    const name = digest(`${contexts[i]} ${data}`);
    names.push(name);
    if (known.has(name)) continue;
    known.add(name);
    fresh.push(i);
  }
  const parts = digest(outline);
  const whole = !known.has(parts);
  const noted = [...fresh.map((i) => names[i]), ...(whole ? [parts] : [])];
  if (noted.length > 0) await appendFile(seen, noted.map((name) => `${name}\n`).join(""));
  const around = await shown.evaluateHandle(({ elements }, indices) => [...new Set(indices.flatMap((i) => elements[i]?.parentElement ?? elements[i] ?? []))], fresh);
  await shown.dispose();
  return { around, elements: fresh.length > 0, whole };
}

/** Data attributes reach the elements within only through their styles, which are part of their own kind. */
type Look = { readonly within: number; readonly kind: string; readonly data: string };

/**
 * look lists the elements that are to be seen, each after the one that it stands in, and what a page is divided by: landmarks, headings,
 * frames, each with its name, what stands in no landmark, and ids that are there twice. It runs in the page.
 */
function look(): { readonly elements: readonly Element[]; readonly kinds: readonly Look[]; readonly outline: string } {
  const elements: Element[] = [];
  const kinds: Look[] = [];
  const walk = (element: Element, within: number): void => {
    if (!element.checkVisibility()) return;
    // A drawing without a word, hidden from those who hear the page, can only be wrong where it can have the focus.
    if (element instanceof SVGElement && element.parentElement?.closest("[aria-hidden=true]") && element.textContent?.trim() === "" && !element.matches("a, [tabindex]")) {
      for (const child of element.children) walk(child, within);
      return;
    }
    const states = [...element.attributes].flatMap(({ name, value }) => {
      if (["class", "role", "type", "popover", "open", "hidden", "tabindex"].includes(name)) return [`${name}=${value}`];
      // Of what says something in words, that it does; of what has a state, which.
      if (/^aria-(label|labelledby|describedby|valuetext|valuenow|valuemin|valuemax|controls|owns|activedescendant)$/.test(name) || name === "title") return [name];
      if (name.startsWith("aria-")) return [`${name}=${value}`];
      return [];
    });
    const { color, backgroundColor, backgroundImage, opacity, fontSize, fontWeight } = getComputedStyle(element);
    const { width, height } = element.getBoundingClientRect();
    const empty = element.childElementCount === 0 && element.textContent?.trim() === "";
    const kind = [element.localName, ...states.sort(), empty, color, backgroundColor, backgroundImage, opacity, fontSize, fontWeight, width < 24, height < 24].join();
    const place = elements.push(element) - 1;
    // A new element is checked with its parent, so the data of the root and the body would have the whole page checked again.
    const data = element.matches("html, body") ? [] : Object.entries((element as HTMLElement).dataset).filter(([, value = ""]) => /^[a-z]+$/i.test(value));
    const screen = within < 0 ? [innerWidth < 700, innerWidth < 1024, matchMedia("(forced-colors: active)").matches] : [];
    kinds.push({ within, kind: [kind, ...screen].join(), data: data.sort().join() });
    for (const child of element.children) walk(child, place);
  };
  walk(document.documentElement, -1);
  const roles = ["banner", "complementary", "contentinfo", "form", "main", "navigation", "region", "search"].map((role) => `[role=${role}]`).join();
  const landmarks = `header, footer, main, nav, aside, section, form, search, ${roles}`;
  const divides = `${landmarks}, h1, h2, h3, h4, h5, h6, [role=heading], iframe, [accesskey]`;
  const dividing = elements.filter((element) => element.matches(divides) || element.closest(landmarks) === null);
  const named = (element: Element): string => {
    const by = element.getAttribute("aria-labelledby")?.split(" ").map((id) => document.getElementById(id)?.textContent ?? "");
    return by?.join(" ") ?? element.getAttribute("aria-label") ?? element.getAttribute("title") ?? "";
  };
  const ids = [...document.querySelectorAll("[id]")].map(({ id }) => id);
  const parts = dividing.map((element) => [element.localName, element.getAttribute("role"), element.ariaLevel, element.getAttribute("accesskey"), named(element)].join());
  return { elements, kinds, outline: [location.pathname.replace(document.documentElement.dataset["base"] ?? "", "").split("/")[1], ...parts, "twice", ...ids.filter((id, i) => ids.indexOf(id) !== i)].join("\n") };
}
