// A file server that knows nothing about the playground, like GitHub Pages or the file area of a course platform.

import { readFile, stat } from "node:fs/promises";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";

const types: Readonly<Record<string, string>> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
};

export class StaticHost {
  /** The path of every request so far. */
  readonly requests: string[] = [];
  /** What the host answers for a missing file. */
  notFoundPage = "";
  readonly #server: Server;

  private constructor(root: string, directories: boolean) {
    this.#server = createServer((request, response) => {
      const { pathname, search } = new URL(request.url ?? "", "http://host");
      this.requests.push(pathname);
      const file = join(root, decodeURIComponent(pathname), directories && pathname.endsWith("/") ? "index.html" : "");
      const serve = async (): Promise<unknown> => {
        if (request.method !== "GET" && request.method !== "HEAD") return response.writeHead(405).end();
        const info = await stat(file);
        if (directories && info.isDirectory())
          return response.writeHead(301, { location: `${pathname}/${search}` }).end();
        const content = await readFile(file);
        const type = types[extname(file)] ?? "application/octet-stream";
        return response.writeHead(200, { "content-type": type, "content-length": content.length }).end(content);
      };
      serve().catch(() => response.writeHead(404, { "content-type": "text/html" }).end(this.notFoundPage));
    });
  }

  /** Without `directories`, the host serves only URLs that name a file. */
  static async start(root: string, { directories = true } = {}): Promise<StaticHost> {
    const host = new StaticHost(root, directories);
    await new Promise<void>((resolve) => host.#server.listen(0, "127.0.0.1", resolve));
    return host;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  stop(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }
}
