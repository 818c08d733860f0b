// A class's results, and the same CSV as `playground build check -students -format csv` prints.

import type { Translator } from "../../words/i18n";
import type { Answer } from "../engine/service";
import { headline } from "../story";
import type { Entry } from "./roster";
import { limits } from "./submissions";

/** `failure` is the checker's answer for code that it couldn't run. */
export type Row = Omit<Entry, "obstacle"> & {
  readonly code?: string | undefined;
  obstacle?: string | undefined;
  grade?: Answer;
  failure?: Answer;
};

export function isPending({ obstacle, grade, failure }: Row): boolean {
  return (obstacle ?? grade ?? failure) === undefined;
}

export function problemOf({ obstacle, about, grade, failure }: Row, words: Translator): string {
  if (obstacle)
    return oneLine(words.first([`build.check.${obstacle}`], { n: limits.nestedFiles, about }) ?? obstacle, 500);
  const { problem } = grade ?? failure ?? {};
  if (problem === undefined) return "";
  const [{ line }, text] = [problem, headline(problem, words)];
  return oneLine(line ? words.t("build.atLine", { line, text }) : text, 500);
}

/** Next to "Stage passed: 3", a problem without its stage reads as a fault in stage 3. */
export function problemInStage(row: Row, words: Translator): string {
  const [problem, passed] = [problemOf(row, words), row.grade?.passed];
  return problem && passed ? words.t("build.class.fails", { next: passed + 1, problem }) : problem;
}

export function progressOf(students: readonly Row[], { t }: Translator): string {
  const done = students.filter((row) => !isPending(row));
  const ungraded = done.filter(({ grade }) => grade === undefined).length;
  const counts = { done: done.length, n: students.length, ungraded };
  return ungraded > 0 ? t("build.class.progress.ungraded", counts) : t("build.class.progress", counts);
}

/** See Line in internal/text/usertext. */
export function oneLine(text: string, most = 1000): string {
  const plain = text
    .replace(/[\t\n]/g, " ")
    .replace(/[\p{Cc}\p{Zl}\p{Zp}\ufffd\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu, "");
  return [...plain.trim()].slice(0, most).join("").trim();
}

export function csv(rows: readonly Row[], words: Translator): string {
  const header = ["name", "id", "file", "last stage passed", "problem", "not graded"];
  const cells = rows.map((row) => {
    const { name, id, path, grade, versions } = row;
    return [name, id, path, String(grade?.passed ?? ""), problemOf(row, words), versions.join("; ")];
  });
  const lines = [header, ...cells].map((row) => `${row.map(cell).join()}\r\n`);
  // The byte-order mark tells Excel that the file is UTF-8.
  return `\ufeff${lines.join("")}`;
}

/** What a spreadsheet could run as a formula. See internal/text/spreadsheet. */
const formula = /(^|[,;|"'])([\p{Z}\p{Cf}]*)([=+\-@\u2212\uff1d\uff0b\uff0d\uff20\ufe66\ufe62\ufe63\ufe6b])/gu;

function cell(text: string): string {
  const safe = oneLine(text).replace(formula, "$1$2'$3");
  return /[",]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}
