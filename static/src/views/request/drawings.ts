// The code that draws requests loads separately, so that the playground's first view doesn't pay for it.

import type { inspectedPicture } from "./in-inspect";
import type { withLessonRequest } from "./in-lesson";

/** Empty until bundles/request.ts has loaded. */
export const requestDrawings: { inLesson?: typeof withLessonRequest; inInspect?: typeof inspectedPicture } = {};
