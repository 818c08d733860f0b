// Finds the code, and the students without any, among the files that a class handed in.
// The command has the same rules in internal/debug/buildcheck/class.go.

import { apiHeader } from "../engine/api";

const handler = /\b(function\s+on[A-Z]\w*\s*\(|(const|let|var)\s+on[A-Z]\w*\s*=)/;
const codeStart = /^\s*(\/\/|\/\*|["']use strict|(function|const|let|var|class|export)\s)/;
/** The part of a name with which a course platform marks all of one student's files. */
const studentPrefix = /^(.+_(?:assignsubmission|attempt))_|^([^_]+_(?:LATE_)?\d+)_(?:\d+_|text\.|link\.)/;

/** Some platforms accept code only as .txt, so such a file's text decides. Without a text, it counts as code. */
export function isCode(name: string, text?: string): boolean {
  if (/\.m?js(\.txt)?$/i.test(name)) return true;
  return (
    /\.txt$/i.test(name) && (text === undefined || apiHeader.test(text) || (codeStart.test(text) && handler.test(text)))
  );
}

/** A file, or a folder if its name ends with a slash. */
export type Item = { readonly name: string; readonly isCode: boolean };

type Student = { readonly name: string; readonly items: Item[] };

const hasCode = ({ items }: Student): boolean => items.some((item) => item.isCode);

/** Returns the folder, or else the first file, of each student who handed in no code. */
export function withoutCode(items: readonly Item[], folder = ""): readonly string[] {
  const { students, hasLooseCode } = studentsIn(items, folder);
  return students.flatMap((student) => {
    const inner = `${student.name}/`;
    // A folder holds a class if it is the only one, or if several of its folders have code.
    if (
      (students.length === 1 && !hasLooseCode) ||
      studentsIn(student.items, inner).students.filter(hasCode).length > 1
    )
      return withoutCode(student.items, inner);
    return hasCode(student) ? [] : [student.name];
  });
}

function studentsIn(items: readonly Item[], folder: string): { students: readonly Student[]; hasLooseCode: boolean } {
  const students = new Map<string, Student>();
  let hasLooseCode = false;
  for (const item of items) {
    const [first = "", inner] = item.name.startsWith(folder) ? item.name.slice(folder.length).split("/", 2) : [];
    const prefix = studentPrefix.exec(first);
    const key = prefix?.[1] ?? prefix?.[2] ?? first;
    if (prefix === null && inner === undefined) hasLooseCode ||= item.isCode;
    else if (students.has(key)) students.get(key)?.items.push(item);
    else students.set(key, { name: folder + first, items: [item] });
  }
  return { students: [...students.values()], hasLooseCode };
}
