// The line to the server: one WebSocket at a time, reopened by itself after the last event seen. The
// socket, the timers and chance are injected, so the whole of it runs in a test.

import { Chunks } from "./chunks";
import type { ClassCommand } from "./class";
import { parseFrame } from "./protocol";
import type { Command, Frame } from "./protocol";
import type { Position } from "./protocol";
import { query } from "./stream-query";

/** `ended` is final: the server no longer has this session. */
export type Status = "connecting" | "open" | "lost" | "ended";

/** What the server says of the session, asked by another way than the socket: it has a place for this viewer, or is gone for good, or refuses
 *  one more viewer, and by which code. `unknown`: there is no such answer. */
export type Answer = "welcome" | "gone" | "unknown" | { readonly refused: string };

/** Socket is what is used of a WebSocket. */
export interface Socket {
  onopen: (() => void) | null;
  onmessage: ((message: { readonly data: unknown }) => void) | null;
  onclose: (() => void) | null;
  send(data: string): void;
  close(): void;
}

export interface Timers {
  set(action: () => void, ms: number): unknown;
  clear(timer: unknown): void;
}

export interface Surroundings {
  /** Opens a socket with this query. */
  open(query: string): Socket;
  /** Asks the server why no socket opens: a browser does not tell. */
  ask(): Promise<Answer>;
  timers: Timers;
  /** Whether a network lies between: a line within the browser can't break. */
  remote: boolean;
  /** Uniform in [0, 1). */
  random(): number;
}

export interface Handlers {
  frame(frame: Frame): void;
  /** The status has changed, or why there is no line. */
  status(status: Status): void;
  /** A frame that could not be read, for the console. */
  malformed(why: string): void;
}

/** Bounds of the wait before another try; the wait is random up to a bound that doubles each time. */
const leastBackoffMs = 500;
const mostBackoffMs = 15_000;

/** While playing the server speaks at least once a second, and it answers every command: this long without a word is a dead line, or a very slow one. */
const stallMs = 5_000;

/** A socket that has not opened after this long won't. */
const openMs = 10_000;

/** Both double each time that they pass in vain, so many times at most. */
const mostDoublings = 3;

/** A line that was open may just have been cut: only after this many tries in a row that brought nothing, ask why. */
const triesBeforeAsking = 2;

/** After this many answers in a row that there is a place, and no socket all the same, something between here and the server refuses it. */
const welcomesInVain = 3;

export class Connection {
  readonly #around: Surroundings;
  readonly #handlers: Handlers;
  #position: Position | undefined;
  #socket: Socket | undefined;
  #status: Status = "connecting";
  #failures = 0;
  #refusal: string | undefined;
  #welcomes = 0;
  #isAsking = false;
  /** How often the line was given up for its silence since a frame last came whole. */
  #silences = 0;
  readonly #chunks = new Chunks();
  #playing = false;
  #retry: unknown;
  #silence: unknown;
  #lastId = 0;
  /** The last command on this socket, until it is answered. */
  #owed: number | undefined;
  /** What was sent before the first socket opened; undefined once that is decided. */
  #early: string[] | undefined = [];

  constructor(around: Surroundings, handlers: Handlers) {
    this.#around = around;
    this.#handlers = handlers;
  }

  get status(): Status {
    return this.#status;
  }

  /** refusal is why there is no line, if that is known: a code of the server's, or `noSocket` if none gets through to it. */
  get refusal(): string | undefined {
    return this.#refusal;
  }

  /** accepts tells whether commands are taken. A page can be used before its first connection is there: they wait for that one. */
  get accepts(): boolean {
    return this.#status === "open" || this.#early !== undefined;
  }

