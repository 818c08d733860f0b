// "Run this 1,000 times", loaded when it is first opened.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts

import { RepeatDialog } from "../views/dialogs/repeat";

/** Points the dialog at a session, and reports whether this was its first use. */
export function define(stream: string): boolean {
  RepeatDialog.stream = stream;
  if (customElements.get("pg-repeat") !== undefined) return false;
  customElements.define("pg-repeat", RepeatDialog);
  const href = new URL("repeat.css", import.meta.url).href;
  document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href }));
  document.body.append(document.createElement("pg-repeat"));
  return true;
}
