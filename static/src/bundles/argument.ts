// Applied values, reasons and one server's view. Lessons, traces and an untouched cluster don't load them.

import "./deferred"; // keeps what is already loaded in its own files: see static/bundle.ts
import "../views/ring/later-argument";
