// Runs an experiment again whenever its parameters change, and keeps an earlier result for comparison.

import type { Result } from "./api";

export type Source = (query: string, signal: AbortSignal) => AsyncIterable<Result>;

/** While a slider is being dragged, runs start at most this often. */
const intervalMs = 120;

export class Runner {
  state: "paused" | "running" | "done" | "failed" = "paused";
  /** The latest result. It is for earlier parameters until the first runs for the new ones arrive. */
  current: Result | undefined;
  error: unknown;
  readonly #source: Source;
  readonly #changed: () => void;
  #previous: Result | undefined;
  #query = "";
  #request: AbortController | undefined;
  #cooldown: ReturnType<typeof setTimeout> | undefined;

  constructor(source: Source, changed: () => void) {
    this.#source = source;
    this.#changed = changed;
  }

  get previous(): Result | undefined {
    return this.#previous?.query === this.current?.query ? undefined : this.#previous;
  }

  /** Keeps the current result for comparison. An unfinished one doesn't replace one that is already kept. */
  keep(): void {
    if (this.state === "done" || this.#previous === undefined) this.#previous = this.current;
  }

  /** Cancels the run in progress and starts another. */
  run(query: string): void {
    this.#cancel();
    this.#query = query;
    this.state = "running";
    if (this.#cooldown === undefined) this.#start();
    this.#changed();
  }

  /** Cancels the run in progress and forgets all results. */
  reset(): void {
    this.#cancel();
    this.state = "paused";
    this.current = this.#previous = undefined;
    this.#changed();
  }

  #cancel(): void {
    this.#request?.abort();
    this.#request = undefined;
  }

  #start(): void {
    this.#request = new AbortController();
    this.#cooldown = setTimeout(() => {
      this.#cooldown = undefined;
      if (this.state === "running" && this.#request === undefined) this.#start();
    }, intervalMs);
    void this.#collect(this.#request.signal);
  }

  async #collect(signal: AbortSignal): Promise<void> {
    try {
      for await (const result of this.#source(this.#query, signal)) {
        if (signal.aborted) return;
        this.current = result;
        if (result.runs.length === result.total) this.state = "done";
        this.#changed();
      }
    } catch (error) {
      if (signal.aborted) return;
      [this.state, this.error] = ["failed", error];
      if (this.current?.query !== this.#query) this.current = undefined;
      this.#changed();
    }
  }
}
