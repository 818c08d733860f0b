// Connects the page to a recorded run. To the page it looks like a socket.

import { Host, type Playable, tickMs } from "../trace/host";
import type { Socket } from "../wire/connection";

export class PlaybackLine {
  readonly #run: Playable;
  readonly #host: Host;
  #socket: Socket | undefined;

  constructor(run: Playable) {
    this.#run = run;
    this.#host = new Host({ send: (frames) => this.#deliver(frames) }, run);
    setInterval(() => this.#host.tick(performance.now()), tickMs);
  }

  readonly open = (): Socket => {
    const socket: Socket = {
      onopen: null,
      onmessage: null,
      onclose: null,
      // The page expects the reply after it has noted the command.
      send: (command) => queueMicrotask(() => this.#host.hear(command)),
      close: () => {
        this.#socket = undefined;
      },
    };
    setTimeout(() => {
      socket.onopen?.();
      this.#socket = socket;
      this.#host.open(this.#run, Math.max(this.#host.now, this.#run.simulatedFrom ?? 0));
    });
    return socket;
  };

  #deliver(frames: readonly object[]): void {
    for (const frame of frames) this.#socket?.onmessage?.({ data: JSON.stringify(frame) });
  }
}
