// The cause and the repair at the end of a story, fetched at the first surprise or broken rule.

import "./deferred"; // all that is there already stays in its files: see static/bundle.ts

import { Explainer } from "../page/explainer";
import { readBy } from "../wire/request";

const settleMs = 300;

export function explainer(stream: () => string, redraw: () => void): Explainer {
  return new Explainer({
    read: (name) => readBy(stream())(name),
    lang: document.documentElement.lang.slice(0, 2),
    settle: () => new Promise((done) => setTimeout(done, settleMs)),
    redraw,
  });
}
