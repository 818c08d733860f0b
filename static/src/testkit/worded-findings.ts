// Checks, for tests, that a finding can be put into words.

import type { Fields } from "../trace/judge/finding";
import type { Finding } from "../trace/report";

type Language = { first(keys: readonly string[], fields: Fields): string | undefined };

/** unworded lists the sentences of a finding, and the advice for its cause, that lack a text or a value in a language. */
export function unworded(finding: Finding, languages: readonly Language[]): readonly string[] {
  const { kind, code, fields = {}, cause, notes = [] } = finding;
  const sentences = [
    { key: kind === "mistake" ? `mistake.${code}.what` : `contradiction.${code}`, fields },
    ...notes.map((note) => ({ key: `mistake.seen.${note.code}`, fields: note.fields })),
    ...(cause ? ["what", "do"] : []).map((part) => ({ key: `mistake.${cause?.code}.${part}`, fields: cause?.fields })),
  ];
  return sentences
    .filter(({ key, fields = {} }) => languages.some((words) => /[{}]/.test(words.first([key], fields) ?? "{")))
    .map(({ key }) => key);
}
