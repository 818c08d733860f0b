// What only an unusual run needs. It is fetched in manual mode, or once a rule is off or a property is violated.

import "./deferred"; // all that is there already stays in its files: see static/generate.go

import { ManualList } from "../views/controls/manual-choices";
import { ViolationBanner } from "../views/rules/violation-banner";

customElements.define("pg-manual", ManualList);
customElements.define("pg-violation", ViolationBanner);
