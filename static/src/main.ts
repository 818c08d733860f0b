// The page's script. Whatever is fetched after the first picture is imported here and nowhere else: so files import each other
// in one direction only. Each import() becomes a file of its own: see static/bundle.ts.

import type { Loaders } from "./page/lazy-scripts";
import { start } from "./page/start";

// Browsers without popovers are those that lack anything else, too.
if (!("popover" in HTMLElement.prototype)) await (await import("./browser/polyfills")).give();

const load: Loaders = {
  deferred: () => import("./bundles/deferred"),
  lesson: () => Promise.all([import("./bundles/lesson"), import("./bundles/stage")]),
  explainer: () => import("./bundles/explainer"),
  beside: () => import("./bundles/beside"),
  class: () => import("./bundles/class"),
  share: () => import("./bundles/share"),
  repeat: () => import("./bundles/repeat"),
  embedded: () => import("./bundles/embedded"),
  late: {
    dialogs: () => import("./bundles/dialogs"),
    unusual: () => import("./bundles/unusual"),
    logs: () => import("./bundles/logs"),
    timeline: () => import("./bundles/timeline"),
    events: () => import("./bundles/events"),
    state: () => import("./bundles/state"),
    rules: () => import("./bundles/rules"),
    split: () => import("./bundles/split"),
    rule: () => import("./bundles/rule"),
    chapters: () => import("./bundles/chapters"),
    table: () => import("./bundles/table"),
  },
};

const begin = (more: Partial<Loaders>, boot: object): void => start({ ...load, ...more }, boot);
const guide = document.querySelector<HTMLElement>("pg-player[data-source]");
if (guide !== null) (await import("./bundles/trace")).openLesson(guide, begin);
else if (document.querySelector("#build[data-class]") !== null) (await import("./bundles/build-class")).open(begin);
else if (document.body.id === "build") (await import("./bundles/build")).open(begin);
else if (document.getElementById("trace-open") !== null) (await import("./bundles/trace")).open(begin);
else if (document.querySelector(".poster") !== null) start({ ...load, ...(await import("./bundles/poster")).withoutSession });
else start(load);
