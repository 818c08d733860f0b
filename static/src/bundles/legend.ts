// The ring's legend, which comes with the Events and State panels.

import { Legend } from "../views/ring/legend";

customElements.define("pg-legend", Legend);
