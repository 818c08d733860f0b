// Fits the ring and the logs to a scene. It's loaded on the pages that have a .lesson-stage.

import "./split"; // keeps what is already loaded in its own files: see static/bundle.ts

import { fitLogs } from "../views/stage/log-layout";
import { RingNotes } from "../views/stage/ring-notes";
import { staging } from "../views/stage/staging";

/** Below this width in CSS pixels, the stage has no room for the ring next to the logs. */
const wideFrom = 680;

const box = document.querySelector(".lesson-stage");
if (box !== null) {
  // A figure hides the stage, but not the box around both.
  const room = box.parentElement ?? box;
  const measure = (): boolean => box.toggleAttribute("data-wide", room.clientWidth >= wideFrom);
  measure();
  new ResizeObserver(() => requestAnimationFrame(measure)).observe(room);
}

staging.ring = () => new RingNotes();
staging.logs = (model, scene, size, focused) =>
  fitLogs(model, scene, size, focused, box?.matches("[data-wide][data-logs]") !== true);
