// What a page needs before its own scripts run, whether the browser is loading it (theme.ts) or it replaces another (in-place.ts).

import { Loading } from "../browser/loading";
import { restoreRing } from "../browser/ring-place";
import { openEarly } from "../wire/early-socket";

/** The URL and the head must be the page's own by now. The caller ends the result once the scripts have run. */
export function beforeScripts(): Loading {
  const loading = new Loading();
  restoreRing();
  openEarly();
  return loading;
}
