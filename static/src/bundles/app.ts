// The playground's page.

import "../page/shared";

import { pageData } from "../page/boot";
import { prepare, start } from "../page/start";

await prepare();
start(pageData());
