// A wire between the browser and the program that a test can cut, or make thin.

import { connect, createServer, type Server, type Socket } from "node:net";
import type { AddressInfo } from "node:net";
import { pipeline } from "node:stream/promises";
import { setTimeout } from "node:timers/promises";

/** How often in a second a thin wire lets something through. */
const SIPS = 10;

export class Wire {
  readonly #server: Server;
  readonly #ends = new Set<Socket>();
  #whole = true;
  #rate = Infinity;
  #stalled: { readonly requests?: Promise<void>; readonly replies?: Promise<void> } = {};
  #held: Promise<void> = Promise.resolve();

  /** The address to open instead of the program's own, without a slash at the end. */
  readonly url: string;

  private constructor(server: Server, url: string) {
    this.#server = server;
    this.url = url;
  }

  /** to lays a wire to the program at an address such as http://127.0.0.1:8080. */
  static async to(target: string): Promise<Wire> {
    const { hostname, port } = new URL(target);
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const wire = new Wire(server, `http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    server.on("connection", (near) => wire.#join(near, connect(Number(port), hostname)));
    return wire;
  }

  /** cut breaks every connection, and each new one, until mend. */
  cut(): void {
    this.#whole = false;
    for (const end of this.#ends) {
      end.destroy();
    }
  }

  mend(): void {
    this.#whole = true;
  }

  /** narrow lets no more than so many bytes a second through to the browser from now on, over each connection. */
  narrow(bytesPerSecond: number): void {
    this.#rate = bytesPerSecond;
  }

  /** hold keeps WebSockets from opening until the function that it returns is called. */
  hold(): () => void {
    let release = (): void => undefined;
    this.#held = new Promise((resolve) => (release = resolve));
    return release;
  }

  /** stall delays all traffic in one direction until the function that it returns is called. */
  stall(direction: "requests" | "replies"): () => void {
    let release = (): void => undefined;
    this.#stalled = { [direction]: new Promise<void>((resolve) => (release = resolve)) };
    return release;
  }

  async close(): Promise<void> {
    this.cut();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #join(near: Socket, far: Socket): void {
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      this.#ends.add(from);
      from.on("error", () => to.destroy());
      from.on("close", () => {
        this.#ends.delete(from);
        to.destroy();
      });
    }
    // Where either ends in the middle, both ends are destroyed above.
    pipeline(near, (requests: AsyncIterable<Buffer>) => this.#late(requests), far).catch(() => undefined);
    pipeline(far, (answers: AsyncIterable<Buffer>) => this.#thin(answers), near).catch(() => undefined);
    if (!this.#whole) {
      near.destroy();
    }
  }

  async *#late(requests: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const request of requests) {
      if (request.includes("Upgrade: websocket")) await this.#held;
      await this.#stalled.requests;
      yield request;
    }
  }

  async *#thin(answers: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (let rest of answers) {
      await this.#stalled.replies;
      while (rest.length > 0) {
        const sip = Math.ceil(this.#rate / SIPS);
        yield rest.subarray(0, sip);
        rest = rest.subarray(sip);
        if (rest.length > 0) await setTimeout(1000 / SIPS);
      }
    }
  }
}
