// The page's side of the worker. The worker starts with the first request, so pages that are only read never download it.

import type { Cookies } from "./cookies";
import type { Fields, FromWorker, Reply, Start, ToWorker } from "./protocol";
import type { Failure, Status } from "./status";

export class Engine {
  readonly #setup: Start;
  readonly #cookies: Cookies;
  readonly #status: Status;
  #worker: Promise<Worker> | undefined;

  constructor(setup: Start, cookies: Cookies, status: Status) {
    this.#setup = setup;
    this.#cookies = cookies;
    this.#status = status;
  }

  /** Sends a request and follows its redirects. Like fetch, it rejects only if there is no response at all. */
  async request(
    method: string,
    target: string,
    headers: Fields = {},
    body: Uint8Array = new Uint8Array(),
  ): Promise<Reply> {
    const head = {
      method,
      target,
      headers: { "accept-language": navigator.languages.join(","), ...headers },
      cookies: this.#cookies.all(),
    };
    const port = await this.#send({ kind: "request", head, body });
    const reply = await new Promise<Reply | null>((resolve) => {
      port.onmessage = ({ data }: MessageEvent<Reply | null>) => resolve(data);
    });
    port.close();
    this.#status.loaded();
    if (reply === null) throw new TypeError(`invalid request for ${target}`);
    this.#cookies.set(reply.cookies);
    return reply;
  }

  /** Returns a port that carries a session's stream. */
  async dial(target: string): Promise<MessagePort> {
    const port = await this.#send({ kind: "dial", target });
    this.#status.loaded();
    return port;
  }

  async #send(message: ToWorker): Promise<MessagePort> {
    this.#worker ??= this.#start();
    const { port1, port2 } = new MessageChannel();
    (await this.#worker).postMessage(message, [port2]);
    return port1;
  }

  #start(): Promise<Worker> {
    return new Promise((resolve, reject) => {
      const fail = (why: Failure, reason: string): void => {
        this.#status.fail(why);
        reject(new TypeError(`the engine isn't running: ${reason}`));
      };
      const obstacle = findObstacle();
      if (obstacle !== undefined) return fail(obstacle, obstacle);
      this.#status.loading();
      const { base, config } = this.#setup;
      const worker = new Worker(`${base}/static/${config.assets.version}/site-worker.js`);
      worker.onerror = ({ message }) => fail("failed", message);
      worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
        if (data.kind === "progress") this.#status.progress(data.share);
        else if (data.kind === "failed") fail("failed", data.reason);
        else resolve(worker);
      };
      worker.postMessage({ kind: "start", ...this.#setup } satisfies ToWorker);
    });
  }
}

function findObstacle(): Failure | undefined {
  if (location.protocol === "file:") return "file";
  if (origin === "null") return "sandboxed";
  return ["WebAssembly", "DecompressionStream", "Worker"].every((name) => name in window) ? undefined : "unsupported";
}
