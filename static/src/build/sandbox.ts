// Runs the worker inside a sandboxed frame. The frame's opaque origin keeps the code from the page and the site's
// storage, and its Content-Security-Policy, which the worker inherits, keeps it from the network. Neither needs a
// response header, so this also holds on a static host. The frame's document is in web/ui/build.go.

import { fetch } from "../wire/fetch";
import type { Answer, Request } from "./engine/service";

/** The worker normally reports every few hundredths of a second. Loops are stopped by counting, but built-ins can be slow. */
const patienceMs = 4_000;
const startupMs = 30_000;

export class Sandbox {
  readonly #document: string;
  readonly #workerURL: string;
  #script: string | undefined;
  #frame: HTMLIFrameElement | undefined;
  #port: MessagePort | undefined;
  /** The milliseconds that each handler took during a second try. */
  readonly #times = new Map<string, number>();
  #queue: Promise<unknown> = Promise.resolve();
  /** How often the requests have been canceled. */
  #epoch = 0;
  #interrupt: (() => void) | undefined;

  /** The page's main element names the frame's document and the worker's script. */
  constructor({ dataset }: HTMLElement) {
    this.#document = dataset["frame"] ?? "";
    this.#workerURL = dataset["worker"] ?? "";
  }

  /** Requests run one at a time. */
  ask(request: Request): Promise<Answer> {
    const epoch = this.#epoch;
    const failed = (code: string): Answer => {
      const handler = [...this.#times].sort((a, b) => b[1] - a[1])[0]?.[0] ?? "onStart";
      return { problem: { kind: "error", code, fields: { handler } } };
    };
    // The device may only have been busy. A second try waits longer, and reports each call to find the slow handler.
    const answer = this.#queue
      .then(
        async () =>
          (await this.#finish(request, epoch, false)) ?? (await this.#finish(request, epoch, true)) ?? failed("stuck"),
      )
      .catch(() => failed("noWorker"));
    this.#queue = answer;
    return answer;
  }

  /** Ends all requests with an empty answer, even in the middle of a handler. */
  cancel(): void {
    this.#epoch++;
    if (this.#port !== undefined) this.#interrupt?.();
  }

  /** Cancels all requests, and ends the worker as soon as it has started. */
  close(): void {
    this.cancel();
    void this.#queue.then(() => this.#frame?.remove());
  }

  /** Returns undefined if the worker hangs. */
  async #finish(request: Request, epoch: number, announces: boolean): Promise<Answer | undefined> {
    if (epoch === this.#epoch) this.#port ??= await this.#start();
    this.#times.clear();
    // Only a check comes in slices. A phone may need seconds to record a whole storm.
    const patience = request.do === "check" || request.do === "grade" ? patienceMs : 4 * patienceMs;
    for (let next = request; this.#port && epoch === this.#epoch; next = { do: "continue" }) {
      this.#port.postMessage({ ...next, announces });
      const answer = await this.#receive(this.#port, announces ? 2 * patience : patience);
      if (epoch === this.#epoch && (answer === undefined || Object.keys(answer).length > 0)) return answer;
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
      let [running, since] = ["", 0];
      const clock = (next: string): void => {
        if (running) this.#times.set(running, (this.#times.get(running) ?? 0) + performance.now() - since);
        [running, since] = [next, performance.now()];
      };
      const end = (answer?: Answer): void => {
        clock("");
        clearTimeout(watchdog);
        port.onmessage = null;
        this.#interrupt = undefined;
        if (answer === undefined) {
          this.#frame?.remove(); // also ends its worker
          this.#port = undefined;
        }
        resolve(answer);
      };
      let watchdog = setTimeout(() => end(), ms);
      this.#interrupt = end;
      port.onmessage = ({ data }: MessageEvent<Answer | string | number>): void => {
        if (typeof data === "string") clock(data);
        else if (typeof data === "object") end(data);
        else {
          clearTimeout(watchdog);
          watchdog = setTimeout(() => end(), ms);
        }
      };
    });
  }
}
