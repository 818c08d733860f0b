// The dialogs by which a run is given away. A file of its own, fetched when one of them is opened for the first time.

import { address } from "../wire/address";
import "./deferred"; // all that is there already stays in its files: see static/bundle.ts

import type { Boot } from "../page/boot";
import { EmbedDialog } from "../views/share/embed-dialog";
import { ShareDialog } from "../views/share/share-dialog";
import { returnOnClose } from "../views/share/way-back";

/** define gives the dialogs their classes and their style; it tells whether that was new. */
export function define(boot: Boot): boolean {
  ShareDialog.base = EmbedDialog.base = address(boot.stream.replace(/\/stream$/, ""));
  if (customElements.get("pg-share") !== undefined) return false;
  customElements.define("pg-share", ShareDialog);
  customElements.define("pg-embed", EmbedDialog);
  returnOnClose();
  const style = document.querySelector<HTMLElement>("pg-share")?.dataset["style"];
  if (style !== undefined) {
    const link = document.createElement("link");
    link.rel = "stylesheet";
    link.href = style;
    document.head.append(link);
  }
  return true;
}
