// A proxy that delays all traffic, because the browser's own throttling leaves out connection setup and WebSockets.

import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { setTimeout } from "node:timers/promises";

export type Line = { readonly megabits: number; readonly roundTripMs: number };

/** A timer may be this late without costing bandwidth. */
const timerMs = 10;

/** All connections share the bandwidth, and a new one costs a round trip. */
export async function slowProxy(
  target: string,
  { megabits, roundTripMs }: Line,
): Promise<{ url: string; close: () => void }> {
  const bytesPerMs = 125 * megabits;
  const packetBytes = Math.max(2920, timerMs * bytesPerMs);
  const busyUntil = { up: 0, down: 0 };
  const carry = async (from: Socket, to: Socket, way: "up" | "down"): Promise<void> => {
    if (way === "up") await setTimeout(roundTripMs);
    for await (const data of from as AsyncIterable<Buffer>) {
      for (let i = 0; i < data.length; i += packetBytes) {
        const packet = data.subarray(i, i + packetBytes);
        const isIdle = performance.now() > busyUntil[way] + timerMs;
        busyUntil[way] = (isIdle ? performance.now() : busyUntil[way]) + packet.length / bytesPerMs;
        await setTimeout(busyUntil[way] - performance.now());
        void setTimeout(roundTripMs / 2).then(() => to.write(packet));
      }
    }
    await setTimeout(roundTripMs / 2);
    to.end();
  };
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ port: Number(new URL(target).port), host: "127.0.0.1", noDelay: true });
    for (const end of [near, far]) end.on("error", () => undefined);
    carry(near, far, "up").catch(() => far.destroy());
    carry(far, near, "down").catch(() => near.destroy());
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => server.close() };
}
