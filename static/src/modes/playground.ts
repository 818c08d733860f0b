// The modes of the playground's own page, which is also that of an embed, a class and a range.

import type { Mode } from "../page/mode";
import { Ask } from "../views/controls/ask";
import { Undo } from "../views/controls/undo";
import { Chapters } from "../views/story/chapters";
import { ClassMode } from "./class/mode";
import { embedMode, needsEmbedMode } from "./embed/mode";
import { FreePlayMode } from "./free-play/mode";
import type { PageData } from "./page-data";
import { rangeMode } from "./range/mode";
import { rangeIn } from "./range/range";
import { SituationsMode } from "./situations/mode";
import { tourMode } from "./tour/mode";

/** No other page has these, so a lesson doesn't download them. */
const elements = { ask: Ask, chapters: Chapters, undo: Undo };

export function playgroundModes(data: PageData): readonly Mode[] {
  for (const [name, element] of Object.entries(elements)) customElements.define(`pg-${name}`, element);
  const range = rangeIn(location.search);
  const modes: Mode[] = [];
  if (data.isOwn) modes.push(tourMode());
  if (range !== undefined) modes.push(rangeMode(range, data));
  if (data.isOfClass) modes.push(new ClassMode(data));
  if (needsEmbedMode(data)) modes.push(embedMode(data));
  modes.push(new FreePlayMode(data, data.isOwn === true));
  modes.push(new SituationsMode(data));
  return modes;
}
