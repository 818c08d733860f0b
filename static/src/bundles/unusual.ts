// What only an unusual run needs: one with manual mode, a workload, a broken rule or a violation.

import "./deferred"; // all that is there already stays in its files: see static/bundle.ts

import { ManualList } from "../views/controls/manual-choices";
import { StandingMarks } from "../views/notices/standing-conditions";
import { ViolationBanner } from "../views/rules/violation-banner";

customElements.define("pg-manual", ManualList);
customElements.define("pg-standing", StandingMarks);
customElements.define("pg-violation", ViolationBanner);
