// Raft and Multi-Paxos side by side.

import { OtherRun } from "../run/other-run";
import { Beside } from "../views/stage/beside";
import { readBy } from "../wire/request";
import { askBy, openBy, systemTimers } from "../wire/socket";
import { translator } from "../words/i18n";
import type { Boot } from "./boot";

customElements.define("pg-beside", Beside);

export function showBeside(boot: Boot): void {
  const box = document.querySelector(".lesson-stage");
  if (box === null) return;
  const view = new Beside();
  const run = new OtherRun(() => {
    const stream = view.stream.replace(/stream$/, "beside/stream");
    const socket = { open: openBy(stream), ask: askBy(stream), timers: systemTimers };
    return { ...socket, remote: true, random: Math.random, read: readBy(stream) };
  });
  view.show(run, translator({ ...boot.messages, ...boot.beside }, boot.htmlLang));
  box.toggleAttribute("data-beside", true);
  box.append(view);
}
