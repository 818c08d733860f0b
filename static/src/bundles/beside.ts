// Raft and Multi-Paxos side by side, loaded on the pages that show both.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts
import "./stage";

import type { Boot } from "../page/boot";
import { OtherRun } from "../run/other-run";
import { Beside } from "../views/stage/beside";
import { staging } from "../views/stage/staging";
import { readBy } from "../wire/request";
import { askBy, openBy, systemTimers } from "../wire/socket";
import { translator } from "../words/i18n";

customElements.define("pg-beside", Beside);

export function showBeside(boot: Boot): void {
  const box = document.querySelector(".lesson-stage");
  if (box === null) return;
  if (boot.lesson === undefined) {
    staging.scene = { main: "ring", logs: false, terms: true, values: false, members: false, pointers: [] };
  }
  const run = new OtherRun(() => {
    const stream = boot.stream.replace(/stream$/, "beside/stream");
    const socket = { open: openBy(stream), ask: askBy(stream), timers: systemTimers };
    return { ...socket, remote: true, random: Math.random, read: readBy(stream) };
  });
  const view = new Beside();
  view.show(run, translator({ ...boot.messages, ...boot.beside }, boot.htmlLang), () => boot.stream);
  box.toggleAttribute("data-beside", true);
  box.append(view);
}
