// A learner's file, compiled. Each server loads its own instance, so top-level variables are that server's memory.

import { apiHeader, apiVersion, type Handler, handlers, limits } from "./api";
import { copied, logLine, show } from "./data";
import { fail, failure, type Problem, problemIn } from "./failure";
import { hostGlobals, replacedGlobals, timerGlobals } from "./globals";
import { instrument, marker, parseStrictly } from "./instrument";
import { Outline } from "./outline";
import { Random } from "./random";

export type Instance = Readonly<Record<Handler, ((...args: readonly unknown[]) => unknown) | false>> & {
  readonly variables: () => readonly unknown[];
};

/** What a call did, for the learner to inspect. */
export type Output = { readonly lines: Set<number>; readonly logs: string[] };

/** The work of an ordinary call, in statements. */
const callCost = 100;

/** Engines differ in how often sort() compares. Counting statements in blocks keeps that from moving a search's end. */
const block = 500;

export class Program {
  readonly load: () => Instance;
  readonly outline: Outline;
  readonly readsClock: boolean;
  /** All work so far, in statements. Searches are limited by it, and never by time. */
  work = 0;
  /** What Date.now and Math.random return. */
  ms = 0;
  random = new Random(0);
  output: Output | undefined;
  /** Sees the arguments of each call before the handler does. */
  onArguments: ((handler: Handler, values: readonly unknown[]) => void) | undefined;
  onCall: ((handler: Handler, work: number) => void) | undefined;
  #line = 0;
  #left = 0;
  #isLoading = false;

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
    const tree = parseStrictly(source);
    this.outline = new Outline(tree);
    this.readsClock = this.outline.global(["Date", "performance"]) !== undefined;
    const body = `${instrument(source, tree)}\n;return {${exported}, variables: () => [${this.outline.variables}]};`;
    try {
      // Each server gets its own globalThis and console, which it may change.
      const load = new Function(
        `"use strict"; const {${Object.keys(globals)}} = this; return (globalThis, console) => function () {${body}};`,
      ).call(globals);
      this.load = () => {
        this.#isLoading = true;
        const instance = load({}, { ...(globals["console"] as object) })();
        this.#isLoading = false;
        return instance;
      };
    } catch (error) {
      // The parser may know newer syntax than the browser.
      fail("error", "syntax", { message: String(error) });
    }
  }

  /** The line that is running. */
  get line(): number {
    return this.#line;
  }

  /** Runs the learner's code on some entries. Whatever it throws becomes a failure at the line that was running. */
  run<T>(handler: Handler, entries: number, code: () => T): T {
    this.onCall?.(handler, this.work);
    // A loop over the log inside another is slow, but not endless.
    const allowed = limits.statements + 20 * entries ** 2;
    this.#left = allowed;
    copied.values = 0;
    try {
      const result = code();
      if (this.#left < 0) fail("error", "endless"); // the code may have caught the first one
      return result;
    } catch (thrown) {
      throw failure({ ...this.#problemOf(thrown), line: this.#line, ...(this.#isLoading && { isTopLevel: true }) });
    } finally {
      this.#isLoading = false;
      this.work += callCost + copied.values + block * Math.floor((allowed - this.#left) / block);
    }
  }

  #problemOf(thrown: unknown): Problem {
    const known = problemIn(thrown);
    if (known) return known;
    const message = thrown instanceof Error ? logLine([String(thrown)]) : show(thrown);
    // Each engine has its own limit on recursion, and its own error.
    if (/call stack|much recursion|stack overflow/.test(message)) return { kind: "error", code: "endless", fields: {} };
    const type = thrown instanceof TypeError ? "TypeError" : thrown instanceof ReferenceError ? "ReferenceError" : "";
    const unsupported = {
      noTimers: this.outline.global(timerGlobals, this.#line),
      unavailable: this.outline.global(hostGlobals, this.#line),
      builtIn: this.outline.changedBuiltIns.find(({ line }) => line === this.#line)?.name,
    };
    for (const [code, name] of Object.entries(unsupported))
      if (type && name) return { kind: "error", code, fields: { name } };
    return { kind: "error", code: "exception", fields: { message, type } };
  }
}
