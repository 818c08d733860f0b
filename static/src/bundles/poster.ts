// The poster of an embedded recording: the live ring at one moment, without a session.

import type { Loaders } from "../page/lazy-scripts";
import type { Socket } from "../wire/connection";
import { storyteller } from "./deferred"; // also draws the table and the badges

// The page's shortcuts have nothing to act on.
addEventListener("keydown", (event) => event.stopPropagation(), { capture: true });

export const withoutSession: Partial<Loaders> = {
  line: () => {
    const silent: Socket = { onopen: null, onmessage: null, onclose: null, send: () => {}, close: () => {} };
    setTimeout(() => silent.onopen?.());
    return silent;
  },
  embedded: () => Promise.reject(new Error("the embed hasn't started")),
  deferred: async () => ({
    open: () => undefined,
    explain: async () => (texts) => texts,
    readBy: () => async () => undefined,
    backfill: async () => false,
    storyteller,
  }),
};
