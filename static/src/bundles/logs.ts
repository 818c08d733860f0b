// The Logs panel, loaded when it is first opened.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts

import { entryGroups } from "../commands/menus/entry-menu";
import { lateMenus } from "../commands/menus/late-menus";
import { Logs } from "../views/log/logs";

lateMenus.entry = entryGroups;
customElements.define("pg-logs", Logs);
