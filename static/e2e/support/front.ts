// A proxy in front of the program that can pretend that the program has been upgraded, or is overloaded.

import { createServer, type IncomingMessage, request, type ServerResponse } from "node:http";
import { type AddressInfo, connect } from "node:net";
import type { Duplex } from "node:stream";
import { text } from "node:stream/consumers";

export class Front {
  /** The version of the static files that pages link to, and the versions that are served. */
  version = "old";
  served = ["old"];
  /** Can answer a request in place of the program, and then returns true. */
  intercept: (request: IncomingMessage, response: ServerResponse) => boolean = () => false;

  readonly #target: URL;
  readonly #realVersion: string;
  readonly #sockets: Duplex[] = [];
  readonly #server = createServer((asked, response) => this.#forward(asked, response));

  private constructor(target: string, realVersion: string) {
    this.#target = new URL(target);
    this.#realVersion = realVersion;
    this.#server.on("upgrade", (asked, socket) => this.#tunnel(asked, socket));
  }

  static async of(target: string): Promise<Front> {
    const { headers } = await fetch(`${target}/privacy`, { method: "HEAD" });
    const front = new Front(target, headers.get("Playground-Assets") ?? "");
    await new Promise<void>((resolve) => front.#server.listen(0, "127.0.0.1", resolve));
    return front;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  upgrade(served = ["new"]): void {
    [this.version, this.served] = ["new", served];
    this.disconnect();
  }

  disconnect(): void {
    for (const socket of this.#sockets.splice(0)) socket.destroy();
  }

  close(): void {
    this.disconnect();
    this.#server.close().closeAllConnections();
  }

  #forward(asked: IncomingMessage, response: ServerResponse): void {
    if (this.intercept(asked, response)) return;
    const real = `/static/${this.#realVersion}/`;
    const path = asked.url?.replace(/\/static\/(\w+)\//, (all, name) => (this.served.includes(name) ? real : all));
    const headers = { ...asked.headers, "accept-encoding": "identity", "if-none-match": "" };
    const onward = request(this.#target, { path, method: asked.method, headers }, async (reply) => {
      const { "content-length": _, ...rest } = reply.headers;
      response.writeHead(reply.statusCode ?? 502, { ...rest, "playground-assets": this.version });
      if (!rest["content-type"]?.startsWith("text/html")) reply.pipe(response);
      else response.end((await text(reply)).replaceAll(real, `/static/${this.version}/`));
    });
    asked.pipe(onward).on("error", () => response.destroy());
  }

  #tunnel({ url, headers }: IncomingMessage, near: Duplex): void {
    const far = connect(Number(this.#target.port), this.#target.hostname);
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
    far.write(`GET ${url} HTTP/1.1\r\n${lines.join("")}\r\n`);
    near.pipe(far).pipe(near);
    near.on("error", () => far.destroy());
    far.on("error", () => near.destroy());
    this.#sockets.push(near, far);
  }
}
