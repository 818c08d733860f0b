// What a page passes to itself when it reloads after an upgrade. The next version reads it, so only add to it.

export type ReloadState = {
  /** When the page last reloaded from each folder of static files. */
  readonly reloads?: Readonly<Record<string, number>> | undefined;
  readonly kept?: Record<string, unknown>;
};

/** A sandboxed frame has no storage, and loses its history state when it reloads. Only its name survives. */
const nameMarker = " pg-upgrade ";

let received: ReloadState | undefined;

export function storeReloadState(state: ReloadState): void {
  if (origin === "null") window.name += nameMarker + encodeURIComponent(JSON.stringify(state));
  else history.replaceState({ ...history.state, upgrade: state }, "");
}

export function reloadState(): ReloadState {
  received ??= origin === "null" ? takeFromName() : takeFromHistory();
  return received;
}

function takeFromHistory(): ReloadState {
  const { upgrade, ...rest } = history.state ?? {};
  if (upgrade !== undefined) history.replaceState(rest, "");
  return upgrade ?? {};
}

function takeFromName(): ReloadState {
  const [name = "", encoded = "{}"] = window.name.split(nameMarker);
  window.name = name;
  try {
    const state = JSON.parse(decodeURIComponent(encoded)) as ReloadState;
    // The page around the frame can choose its name, but can't reload it.
    const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
    return navigation?.type === "reload" ? state : { reloads: state.reloads };
  } catch {
    return {};
  }
}
