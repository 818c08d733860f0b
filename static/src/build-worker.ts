// Runs a learner's code. build/sandbox.ts starts it.

import { freezeBuiltIns } from "./build/engine/globals";
import { type Request, Service } from "./build/engine/service";

// The judge uses this, and Safari has it only since 15.4.
if (!("at" in Array.prototype)) {
  Object.defineProperty(Array.prototype, "at", {
    value(this: readonly unknown[], index: number): unknown {
      return this[index < 0 ? this.length + index : index];
    },
  });
}
freezeBuiltIns();

/** In statements: see Program.work. */
const workPerLap = 250_000;

self.onmessage = ({ ports: [port] }): void => {
  if (port === undefined) return;
  const service = new Service();
  let [announces, laps] = [false, 0];
  service.onCall = (handler, work) => {
    if (announces) port.postMessage(handler);
    // One long run on a busy device must not look like a handler that hangs.
    const lap = Math.floor(work / workPerLap);
    if (lap !== laps) port.postMessage(lap);
    laps = lap;
  };
  port.onmessage = ({ data }: MessageEvent<Request & { readonly announces: boolean }>): void => {
    announces = data.announces;
    port.postMessage(service.answer(data));
  };
  port.postMessage({});
};
