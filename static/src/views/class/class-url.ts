// The URLs of a class's pages for other devices. Only these may have an address on the local network in place of the public URL.

import type { Way } from "../../class/addresses";
import { address } from "../../wire/address";
import type { Teacher } from "../../wire/class";
import { publicUrl } from "../../wire/public-url";
import { reachWarning } from "../share/reach";

/** Returns the URL of one of the playground's paths, at one of the addresses that the server offers for a class. */
export function urlAt({ url, kind }: Way, path: string): string {
  const isLocalNetwork = kind !== "asked" && kind !== "given";
  return isLocalNetwork ? new URL(url).origin + address(path) : publicUrl(path);
}

/** Another device can't reach this computer as localhost. The class's frame then has the computer's network address, if there is one. */
export function defaultWay({ url }: Pick<Teacher, "url">): Way {
  const needsNetwork = isThisComputer(publicUrl()) && !isThisComputer(url);
  return { url, kind: needsNetwork ? "network" : "asked" };
}

function isThisComputer(url: string): boolean {
  return reachWarning(url) === "ui.share.reach.computer";
}
