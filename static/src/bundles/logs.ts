// The Logs panel, loaded when it is first opened.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts

import { Logs } from "../views/log/logs";

// The panel waits for its styles, so that it doesn't move once it is drawn.
const href = new URL("logs.css", import.meta.url).href;
await new Promise((onload, onerror) => {
  document.body.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href, onload, onerror }));
});

customElements.define("pg-logs", Logs);
