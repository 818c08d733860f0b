// All that the first picture takes, and how it begins: the elements get their classes, the data in the document becomes the picture.

import { NextSteps } from "../views/controls/next-steps";
import { Tour } from "../views/controls/tour";
import { Transport } from "../views/controls/transport";
import { Narration } from "../views/notices/narration";
import { NoticeBoard } from "../views/notices/notice";
import { Ring } from "../views/ring/ring";
import { App } from "./app";
import { readBoot } from "./boot";
import type { Loaders } from "./lazy-scripts";

/** start begins the page; load fetches what the first picture does without. Where the server has no run to show, boot is what the page knows. */
export function start(load: Loaders, known?: unknown): void {
  customElements.define("pg-notice", NoticeBoard);
  customElements.define("pg-ring", Ring);
  customElements.define("pg-narration", Narration);
  customElements.define("pg-next", NextSteps);
  customElements.define("pg-tour", Tour);
  customElements.define("pg-transport", Transport);

  const boot = readBoot(known ?? JSON.parse(document.getElementById("boot")?.textContent ?? "null"));
  if (boot === undefined) {
    console.error("raft playground: the page's data is not of this script's version; reload the page");
  } else {
    new App(boot, load).start();
    // The page may have been loaded while what it lacks was fetched: who waits for that would do so for ever.
    if (document.readyState === "complete") dispatchEvent(new Event("load"));
  }
}
