// The Timeline panel, loaded when it is first opened.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts

import { TimeTravel } from "../views/controls/time-travel";
import { Branches } from "../views/spacetime/branches";
import { Spacetime } from "../views/spacetime/diagram";
import { Signs } from "../views/spacetime/legend";

customElements.define("pg-travel", TimeTravel);
customElements.define("pg-spacetime", Spacetime);
customElements.define("pg-branches", Branches);
customElements.define("pg-signs", Signs);
