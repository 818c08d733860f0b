// The Logs panel, loaded when it is first opened.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts

import { Logs } from "../views/log/logs";

// The panel waits for its layout, so that it doesn't move once it is drawn. If that sheet fails, it stays in its column.
const href = new URL("logs-place.css", import.meta.url).href;
await new Promise((done) => {
  const link = Object.assign(document.createElement("link"), { rel: "stylesheet", href, onload: done, onerror: done });
  document.head.append(link);
});

customElements.define("pg-logs", Logs);
