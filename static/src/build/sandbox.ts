// Runs the worker inside a sandboxed frame. The frame's opaque origin keeps the code from the page and the site's
// storage, and its Content-Security-Policy, which the worker inherits, keeps it from the network. Neither needs a
// response header, so this also holds on a static host. The frame's document is in web/ui/build.go.

import type { Answer, Request } from "./engine/service";

/** Loops are stopped by counting, so only something like a regular expression can be silent for this long. */
const patienceMs = 4_000;
const startupMs = 30_000;

export class Sandbox {
  readonly #document: string;
  readonly #workerURL: string;
  #script: string | undefined;
  #frame: HTMLIFrameElement | undefined;
  #port: MessagePort | undefined;
  #handler = "";
  #queue: Promise<unknown> = Promise.resolve();
  #latest: Request | undefined;

  constructor(frameDocument: string, workerURL: string) {
    this.#document = frameDocument;
    this.#workerURL = workerURL;
  }

  /** Requests run one at a time. A check ends with an empty answer if a newer one is waiting. */
  ask(request: Request): Promise<Answer> {
    if (request.do === "check") this.#latest = request;
    const failed = (code: string): Answer => ({ problem: { kind: "error", code, fields: { handler: this.#handler } } });
    // A second try reports each call, which is slow, but tells a stuck handler from a busy device.
    const answer = this.#queue
      .then(async () => (await this.#finish(request, false)) ?? (await this.#finish(request, true)) ?? failed("stuck"))
      .catch(() => failed("noWorker"));
    this.#queue = answer;
    return answer;
  }

  /** Returns undefined if the worker hangs. */
  async #finish(request: Request, announces: boolean): Promise<Answer | undefined> {
    for (let next = request; request.do !== "check" || request === this.#latest; next = { do: "continue" }) {
      this.#port ??= await this.#start();
      this.#port.postMessage({ ...next, announces });
      const answer = await this.#receive(this.#port, patienceMs);
      if (answer === undefined || Object.keys(answer).length > 0) return answer;
    }
    return {};
  }

  async #start(): Promise<MessagePort> {
    this.#script ??= await fetch(this.#workerURL).then((reply) => (reply.ok ? reply.text() : Promise.reject(reply)));
    const { port1, port2 } = new MessageChannel();
    const frame = document.createElement("iframe");
    frame.setAttribute("sandbox", "allow-scripts");
    frame.hidden = true;
    frame.srcdoc = this.#document;
    frame.onload = () => frame.contentWindow?.postMessage(this.#script, "*", [port2]);
    this.#frame = document.body.appendChild(frame);
    if ((await this.#receive(port1, startupMs)) === undefined) throw new Error("the worker didn't start");
    return port1;
  }

  #receive(port: MessagePort, ms: number): Promise<Answer | undefined> {
    return new Promise((resolve) => {
      let isAlive = false;
      const watchdog = setInterval(() => {
        if (!isAlive) {
          clearInterval(watchdog);
          this.#frame?.remove(); // also ends its worker
          this.#port = undefined;
          resolve(undefined);
        }
        isAlive = false;
      }, ms);
      port.onmessage = ({ data }: MessageEvent<Answer | string>): void => {
        if (typeof data === "string") [this.#handler, isAlive] = [data, true];
        else {
          clearInterval(watchdog);
          resolve(data);
        }
      };
    });
  }
}
