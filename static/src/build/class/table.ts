// A class's results, and the same CSV as `playground build check -students -format csv` prints.

import type { Translator } from "../../words/i18n";
import type { Answer } from "../engine/service";
import { headline } from "../story";
import type { Item } from "./files";
import type { Entry, Work } from "./roster";
import { limits } from "./submissions";

/** `failure` is the checker's answer for code that it couldn't run. */
export type Result = Omit<Work, "obstacle"> & {
  readonly code?: string | undefined;
  obstacle?: string | undefined;
  grade?: Answer;
  failure?: Answer;
};

/** A student. `results` has one item for each possible solution, or one that says why there is none. */
export type Row = Pick<Entry, "name" | "id" | "files"> & {
  readonly results: readonly [Result, ...Result[]];
  /** The teacher's choice. */
  chosen?: Result;
  /** The row that the teacher has divided, because its files are from different students. */
  readonly splitFrom?: Row;
};

export function rowsOf(entries: readonly Entry[], items: readonly Item[]): Row[] {
  // The members of a group share their results.
  const known = new Map<Work, Result>();
  const resultOf = (work: Work): Result => {
    const code = work.obstacle && work.obstacle !== "pasted" ? undefined : items[work.index]?.text;
    const result = known.get(work) ?? { ...work, code };
    known.set(work, result);
    return result;
  };
  return entries.map((entry) => {
    const {
      name,
      id,
      files,
      candidates: [first = entry, ...others],
    } = entry;
    return { name, id, files, results: [resultOf(first), ...others.map(resultOf)] };
  });
}

/** The result that sets the grade. See countedWork in cmd/playground/build_class.go. */
export function counted({ results, chosen }: Row): Result {
  // An unknown grade must not turn into another file's zero.
  const score = ({ grade }: Result): number => grade?.passed ?? 0.5;
  const competes = ({ setAside, code, obstacle }: Result): boolean =>
    !setAside && code !== undefined && obstacle !== "pasted";
  return chosen ?? results.reduce((best, one) => (competes(one) && score(one) > score(best) ? one : best));
}

/** Gives each of a row's possible solutions its own row, or undoes that. */
export function regrouped(rows: readonly Row[], row: Row): Row[] {
  const { splitFrom, results } = row;
  if (splitFrom) return rows.flatMap((one) => (one === row ? splitFrom : one.splitFrom === splitFrom ? [] : one));
  const parts = results.map(
    (one): Row => ({ name: shortPath(one.path), id: "", files: [one.path], results: [one], splitFrom: row }),
  );
  return rows.flatMap((one) => (one === row ? parts : one));
}

/** The archive's name is the same in every row. */
export const shortPath = (path: string): string => oneLine(path.replace(/^[^/]*\.zip\//i, ""));

export const isStudent = ({ results }: Row): boolean => results[0].obstacle !== "unassigned";

export const isDone = ({ results }: Row): boolean => !results.some(isPending);

export function isPending({ obstacle, grade, failure }: Result): boolean {
  return (obstacle ?? grade ?? failure) === undefined;
}

export function problemOf({ obstacle, about, grade, failure }: Result, words: Translator): string {
  if (obstacle)
    return oneLine(words.first([`build.check.${obstacle}`], { n: limits.nestedFiles, about }) ?? obstacle, 500);
  const { problem } = grade ?? failure ?? {};
  if (problem === undefined) return "";
  const [{ line }, text] = [problem, headline(problem, words)];
  return oneLine(line ? words.t("build.atLine", { line, text }) : text, 500);
}

/** Next to "Stage passed: 3", a problem without its stage reads as a fault in stage 3. */
export function problemInStage(result: Result, words: Translator): string {
  const [problem, passed] = [problemOf(result, words), result.grade?.passed];
  return problem && passed ? words.t("build.class.fails", { next: passed + 1, problem }) : problem;
}

export function progressOf(students: readonly Row[], { t }: Translator): string {
  const done = students.filter(isDone);
  const ungraded = done.map(counted).filter(({ grade }) => grade === undefined).length;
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

/** What needs a second look: our own code, and another file that got further. See noteOf in cmd/playground/build_class.go. */
function noteOf(row: Row, { t }: Translator): string {
  const graded = counted(row);
  const { ourStage } = graded;
  const notes = ourStage ? [t("build.class.ours", { stage: ourStage })] : [];
  for (const { path, grade } of row.results)
    if (grade?.passed !== undefined && grade.passed > (graded.grade?.passed ?? 0))
      notes.push(t("build.class.further", { path, stage: grade.passed }));
  return notes.join("; ");
}

export function csv(rows: readonly Row[], words: Translator): string {
  const header = ["name", "id", "file", "last stage passed", "problem", "not graded", "note"];
  const cells = rows.map((row) => {
    const result = counted(row);
    const others = row.results.filter((one) => one !== result).map(({ path }) => path);
    return [
      row.name,
      row.id,
      result.path,
      String(result.grade?.passed ?? ""),
      problemOf(result, words),
      others.join("; "),
      noteOf(row, words),
    ];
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
