// Build your own Raft: an editor next to the playground's picture.

import "./deferred"; // keeps what is already loaded in its files: see static/bundle.ts

import { initialState } from "../build/engine/initial-state";
import { gestures, type Player } from "../build/player";
import { RunCard } from "../build/run-card";
import { Workshop } from "../build/workshop";
import type { Boot } from "../page/boot";
import type { Loaders } from "../page/lazy-scripts";
import { voiceCards } from "../views/card-voice";
import { type Translator, translator } from "../words/i18n";

/** Keys with this prefix replace the playground's own texts. */
const overrides = "build.page.";

type Controller = new (main: HTMLElement, words: Translator) => { readonly player: Player };

export function open(begin: (more: Partial<Loaders>, boot: object) => void, Page: Controller = Workshop): void {
  const boot = JSON.parse(document.getElementById("boot")?.textContent ?? "") as Boot;
  const messages = { ...boot.messages };
  for (const [key, text] of Object.entries(messages))
    if (key.startsWith(overrides)) messages[key.slice(overrides.length)] = text;
  customElements.define("pg-build-run", RunCard);
  const words = translator(messages, boot.htmlLang);
  voiceCards(words);
  const { player } = new Page(document.querySelector("main") as HTMLElement, words);
  const keyframe = { kind: "keyframe", epoch: "start", seq: 0, playing: false, speed: 0.05, state: initialState(5) };
  begin({ line: player.line.open }, { ...boot, messages, only: gestures, keyframe });
}
