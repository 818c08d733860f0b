// The teachers' page: it keeps the embed code and the lines for lesson.yaml in step with the form.

import { copy } from "../browser/clipboard";
import { showReachWarning } from "../views/share/reach";
import { snippet } from "../views/share/snippets";
import { address } from "../wire/address";
import { publicUrl } from "../wire/public-url";
import type { Translator } from "../words/i18n";
import { bankVersion, pageLanguage, randomSeed } from "./api";

const embedHeight = 640;

export function connectTeaching(main: HTMLElement, { t }: Translator): void {
  const [printForm, form] = main.querySelectorAll("form");
  if (printForm === undefined || form === undefined) return;
  const reseed = (): void => printForm.querySelector("[name=seed]")?.setAttribute("value", String(randomSeed()));
  reseed();
  addEventListener("pageshow", reseed);

  showReachWarning();
  showCode(form);
  form.addEventListener("input", () => showCode(form));
  form.addEventListener("submit", (event) => event.preventDefault());
  for (const row of form.querySelectorAll(".copy")) {
    const [field, status] = [row.querySelector("textarea"), row.querySelector("[role=status]")];
    row.querySelector("button")?.addEventListener("click", () => {
      if (field === null || status === null || !form.reportValidity()) return;
      void copy(field.value, field).then((isCopied) => {
        status.textContent = isCopied ? t("ui.practice.teaching.copied") : "";
      });
    });
  }
}

function showCode(form: HTMLFormElement): void {
  const data = new FormData(form);
  const [kind, level, seed] = ["kind", "level", "seed"].map((name) => String(data.get(name)));
  const settings = { level: level ?? "", ...(seed ? { seed } : {}) };
  const option = form.querySelector<HTMLElement>("option:checked");
  const title = option?.textContent ?? "";
  const options = { ...settings, ...(seed ? { version: String(bankVersion) } : {}), lang: pageLanguage() };
  const origin = publicUrl();
  const lines = Object.entries(settings).map(([name, value]) => `    ${name}: ${value}`);
  const texts: Record<string, string> = {
    html: snippet("html", { origin, path: `/embed/practice/${kind}`, options, title, height: embedHeight }),
    yaml: ["exercises:", `  - kind: ${seed ? option?.dataset["newest"] : kind}`, ...lines].join("\n"),
  };
  for (const field of form.querySelectorAll("textarea")) field.value = texts[field.name] ?? "";
  for (const status of form.querySelectorAll("[role=status]")) status.textContent = "";
  form.querySelector("a")?.setAttribute("href", address(`/practice/${kind}?${new URLSearchParams(options)}`));
}
