// Every page loads this without waiting for it. It only needs to run before the browser's translation arrives.

import { surviveTranslation } from "./browser/translation";

surviveTranslation();