  /** open connects, or at once tries again. With a position, from the event after it. */
  open(position: Position | undefined): void {
    if (this.#status === "ended") return;
    this.#position = position;
    this.#drop();
    this.#connect();
  }

  /** close hangs up until the next open. */
  close(): void {
    this.#drop();
    this.#become("lost");
  }

  /** cut is for a network that is gone: a socket would not notice by itself. It may lead to a server on this machine, so it is tried again. */
  cut(): void {
    if (this.#around.remote && this.#socket !== undefined) this.#fail();
  }

  /** end hangs up for good: there is nothing to come back to. */
  end(): void {
    this.#drop();
    this.#become("ended");
  }

  /** at remembers the last event received, from which a reconnection continues. */
  at(position: Position): void {
    this.#position = position;
  }

  /** send sends a command and returns its id, or undefined if none is taken now. */
  send(command: Command | ClassCommand): number | undefined {
    if (!this.accepts) return undefined;
    const text = JSON.stringify({ id: ++this.#lastId, ...command });
    if (this.#early === undefined) {
      this.#socket?.send(text);
      this.#owed = this.#lastId;
      if (this.#silence === undefined) this.#watch();
    } else {
      this.#early.push(text);
    }
    return this.#lastId;
  }

  #connect(): void {
    this.#become(this.#failures === 0 ? "connecting" : "lost");
    const socket = this.#around.open(query(this.#position));
    this.#socket = socket;
    socket.onopen = () => {
      for (const text of this.#early ?? []) {
        socket.send(text);
        this.#owed = this.#lastId;
      }
      this.#early = undefined;
      this.#become("open");
      this.#watch();
    };
    socket.onmessage = ({ data }) => this.#receive(data);
    socket.onclose = () => this.#fail();
    this.#await(openMs, () => this.#fail());
  }

  #receive(data: unknown): void {
    const whole = this.#chunks.take(data);
    if (whole === undefined) {
      this.#watch();
      return;
    }
    const frame = parseFrame(whole);
    if (frame.kind === "malformed") {
      this.#handlers.malformed(frame.why);
      this.#position = undefined;
      this.#fail();
      return;
    }
    this.#failures = this.#silences = 0;
    if (frame.kind === "clock" || frame.kind === "keyframe") this.#playing = frame.playing;
    if ((frame.kind === "ack" || frame.kind === "refused") && (frame.id ?? this.#owed) === this.#owed) this.#owed = undefined;
    this.#watch();
    this.#handlers.frame(frame);
  }

  #fail(): void {
    const first = this.#status === "connecting";
    this.#drop();
    this.#failures++;
    this.#become("lost");
    const bound = Math.min(mostBackoffMs, leastBackoffMs * 2 ** this.#failures);
    const wait = leastBackoffMs + this.#around.random() * (bound - leastBackoffMs);
    this.#retry = this.#around.timers.set(() => this.#connect(), wait);
    if (first || this.#failures >= triesBeforeAsking) void this.#ask();
  }

  async #ask(): Promise<void> {
    // A crowded server can keep the question waiting for longer than the next attempt takes.
    if (this.#isAsking) return;
    this.#isAsking = true;
    const answer = await this.#around.ask();
    this.#isAsking = false;
    if (this.#status !== "lost") return;
    if (answer === "gone") {
      this.end();
      return;
    }
    this.#welcomes = answer === "welcome" ? this.#welcomes + 1 : 0;
    const refusal = typeof answer === "object" ? answer.refused : this.#welcomes >= welcomesInVain ? "noSocket" : undefined;
    if (refusal === this.#refusal) return;
    this.#refusal = refusal;
    this.#handlers.status(this.#status);
  }

  /** watch waits anew for a word from the server, if one is due. */
  #watch(): void {
    this.#around.timers.clear(this.#silence);
    this.#silence = undefined;
    const owed = this.#owed !== undefined && this.#around.remote;
    if (this.#status !== "open" || !(this.#playing || owed || this.#chunks.pending)) return;
    this.#await(stallMs, () => this.open(this.#position));
  }

  /** await gives the line up, in the given way, unless it speaks in time. */
  #await(ms: number, giveUp: () => void): void {
    const patience = ms * 2 ** Math.min(this.#silences, mostDoublings);
    this.#silence = this.#around.timers.set(() => {
      this.#silences++;
      giveUp();
    }, patience);
  }

  /** drop forgets the socket and every timer; nothing that the socket still does is heard. */
  #drop(): void {
    this.#around.timers.clear(this.#retry);
    this.#around.timers.clear(this.#silence);
    this.#retry = this.#silence = this.#owed = undefined;
    this.#chunks.forget();
    const socket = this.#socket;
    if (socket === undefined) return;
    this.#socket = undefined;
    socket.onopen = socket.onmessage = socket.onclose = null;
    socket.close();
  }

  #become(status: Status): void {
    if (status === this.#status) return;
    if (status !== "connecting") this.#early = undefined;
    this.#refusal = undefined;
    this.#welcomes = 0;
    this.#status = status;
    this.#handlers.status(status);
  }
}
