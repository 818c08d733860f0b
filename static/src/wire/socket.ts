// The browser's side of what a Connection needs: real sockets, real timers.

import { address } from "./address";
import { classToken } from "./class-token";
import type { Answer, Socket, Timers } from "./connection";

const subprotocol = "raft-playground.v1";

/** Lets the server close this page's previous socket, in which a command may still be stuck. The head's script shares it. */
function tab(): string {
  return (document.documentElement.dataset["tab"] ??= crypto.getRandomValues(new Uint32Array(3)).join("-"));
}

export const systemTimers: Timers = {
  set: (action, ms) => setTimeout(action, ms),
  clear: (timer) => {
    if (typeof timer === "number") clearTimeout(timer);
  },
};

/** openBy opens sockets to a path of the page's own server. */
export function openBy(path: string): (query: string) => Socket {
  return (query) => {
    const url = new URL(address(path) + query.replace("?", `?tab=${tab()}&`), location.href);
    const known = path.startsWith("/class/") && classToken(path);
    if (known) url.searchParams.set("me", known);
    url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
    return adapted(new WebSocket(url, subprotocol));
  };
}

function adapted(socket: WebSocket): Socket {
  socket.binaryType = "arraybuffer";
  const ours: Socket = {
    onopen: null,
    onmessage: null,
    onclose: null,
    send: (data) => socket.send(data),
    close: () => socket.close(),
  };
  socket.onopen = () => ours.onopen?.();
  socket.onmessage = (message) => ours.onmessage?.({ data: message.data as unknown });
  socket.onclose = () => ours.onclose?.();
  return ours;
}

/** After its server was started anew a class is there again as soon as its teacher's page is. */
const classReturnsMs = 600_000;

/** askBy asks for the session's state beside the socket, as who wants a stream: a session that has ended answers 404 or 410, and one that has
 *  no room for another viewer says so. A server that can't be reached says nothing about the session. */
export function askBy(path: string, now = (): number => performance.now()): () => Promise<Answer> {
  const state = address(path.replace(/\/stream$/, "/state"));
  const patience = /^\/class\/[^/]+\/stream$/.test(path) ? classReturnsMs : 0;
  let missedAt: number | undefined;
  return async () => {
    try {
      const me = path.startsWith("/class/") && classToken(path);
      // Not our own fetch, which would retry: the page shows the refusal, and the connection retries.
      const answer = await globalThis.fetch(`${state}?${new URLSearchParams({ stream: "1", ...(me ? { me } : {}) })}`, { cache: "no-store" });
      if (answer.status !== 404) missedAt = undefined;
      else missedAt ??= now();
      if (answer.status === 429 || answer.status === 503) {
        const { code } = (await answer.json()) as { readonly code?: unknown };
        return typeof code === "string" ? { refused: code } : "unknown";
      }
      await answer.body?.cancel();
      if (answer.status === 410 || (missedAt !== undefined && now() - missedAt >= patience)) return "gone";
      return answer.ok ? "welcome" : "unknown";
    } catch {
      return "unknown";
    }
  };
}
