// What a lesson's card adds to the ring. It's loaded on the pages that have a .lesson-stage.

import "./split"; // keeps what is already loaded in its own files: see static/bundle.ts

import { RingNotes } from "../views/stage/ring-notes";
import { staging } from "../views/stage/staging";

staging.ring = () => new RingNotes();
