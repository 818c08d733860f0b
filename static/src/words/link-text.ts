// A link's state in words.

import { linkState } from "../run/links";
import type { ServerName, State } from "../wire/protocol";
import type { Translator } from "./i18n";

/** linkText says which ways the link between two servers is cut. */
export function linkText(
  { cuts }: Pick<State, "cuts">,
  a: ServerName,
  b: ServerName,
  { t }: Pick<Translator, "t">,
): string {
  const state = linkState(cuts, a, b);
  if (state === "open" || state === "both") return t(state === "open" ? "ui.links.open" : "ui.links.cutBoth");
  return t("ui.links.cutFrom", state === "forth" ? { from: a, to: b } : { from: b, to: a });
}
