// How the benchmarks of a lecture hall connect to a server and measure it, on Linux.

import { readdirSync, readFileSync } from "node:fs";
import type { Playground } from "../support/playground";

export const socketHeaders = {
  Connection: "Upgrade",
  Upgrade: "websocket",
  "Sec-WebSocket-Version": "13",
  "Sec-WebSocket-Key": "AAAAAAAAAAAAAAAAAAAAAA==",
  "Sec-WebSocket-Protocol": "raft-playground.v1",
};

export function peakMegabytes(server: Playground): number {
  return Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${server.pid}/status`, "utf8"))?.[1]) >> 10;
}

export function cpuMs(server: Playground): number {
  const tasks = `/proc/${server.pid}/task`;
  const nanoseconds = readdirSync(tasks).map((id) =>
    Number.parseFloat(readFileSync(`${tasks}/${id}/schedstat`, "utf8")),
  );
  return nanoseconds.reduce((a, b) => a + b) / 1e6;
}
