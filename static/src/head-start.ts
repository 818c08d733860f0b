// Runs inline at the top of a first visit's page. On a slow network, theme.js and lessons.js arrive two round trips later, and the
// session's socket would open last of all. They do the same work if this script doesn't run.

import { loadLocaleData } from "./browser/locale-data";
import { startEarly } from "./modes/lesson/early-start";
import { markTourOver } from "./modes/tour/mark";
import { openEarly } from "./wire/early-socket";

markTourOver();
openEarly();
startEarly();
loadLocaleData();
