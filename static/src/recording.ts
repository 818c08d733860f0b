// The story player's script. recording-loader.ts starts it, and leaves the recording on its script element.

import { surviveTranslation } from "./browser/translation";
import { Player } from "./exported-figure/player";
import type { Recording } from "./views/story/reel";

const { recording } = document.currentScript as unknown as { readonly recording: Promise<Recording> };
const stills = document.getElementById("still");

surviveTranslation();

// If the recording doesn't arrive, the loader shows the stills.
recording.then(
  (loaded) => stills && new Player(loaded, stills),
  () => undefined,
);
