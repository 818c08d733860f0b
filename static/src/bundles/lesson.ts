// The lesson player, fetched on the pages of a lesson: about a cluster, or about a trace.

import "../page/start"; // all that is there already stays in its files: see static/bundle.ts

import { lateMenus } from "../commands/menus/late-menus";
import { moveGroups } from "../commands/menus/moves";
import { Player } from "../views/lesson/player";
import { TracePlayer } from "../views/lesson/trace-player";

lateMenus.move = moveGroups;
customElements.define("pg-player", document.querySelector("pg-player[data-source]") === null ? Player : TracePlayer);
