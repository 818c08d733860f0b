// Back and Next on the playground's card, loaded after the menus.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts

import { raise } from "../commands/intent";
import { Chapters } from "../views/story/chapters";

customElements.define("pg-chapters", Chapters);

// An author has come from a story's page to edit or embed the story.
if (location.hash.startsWith("#story="))
  raise(document.body, { kind: "dialog", dialog: location.hash.endsWith("&embed") ? "embed" : "share" });
