// An experiment's own page and its embed: keeps the URL, the links and the embed code in step with the sliders.

import { copy } from "../browser/clipboard";
import { showReachWarning } from "../views/share/reach";
import { snippet } from "../views/share/snippets";
import { address } from "../wire/address";
import { publicUrl } from "../wire/public-url";
import { pageLanguage } from "./api";

/** Call it before pg-experiment is defined, so that the first run has the URL's values. */
export function connectPage(main: HTMLElement): void {
  // The pages of an exported site are rendered in advance, so only the script can read the URL.
  main.querySelector("pg-experiment")?.setAttribute("params", location.search);
  showReachWarning();
  showLinks(main, new URLSearchParams(location.search));
  main.addEventListener("experiment-change", (event) => {
    const url = new URL(location.href);
    const { params, hide } = (event as CustomEvent<{ params: string; hide: string }>).detail;
    new URLSearchParams(params).forEach((value, name) => {
      url.searchParams.set(name, value);
    });
    if (hide === "") url.searchParams.delete("hide");
    else url.searchParams.set("hide", hide);
    showLinks(main, url.searchParams);
    try {
      history.replaceState(history.state, "", url);
    } catch {
      // Safari limits how often a page may do this, and a held arrow key exceeds that.
    }
  });
  for (const button of main.querySelectorAll<HTMLElement>(".copy button")) {
    button.addEventListener("click", () => void copyField(button));
  }
}

function showLinks(main: HTMLElement, query: URLSearchParams): void {
  const { experiment = "", accepts = "", embedHeight } = main.dataset;
  const values: Record<string, string> = {};
  for (const name of accepts.split(" ")) {
    const value = query.get(name);
    if (value) values[name] = value;
  }
  const withValues = (path: string, more: Record<string, string> = {}): string =>
    `${path}?${new URLSearchParams({ ...values, ...more })}`.replace(/\?$/, "");
  const page = `/experiments/${experiment}`;
  const lang = pageLanguage();
  for (const link of document.querySelectorAll<HTMLAnchorElement>(".bar a[hreflang]")) {
    link.setAttribute("href", withValues("", { lang: link.hreflang.slice(0, 2) }));
  }
  main.querySelector("a.full-page")?.setAttribute("href", withValues(address(page), { lang }));
  const title = main.querySelector("h1")?.textContent ?? "";
  const embedded = {
    origin: publicUrl(),
    path: `/embed${page}`,
    options: { ...values, lang },
    title,
    height: Number(embedHeight),
  };
  const texts: Record<string, string> = { link: withValues(publicUrl(page)), embed: snippet("html", embedded) };
  for (const field of main.querySelectorAll<HTMLInputElement>(".copy input")) field.value = texts[field.name] ?? "";
  for (const status of main.querySelectorAll(".copy [role=status]")) status.textContent = "";
}

async function copyField(button: HTMLElement): Promise<void> {
  const row = button.closest(".copy");
  const [field, status] = [row?.querySelector("input"), row?.querySelector<HTMLElement>("[role=status]")];
  if (!field || !status) return;
  status.textContent = status.dataset[(await copy(field.value, field)) ? "copied" : "selected"] ?? "";
}
