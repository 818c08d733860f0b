// The system's Chromium: none is downloaded.

import { type Browser, chromium } from "playwright-core";
import { PATIENCE } from "./stream";

/**
 * Playwright turns off storage partitioning, which leaves another site's frames without any storage. Turning it back
 * on means replacing Playwright's list of disabled features, so this repeats those that the tests depend on.
 */
const withPartitioning = `--disable-features=${[
  // These upgrade URLs or contact other hosts.
  "HttpsUpgrades",
  "HttpsFirstBalancedModeAutoEnable",
  "MediaRouter",
  "OptimizationHints",
  "NetworkTimeServiceQuerying",
  "AimEnabled",
  "PreconnectToSearch",
  // These make automation unreliable.
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "PaintHolding",
].join()}`;

/**
 * launch starts a Chromium that talks to no one but the pages it is sent to: without what is around a page, if there is such a one,
 * which takes a quarter of the time off the tests. Whole, it also is what only a whole browser is, such as strict with cookies.
 * One that compiles runs a script as fast as people's browsers do, once it has run for a while.
 */
export async function launch({ whole = false, compiles = false, optimizesWasm = true, partitionsStorage = false } = {}): Promise<Browser> {
  const found = process.env["CHROMIUM"] ?? "/usr/bin/chromium";
  const executablePath = whole ? found : (process.env["CHROMIUM_HEADLESS_SHELL"] ?? found);
  return chromium.launch({
    executablePath,
    timeout: 2 * PATIENCE,
    // Without a UTF-8 locale, as in a bare container, Chromium renames a download whose name isn't ASCII.
    env: { ...process.env, LC_ALL: "C.UTF-8" },
    args: [
      "--disable-gpu",
      // Two browsers share two cores: threads that help the page's own only take turns with it.
      // What a test runs is run too seldom to be worth compiling twice.
      ...(compiles ? [] : ["--js-flags=--single-threaded --no-opt --no-maglev"]),
      // Each page compiles the exported site's engine again, and is closed before an optimized copy would pay off.
      ...(optimizesWasm ? [] : ["--js-flags=--liftoff-only"]),
      ...(partitionsStorage ? [withPartitioning] : []),
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      // Every name below .test is this machine: what depends on the host's name is tried under one that is not localhost.
      "--host-resolver-rules=MAP *.test 127.0.0.1",
      // As browsers do by default, or soon will.
      "--test-third-party-cookie-phaseout",
      // Chromium's own sandbox refuses to run as root, as in most containers.
      ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
    ],
  });
}
