import type { Translator } from "./i18n";

/** A setting's short name: its label, without the unit or the explanation that follows there. */
export function settingName(name: string, { first }: Translator): string {
  return (first([`ui.network.${name}`, `ui.options.${name}`], {}) ?? name).replace(/ ?[(（:：].*/, "");
}
