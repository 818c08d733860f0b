// The Logs panel, loaded when it is first opened.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts

import { Logs } from "../views/log/logs";

customElements.define("pg-logs", Logs);
