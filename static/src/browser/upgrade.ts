// Reloads a page at the same place after the server has been upgraded.
//
// The only proof of an upgrade is that the page's own static files are gone. Replicas serve each other's files, so that happens
// after the last old replica has stopped, and the reload can't bring the old version back.

import { isExported } from "../wire/address";
import { reloadState, storeReloadState } from "./reload-state";
import { type Draft, TypedText } from "./typed-text";

const pollMs = 250;
/** The user must have been idle for this long, so that a reload doesn't swallow a keystroke or a command. */
const idleMs = 1000;
/** Prevents a reload loop if a cache or a load balancer keeps serving a page whose files are gone. */
const cooldownMs = 10 * 60_000;

/** A reload would interrupt these. `data-transient` marks state that can't be restored. */
const inProgress = "[data-busy], [data-transient], [data-practicing], [data-state=loading]";
/** A reload could end on an error page. For example, a class is back only after its teacher is. */
const disconnected = "[data-connection=lost], [data-connection=ended]";

const keepers = new Map<string, () => unknown>();

/** Passes the JSON value that `save` returns to the reloaded page. If it throws or rejects, the page doesn't reload. */
export function keep(name: string, save: () => unknown): void {
  keepers.set(name, save);
}

/** Returns what the page kept before it reloaded, once. */
export function takeKept<T>(name: string): T | undefined {
  const { kept = {} } = reloadState();
  const value = kept[name] as T | undefined;
  delete kept[name];
  return value;
}

/** Call it once per page, with the URL of one of its scripts. */
export function reloadAfterUpgrade(script: string): void {
  if (isExported()) return;
  const folder = new URL(".", new URL(script, location.href)).href;
  const typed = new TypedText(takeKept<Draft[]>("typed"));
  keep("typed", () => typed.drafts);
  let [isChecking, isReloading, isBroken, usedAt] = [false, false, false, -Infinity];

  const mustWait = (): boolean =>
    performance.now() - usedAt < idleMs ||
    document.querySelector(disconnected) !== null ||
    (!isBroken && (typed.isInDialog || document.querySelector(inProgress) !== null)) ||
    !dispatchEvent(new Event("beforeunload", { cancelable: true }));

  const reloadIfOutdated = async (): Promise<void> => {
    const { reloads = {} } = reloadState();
    if (Date.now() - (reloads[folder] ?? 0) < cooldownMs) return;
    // After a wait it asks again, because the server may be down by then.
    while (await isGone(folder)) {
      if (!mustWait()) {
        const kept = await Promise.all([...keepers].map(async ([name, save]) => [name, await save()] as const));
        storeReloadState({ reloads: { ...reloads, [folder]: Date.now() }, kept: Object.fromEntries(kept) });
        isReloading = true;
        return location.reload();
      }
      while (mustWait()) await new Promise((resume) => setTimeout(resume, pollMs));
    }
  };

  const check = async (): Promise<void> => {
    if (isChecking || isReloading) return;
    isChecking = true;
    await reloadIfOutdated().catch(() => undefined); // the next sign of an upgrade tries again
    isChecking = isBroken = false;
  };

  for (const type of ["pointerdown", "keydown", "input"])
    addEventListener(type, () => (usedAt = performance.now()), { capture: true });

  // The signs of an upgrade are a response from another version, a reconnection, and a script that doesn't load.
  addEventListener("pg-response", (event) => folder.endsWith(`/${(event as CustomEvent).detail}/`) || check());
  const root = document.documentElement;
  new MutationObserver((changes) => {
    if (changes.some(({ oldValue }) => oldValue === "lost") && root.dataset["connection"] === "open") void check();
  }).observe(root, { attributeFilter: ["data-connection"], attributeOldValue: true });
  new PerformanceObserver((list) => {
    // Some browsers don't report the status, and then any script may have failed.
    const entries: readonly { name: string; responseStatus?: number }[] = list.getEntries();
    if (!entries.some((one) => one.name.startsWith(folder) && one.name.endsWith(".js") && one.responseStatus !== 200))
      return;
    isBroken = true;
    void check();
  }).observe({ type: "resource" });
}

async function isGone(folder: string): Promise<boolean> {
  const { status, headers } = await globalThis.fetch(`${folder}icon.svg`, { method: "HEAD", cache: "no-store" });
  // A proxy may answer 404 while the server is down. The header tells the server's own 404 apart.
  return status === 404 && /no-store/.test(headers.get("Cache-Control") ?? "");
}
