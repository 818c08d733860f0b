// A browser of late 2021, the oldest that is supported, made of the newest: style sheets reach it with all that it would not
// know under names that nobody knows, and popovers and dialogs are taken from it.

import assert from "node:assert/strict";
import css from "@eslint/css";
import { Linter } from "eslint";
import type { BrowserContext } from "playwright-core";
import { had, OLDEST } from "../../eslint.config.js";

/** age has the pages that a context opens from now on see an older browser. */
export async function age(context: BrowserContext): Promise<void> {
  await context.addInitScript(forget);
  await context.route(/\.css$/, async (route) => {
    const response = await route.fetch();
    const sheet = await response.text();
    if (!read.has(sheet)) read.set(sheet, older(sheet));
    const first = /\/(app|playground|player|trace|build)\.css$/.test(route.request().url()) ? PLAIN : "";
    await route.fulfill({ response, body: `${first}${read.get(sheet)}` });
  });
}

/** Sheets as they came, and as they are read: that takes a second. */
const read = new Map<string, string>();

/** An older browser has no style of its own for what has the attribute popover. */
const PLAIN = ":where([popover]){all:unset;display:block}";

/** older gives a sheet as an older browser reads it: what the linter finds too new has a name that nobody knows. */
function older(sheet: string): string {
  // Functions and units may stand deep within a value, where it doesn't look.
  const words = [...new Set(sheet.match(/[\w-]+(?=\()|(?<=\d)[a-z]+\b/g))];
  const newer = new Set(tooNew(words.map((word) => `a{all:${word}(--a) 1${word}}`).join("\n")).map(({ line }) => words[line - 1]));
  const renamed = sheet.replace(/[\w-]+(?=\()|(?<=\d)[a-z]+\b/g, (word) => (newer.has(word) ? `unknown-${word}` : word));
  // What is asked for is what only newer ones have.
  const lines = renamed.replace(/@supports (not )?[^{]*/g, (_, not?: string) => (not === undefined ? "@media not all" : "@media all")).split("\n");
  for (const { line, column } of tooNew(lines.join("\n")).reverse()) {
    const text = lines[line - 1] ?? "";
    lines[line - 1] = text.slice(0, column - 1) + text.slice(column - 1).replace(/[a-z]/, "unknown-$&");
  }
  return lines.join("\n");
}

function tooNew(sheet: string): Linter.LintMessage[] {
  const rule = { available: OLDEST, allowProperties: had.properties, allowPropertyValues: had.propertyValues };
  const found = new Linter({ configType: "flat" }).verify(sheet, { files: ["*.css"], language: "css/css", plugins: { css }, rules: { "css/use-baseline": ["error", rule] } }, "sheet.css");
  assert.deepEqual(found.filter(({ fatal }) => fatal), []);
  return found;
}

/** forget runs in a page before its scripts. */
export function forget(): void {
  for (const list of [Array, String]) Reflect.deleteProperty(list.prototype, "at");
  for (const name of ["findLast", "findLastIndex"]) Reflect.deleteProperty(Array.prototype, name);
  Reflect.deleteProperty(Object, "hasOwn");
  Reflect.deleteProperty(HTMLFormElement.prototype, "requestSubmit");
  Reflect.deleteProperty(window, "structuredClone");
  for (const name of ["popover", "showPopover", "hidePopover", "togglePopover"]) Reflect.deleteProperty(HTMLElement.prototype, name);
  for (const name of ["open", "returnValue", "show", "showModal", "close", "requestClose"]) Reflect.deleteProperty(HTMLDialogElement.prototype, name);
  Reflect.deleteProperty(window, "HTMLDialogElement");
}
