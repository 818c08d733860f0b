import type { Deed } from "../wire/protocol";
import type { Translator } from "./i18n";

/** deedName names what was done, without its time: "S1 crashed". */
export function deedName(deed: Deed, words: Translator): string {
  return words.first([`deed.${deed.do}`], deed) ?? deed.do;
}
