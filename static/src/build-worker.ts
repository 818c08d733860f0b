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

self.onmessage = ({ ports: [port] }): void => {
  if (port === undefined) return;
  const service = new Service();
  port.onmessage = ({ data }: MessageEvent<Request & { readonly announces: boolean }>): void => {
    service.onCall = data.announces ? (handler) => port.postMessage(handler) : undefined;
    port.postMessage(service.answer(data));
  };
  port.postMessage({});
};
