// The State panel, loaded when it is first opened.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts
import "./legend";

import { Inspector } from "../views/inspector/inspector";
import { MessageFacts } from "../views/inspector/message";

customElements.define("pg-inspector", Inspector);
customElements.define("pg-message", MessageFacts);
