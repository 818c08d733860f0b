// Checks, for tests, that a finding can be put into words.

import { en, zh } from "../words/catalogue";
import { translator } from "../words/i18n";
import type { Finding } from "./report";

const languages = [translator(en, "en"), translator(zh, "zh-Hans")];

/** unworded lists the sentences of a finding, and the advice for its cause, that lack a text or a value in a language. */
export function unworded({ kind, code, fields = {}, cause, notes = [] }: Finding): readonly string[] {
  const sentences = [
    { key: kind === "mistake" ? `mistake.${code}.what` : `contradiction.${code}`, fields },
    ...notes.map((note) => ({ key: `mistake.seen.${note.code}`, fields: note.fields })),
    ...(cause ? ["what", "do"] : []).map((part) => ({ key: `mistake.${cause?.code}.${part}`, fields: cause?.fields })),
  ];
  return sentences
    .filter(({ key, fields = {} }) => languages.some((words) => /[{}]/.test(words.first([key], fields) ?? "{")))
    .map(({ key }) => key);
}
