// Replaces fetch and WebSocket, so that the page's own script talks to the engine exactly as it talks to a server.

import type { Engine } from "./engine";
import type { Config, StreamMessage } from "./protocol";
import type { Site } from "./urls";
import { targetOf } from "./urls";

export function connectToEngine(site: Site, engine: Engine, answers: Config["answers"]): void {
  const hostFetch = fetch.bind(window);
  window.fetch = async (input, init) => {
    const url = new URL(input instanceof Request ? input.url : String(input), location.href);
    const target = targetOf(site, url);
    if (target === undefined) return hostFetch(input, init);
    if (target in answers) return hostFetch(site.base + answers[target], init);
    const request = new Request(input, init);
    const headers: Record<string, string> = {};
    request.headers.forEach((value, name) => {
      headers[name] = value;
    });
    const reply = await engine.request(request.method, target, headers, new Uint8Array(await request.arrayBuffer()));
    const response = new Response(reply.body.length > 0 ? reply.body : null, reply);
    return Object.defineProperty(response, "url", { value: site.origin + site.base + reply.target });
  };

  /** The part of WebSocket that wire/socket.ts uses. */
  class EngineSocket {
    onopen: (() => void) | null = null;
    onmessage: ((message: { readonly data: string }) => void) | null = null;
    onclose: (() => void) | null = null;
    readonly #port: Promise<MessagePort | undefined>;

    constructor(url: URL) {
      this.#port = engine.dial(url.pathname.slice(site.base.length) + url.search).then(
        (port) => {
          port.onmessage = ({ data }: MessageEvent<StreamMessage>) => {
            if (data === true) this.onopen?.();
            else if (data !== null) this.onmessage?.({ data });
            else {
              port.close();
              this.onclose?.();
            }
          };
          return port;
        },
        () => void this.onclose?.(),
      );
      // A borrowed engine outlives this page, and would keep its cluster running.
      addEventListener("pagehide", () => this.close());
    }

    send(message: StreamMessage): void {
      void this.#port.then((port) => port?.postMessage(message));
    }

    close(): void {
      this.send(null);
    }
  }
  Object.assign(window, { WebSocket: EngineSocket });
}
