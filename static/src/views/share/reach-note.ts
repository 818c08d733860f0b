// Warns that students can't open a link, and says what they can open instead.

import { html, nothing } from "lit-html";

import { publicUrl } from "../../wire/public-url";
import type { Translator } from "../../words/i18n";
import { reachWarning } from "./reach";

/** `instead` is the figure file, an exported site, or undefined if neither helps. */
export function reachNote({ t }: Translator, instead: "file" | "site" | undefined): unknown {
  const warning = reachWarning(publicUrl());
  if (warning === undefined) return nothing;
  return html`<p class="reach" role="note"><b>${t(warning)}</b> ${instead && t(`ui.share.reach.${instead}`)}</p>`;
}
