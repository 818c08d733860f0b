// A learner's file, compiled. Each server loads its own instance, so top-level variables are that server's memory.

import { apiHeader, apiVersion, type Handler, handlers, limits } from "./api";
import { logLine, show } from "./data";
import { Failure, fail } from "./failure";
import { replacedGlobals } from "./globals";
import { instrument, marker } from "./instrument";
import { Random } from "./random";

export type Instance = Readonly<Record<Handler, ((...args: readonly unknown[]) => unknown) | false>>;

/** What a call did, for the learner to inspect. */
export type Output = { readonly lines: Set<number>; readonly logs: string[] };

/** The simulator's work for one call, in statements. */
const callCost = 100;

export class Program {
  readonly load: () => Instance;
  /** All work so far, in statements. Searches are limited by it, and never by time. */
  work = 0;
  /** What Date.now and Math.random return. */
  ms = 0;
  random = new Random(0);
  output: Output | undefined;
  onCall: ((handler: Handler) => void) | undefined;
  #line = 0;
  #left = 0;

  constructor(source: string) {
    if (source.length > limits.characters) fail("error", "tooLong", { n: limits.characters });
    const version = Number(apiHeader.exec(source)?.[1] ?? 1);
    if (version > apiVersion) fail("error", "newerAPI", { version });
    const globals = replacedGlobals({
      now: () => this.ms,
      random: () => this.random.next(),
      log: (values) => {
        if (this.output && this.output.logs.length < limits.logLines) this.output.logs.push(logLine(values));
      },
    });
    globals[marker] = (line: number, value: unknown): unknown => {
      if (--this.#left < 0) fail("error", "endless");
      this.#line = line;
      this.output?.lines.add(line);
      return value;
    };
    const exported = Object.keys(handlers).map((name) => `${name}: typeof ${name} === "function" && ${name}`);
    const body = `${instrument(source)}\n;return {${exported}};`;
    try {
      const scope = new Function(`"use strict"; const {${Object.keys(globals)}} = this; return function () {${body}};`);
      this.load = scope.call(globals).bind(undefined);
    } catch (error) {
      // The parser may know newer syntax than the browser.
      fail("error", "syntax", { message: String(error) });
    }
  }

  /** Runs the learner's code. Whatever it throws becomes a failure at the line that was running. */
  run<T>(handler: Handler, code: () => T): T {
    this.onCall?.(handler);
    this.#left = limits.statements;
    try {
      const result = code();
      if (this.#left < 0) fail("error", "endless"); // the code may have caught the first one
      return result;
    } catch (thrown) {
      const line = this.#line;
      if (thrown instanceof Failure) throw new Failure({ ...thrown.problem, line });
      const message = thrown instanceof Error ? logLine([String(thrown)]) : show(thrown);
      // Each browser has its own limit on recursion.
      const code = /call stack|much recursion/.test(message) ? "endless" : "exception";
      throw new Failure({ kind: "error", code, fields: { message }, line });
    } finally {
      this.work += callCost + limits.statements - this.#left;
    }
  }
}
