// Menus that only the Logs panel and a lesson's tasks can open. Their bundles fill these in.

import type { entryGroups } from "./entry-menu";
import type { moveGroups } from "./moves";

export const lateMenus: { entry?: typeof entryGroups; move?: typeof moveGroups } = {};
