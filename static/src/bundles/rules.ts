// The Rules panel, loaded when it is first opened.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts

import { Figure } from "../views/rules/figure";
import { Safety } from "../views/rules/safety";

customElements.define("pg-figure", Figure);
customElements.define("pg-safety", Safety);
