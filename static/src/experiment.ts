// Defines pg-experiment. The experiment pages load this script directly, and other pages load it on demand.

import { reloadAfterUpgrade } from "./browser/upgrade";
import { ExperimentElement } from "./experiment/element";
import { connectPage } from "./experiment/page";

const main = document.querySelector<HTMLElement>("main[data-experiment]");
if (main !== null) {
  connectPage(main);
  reloadAfterUpgrade(import.meta.url);
}
// An exported site can replace its document, and then runs this script again in the same window.
if (customElements.get("pg-experiment") === undefined) customElements.define("pg-experiment", ExperimentElement);
