// The Events panel, loaded when it is first opened.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts
import "./legend";

import { Events } from "../views/events/events";

customElements.define("pg-events", Events);
