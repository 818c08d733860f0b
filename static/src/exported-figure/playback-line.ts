// Connects the page to a recorded run. To the page it looks like a socket.

import { Host, type Playable, tickMs } from "../trace/host";
import type { Socket } from "../wire/connection";
import type { Command, Micros } from "../wire/protocol";

/** Carries out a command in place of the host, or returns undefined to leave it to the host. */
export type Intercept = (command: Command, now: Micros) => Promise<void> | undefined;

export class PlaybackLine {
  #run: Playable;
  #runs = 0;
  readonly #intercept: Intercept | undefined;
  readonly #host: Host;
  #socket: Socket | undefined;

  constructor(run: Playable, intercept?: Intercept) {
    this.#intercept = intercept;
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
      send: (command) => queueMicrotask(() => this.#hear(command)),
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

  /** Replaces the run, and then runs commands such as "play". */
  show(run: Playable, at: Micros, commands: readonly Command[]): void {
    this.#run = run;
    this.#runs++;
    this.#host.open(run, at);
    for (const command of commands) this.#host.hear(JSON.stringify({ id: 0, ...command }));
  }

  #hear(text: string): void {
    const { id, ...command } = JSON.parse(text) as Command & { readonly id: number };
    const done = this.#intercept?.(command as Command, this.#host.now);
    if (done === undefined) this.#host.hear(text);
    else void done.then(() => this.#deliver([{ kind: "ack", id, seq: 0 }]));
  }

  #deliver(frames: readonly object[]): void {
    // The page forgets the past of a run that has another name.
    const run = this.#runs === 0 ? {} : { run: String(this.#runs) };
    for (const frame of frames) this.#socket?.onmessage?.({ data: JSON.stringify({ ...frame, ...run }) });
  }
}
