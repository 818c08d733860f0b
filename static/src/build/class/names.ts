// What the name of a file or folder says about whose it is.

export type Person = { readonly name: string; readonly id: string };

/** How a course platform marks a student's files. They all have the same key, and later attempts have higher numbers. */
export type Mark = Person & { readonly key: string; readonly attempt: number; readonly isWeak?: boolean };

export function markOf(label: string, isFolder: boolean): Mark | undefined {
  return moodle(label) ?? blackboard(label) ?? brightspace(label) ?? gradescope(label) ?? canvas(label, isFolder);
}

function moodle(label: string): Mark | undefined {
  const [key, name = "", id = ""] = /^(.+?)(?:_(\d+))?_assignsubmission_/.exec(label) ?? [];
  return key ? { key, name, id, attempt: 0 } : undefined;
}

/** The word before the date is "attempt" in the course's language. */
function blackboard(label: string): Mark | undefined {
  const [, key, id = "", date = ""] = /^(.+?_([^_]+)_[^_\d]+)_(\d{4}(?:-\d\d){5})(?:_|\.txt$|$)/.exec(label) ?? [];
  return key ? { key, name: id, id, attempt: Number(date.replace(/-/g, "")) } : undefined;
}

function brightspace(label: string): Mark | undefined {
  const [, id, name = "", date = ""] = /^(\d+)-\d+ - (.+?) ?- ([^-]*\b20\d\d\b.*?)(?: - |$)/.exec(label) ?? [];
  return id ? { key: `${id} ${name}`, name, id, attempt: timeOf(date) } : undefined;
}

const months = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

/** Reads "Dec 7, 2026 915 PM" or "7 December 2026 21_15". Returns 0 for a date in another form. */
function timeOf(date: string): number {
  const month = months.findIndex((one) => date.toLowerCase().includes(one));
  const [, day, year, hour, minute, half] = /(\d+)\D+(\d{4})\D+(\d\d?)\D?(\d\d)\s*([ap])?/i.exec(date) ?? [];
  if (month < 0 || day === undefined) return 0;
  const hours = half ? (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0) : Number(hour);
  return Date.UTC(Number(year), month, Number(day), hours, Number(minute));
}

function gradescope(label: string): Mark | undefined {
  return /^submission_\d{3,}$/.test(label) ? { key: label, name: label, id: "", attempt: 0 } : undefined;
}

/** Canvas numbers its uploads. The mark is weak, because people's own names for files can look the same. */
function canvas(name: string, isFolder: boolean): Mark | undefined {
  // Canvas makes no folders, so only an opened archive counts. A file needs no extension.
  const label = isFolder ? name : `${name}.`;
  const [, student, id = "", upload = 0] =
    /^(?:LATE_)?(anon)_([a-z\d]+)_(?:(\d+)_|text\.|link\.)/i.exec(label) ??
    /^([^_]*)_(?:LATE_)?(\d+)_(?:(\d+)_.*\.|text\.|link\.)/i.exec(label) ??
    [];
  if (student === undefined) return undefined;
  return { key: `${student} ${id}`, name: student, id, attempt: Number(upload), isWeak: true };
}

/** Blackboard adds a receipt to each attempt, whose first line has the student's name. */
export function personOnReceipt(label: string, text = ""): Person | undefined {
  const [, name, id = ""] = /^[^:：\n]+[:：] ?(.+?) ?[(（]([^()\n]+)[)）]\s*\n/.exec(text.slice(0, 300)) ?? [];
  return name && /\d{4}(-\d\d){5}\.txt$/.test(label) && label.includes(`_${id}_`) ? { name, id } : undefined;
}

/** Reads the students of each folder from Gradescope's metadata. Most of that file is test output, so it isn't parsed whole. */
export function submitters(yaml: string): Map<string, Person[]> {
  const found = new Map<string, Person[]>();
  for (const block of yaml.split(/\n(?=[^\s#-])/)) {
    const [, , list] = /\n( +):?submitters:.*((?:\n\1[ -].*)+)/.exec(block) ?? [];
    const people = list?.split(/\n +- /).slice(1) ?? [];
    if (people.length > 0)
      found.set(
        unquoted(block.slice(0, block.indexOf(":"))),
        people.map((one) => ({ name: field(one, "name"), id: field(one, "sid") || field(one, "email") })),
      );
  }
  return found;
}

function field(yaml: string, name: string): string {
  return unquoted(new RegExp(`^ *:?${name}:(.*)`, "m").exec(yaml)?.[1]?.trim() ?? "");
}

function unquoted(value: string): string {
  if (value.startsWith("'")) return value.slice(1, -1).replace(/''/g, "'");
  if (!value.startsWith('"')) return value === "null" ? "" : value;
  return value
    .slice(1, -1)
    .replace(/\\(x[\dA-Fa-f]{2}|u[\dA-Fa-f]{4}|U000[\dA-Fa-f]{5}|.)/g, (_, code: string) =>
      code.length > 1 ? String.fromCodePoint(Number.parseInt(code.slice(1), 16)) : code,
    );
}

/** The words with which people name their work and its parts, rather than themselves. */
const workWords =
  `raft playground src source lib dist build vendor test spec doc image img screenshot asset script code js
  main master index repo project work homework hw lab assignment submission resubmission attachment feedback file solution
  starter template example report readme note old new final draft fixed latest backup copy v version attempt try stage part
  作业 实验 实验报告 报告 代码 源码 源代码 附件 文档 截图 副本 最终版 新建文件夹`
    .split(/\s+/)
    .join("|");
const workWord = new RegExp(
  `(^|[ ._-])((${workWords})+(s|\\(s\\))?([ _-]?\\d\\d?| ?\\(\\d+\\))?|20\\d\\d-\\d\\d-\\d\\d([ T_.:-]\\d\\d){0,3})(?=$|[ ._-])`,
  "gi",
);

const trimmed = (text: string): string => text.replace(/^[ ._+-]+|[ ._+-]+$/g, "");

/** The part of a name, without its extension, that may be a person's. */
export function personalPart(stem: string): string {
  return stem.startsWith(".") ? "" : trimmed(stem.replace(workWord, ""));
}

/** Splits a name such as "2026001-Ann" or "Lee, Ann(al1)". */
export function personIn(stem: string): Person {
  const part = personalPart(stem);
  const [found, inBrackets, id = inBrackets] = /\(([\w.@-]{3,})\)$|((?:\b[a-z]{1,2})?\d{5,})/i.exec(part) ?? [];
  return found && id ? { name: trimmed(part.replace(found, "")) || id, id } : { name: stem, id: "" };
}

/** Whether a folder is named like a part of a class. */
export function isSection(stem: string): boolean {
  return /(^|[ _-])(section|class|submissions|students)($|[ _\d-])|^late$|班$/i.test(stem);
}
