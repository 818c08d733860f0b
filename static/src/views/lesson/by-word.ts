// Where a Chinese label may wrap. Browsers break between any two characters, which cuts words in half on a narrow button.

import { html, type TemplateResult } from "lit-html";

type Segmenter = { segment(text: string): Iterable<{ readonly segment: string }> };

/** Firefox has had it only since version 125. */
const { Segmenter } = Intl as { Segmenter?: new (language: string, options: { granularity: "word" }) => Segmenter };

/** Creating one loads the browser's Unicode data, which would delay every lesson's first picture. */
let segmenter: Segmenter | undefined;

/**
 * Splits a label before each Chinese word of two or more characters. The browser's dictionary lacks many technical terms, and
 * takes their ends for words of one character, as in 服务/器. So those stay with what comes before them.
 */
export function phrasesOf(label: string): readonly string[] {
  if (Segmenter === undefined || !/\p{Script=Han}/u.test(label)) return [label];
  segmenter ??= new Segmenter("zh", { granularity: "word" });
  const phrases: string[] = [];
  for (const { segment } of segmenter.segment(label)) {
    const startsPhrase = /^\p{Script=Han}{2}/u.test(segment) && !/[“（]$/.test(phrases.at(-1) ?? "");
    phrases.push(startsPhrase ? segment : (phrases.pop() ?? "") + segment);
  }
  return phrases;
}

export function byWord(label: string): TemplateResult | string {
  const [first, ...others] = phrasesOf(label);
  if (others.length === 0) return label;
  return html`<span class="by-word">${first}${others.map((phrase) => html`<wbr>${phrase}`)}</span>`;
}
