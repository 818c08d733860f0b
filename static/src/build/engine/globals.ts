// The globals that a learner's code sees. They are read-only, so servers can't share state through them.
// Keeping the code away from the network and the page is the job of ../sandbox.ts.

import { copyUncounted } from "./data";

const errors = [
  "Error",
  "TypeError",
  "RangeError",
  "SyntaxError",
  "ReferenceError",
  "EvalError",
  "URIError",
  "AggregateError",
];

const builtIns = [
  ...errors,
  ...["Object", "Array", "Set", "Map", "WeakSet", "WeakMap", "Number", "String", "Boolean", "BigInt", "Symbol"],
  ...["JSON", "RegExp", "Reflect", "Proxy", "Iterator", "isNaN", "isFinite", "parseInt", "parseFloat"],
  ...["encodeURI", "decodeURI", "encodeURIComponent", "decodeURIComponent", "ArrayBuffer", "DataView"],
  ...["Int8Array", "Int16Array", "Int32Array", "Uint8Array", "Uint16Array", "Uint32Array", "Uint8ClampedArray"],
  ...["Float32Array", "Float64Array", "BigInt64Array", "BigUint64Array", "undefined", "NaN", "Infinity", "eval"],
];

export const readOnlyGlobals = [...builtIns, "Math", "Date", "performance"];

/** Timers and promises would run code outside a handler. */
export const timerGlobals = [
  "setTimeout",
  "setInterval",
  "setImmediate",
  "clearTimeout",
  "clearInterval",
  "queueMicrotask",
  "requestAnimationFrame",
  "Promise",
];

/** What people expect from a browser or from Node. */
export const hostGlobals = [
  ...["window", "self", "document", "alert", "fetch", "WebSocket", "localStorage", "sessionStorage", "crypto", "Intl"],
  ...["TextEncoder", "TextDecoder", "atob", "btoa", "URL", "EventTarget", "WeakRef", "Function"],
  ...["require", "module", "exports", "process", "global", "Buffer"],
];

const printing = ["log", "info", "debug", "warn", "error", "trace", "table", "dir", "group", "groupCollapsed", "count"];
const silent = ["groupEnd", "countReset", "time", "timeLog", "timeEnd", "clear"];

const realm = globalThis as Record<string, unknown>;

export type Surroundings = { now(): number; random(): number; log(values: readonly unknown[]): void };

/** Returns what replaces each global that isn't a harmless built-in. Most become undefined. */
export function replacedGlobals(outside: Surroundings): Record<string, unknown> {
  const replaced: Record<string, unknown> = Object.create(null);
  for (let scope = globalThis; scope !== Object.prototype; scope = Object.getPrototypeOf(scope)) {
    for (const name of Object.getOwnPropertyNames(scope))
      if (/^[a-z]\w*$/i.test(name) && !builtIns.includes(name)) replaced[name] = undefined;
  }
  const now = (): number => outside.now();
  const log = (...values: readonly unknown[]): void => outside.log(values);
  const math = { ...Object.getOwnPropertyDescriptors(Math), random: { value: (): number => outside.random() } };
  class SimulatedDate extends Date {
    constructor(...parts: unknown[]) {
      super(...((parts.length > 0 ? parts : [now()]) as [number]));
    }
    static override now(): number {
      return now();
    }
  }
  // The command line's engine has no structuredClone.
  const clone = (realm["structuredClone"] ?? copyUncounted) as typeof copyUncounted;
  return Object.assign(replaced, {
    Math: freeze(Object.create(null, math)),
    Date: freeze(SimulatedDate),
    performance: freeze({ now }),
    structuredClone: freeze((value: unknown): unknown => clone(value)),
    console: freeze({
      ...Object.fromEntries(printing.map((name) => [name, log])),
      ...Object.fromEntries(silent.map((name) => [name, (): void => {}])),
      assert(holds: unknown, ...values: readonly unknown[]): void {
        if (!holds) log("Assertion failed", ...values);
      },
    }),
  });
}

/** Changes the whole realm, so only a script that has a realm to itself may call it. */
export function freezeBuiltIns(): void {
  const functions = [(): void => {}, function* (): Generator {}].map(Object.getPrototypeOf);
  // A function's constructor compiles code that would see the real globals.
  for (const prototype of functions) Object.defineProperty(prototype, "constructor", { value: undefined });
  for (const name of ["Object", "Function", ...errors]) allowOverrides((realm[name] as ObjectConstructor).prototype);
  const iterators = [[], "", new Set(), new Map()].map((one) => one[Symbol.iterator]());
  for (const root of [...functions, ...iterators, Date, ...builtIns.map((name) => realm[name])])
    for (let one = root; one; one = Object.getPrototypeOf(one)) freeze(one);
}

/** An inherited property that is frozen can't be assigned, as in `Entry.prototype.toString = …`. One with a setter can. */
function allowOverrides(prototype: object): void {
  for (const [name, { value, writable }] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
    if (!writable) continue;
    if (name !== "constructor") freeze(value);
    Object.defineProperty(prototype, name, {
      get: (): unknown => value,
      set(this: object, own: unknown): void {
        Object.defineProperty(this, name, { value: own, writable: true, enumerable: true, configurable: true });
      },
    });
  }
}

function freeze<T>(value: T): T {
  if (Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const key of Reflect.ownKeys(value as object)) {
    const { value: part, get, set } = Object.getOwnPropertyDescriptor(value, key) ?? {};
    for (const one of [part, get, set]) freeze(one);
  }
  return value;
}
