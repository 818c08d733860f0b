// What each of a class's files is. The command runs these rules too: see src/build-roster.ts.

import { apiHeader, handlers, limits } from "../engine/api";

/** A file that was handed in, or a folder if its path ends with a slash. An opened archive counts as a folder. */
export type Item = {
  readonly path: string;
  /** When it was last changed, in seconds. */
  readonly time?: number;
  readonly text?: string;
  /** The end of the catalog key that says why it couldn't be read. */
  readonly obstacle?: string;
  /** Whether the command line named it, which makes it code. */
  readonly isNamed?: boolean;
};

/** The only files and folders that are skipped. Go compiles this pattern too. */
export const clutter =
  /^(\._.*|\.(git|svn|hg|jj|DS_Store|idea|vs|vscode|history|cache|venv|yarn|Trashes|localized)|node_modules|__MACOSX|Thumbs\.db|desktop\.ini)$/;

export const gradescopeMetadata = "submission_metadata.yml";

/** The most bytes that are read of a file. For 0, its name is enough. */
export function sizeLimit(path: string): number {
  if (path.endsWith(gradescopeMetadata)) return 50e6;
  return /\.([cm]?js|txt)$/i.test(path) ? 4 * limits.characters : 0;
}

/** A script is JavaScript without handlers. A closed file may hold code that we can't get at. */
export type Contents = { readonly kind: "code" | "script" | "closed" | "other"; readonly obstacle?: string };

const handler = new RegExp(`\\b(function|const|let|var)\\s+(${Object.keys(handlers).join("|")})\\b`);
const codeStart = /^\s*(\/\/|\/\*|["']use strict|(function|const|let|var|class|export)\s)/;
/** A receipt starts with a label, such as "Name:". */
const labelStart = /^[^\n=;({:：]{1,40}[:：]/;
/** A word processor or a browser saved the file in its own format, whatever the file's name says. */
const documentStart = /^\s*(\{\\rtf|%PDF-|<(!doctype|html|\?xml)\b)/i;

export function contentsOf({ path, text = "", obstacle, isNamed }: Item): Contents {
  if (path.endsWith(gradescopeMetadata)) return { kind: "other" };
  if (obstacle) return { kind: "closed", obstacle };
  const hasHeader = apiHeader.test(text);
  const hasHandlers = hasHeader || handler.test(text);
  const isScript = isNamed || /\.[cm]?js(\.txt)?$/i.test(path);
  if (documentStart.test(text) ? isScript || hasHandlers : isScript && text.includes("\0"))
    return { kind: "closed", obstacle: "notText" };
  if (isScript) return { kind: hasHandlers ? "code" : "script" };
  if (/\.(rar|7z|tar|tgz|gz|bz2|xz|zst|zipx)$/i.test(path)) return { kind: "closed", obstacle: "notZip" };
  // Some platforms accept code only as .txt.
  if (!hasHandlers) return { kind: "other" };
  if (codeStart.test(text)) return { kind: "code" };
  return hasHeader || labelStart.test(text) ? { kind: "closed", obstacle: "pasted" } : { kind: "other" };
}

/** Whether a path within one student's work is a test, a library, a setting or something that the teacher supplied. */
export function isAccessory(path: string): boolean {
  return /(^|\/)(\.[^./]|(tests?|__tests__|spec|vendor|dist|coverage|examples?|starter|template|backup|feedback[^/]*)[/.])|[._-](test|spec|config|min)\.\w+$/i.test(
    path,
  );
}
